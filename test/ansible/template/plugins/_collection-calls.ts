const words = (text: string): readonly string[] => text.trim().split(/\s{2,}|\n\s*/);

/** Jinja source, separated by two spaces. One value of each type, tried in every position. */
export const ODD = words(String.raw`
  none  true  false  0  1  -1  5  1.0  1.5  ''  ' '  'a'  '5'  'é'  []  [1]  ['a']  [[]]  [none]  (1, 2)  {}  {'a': 1}
`);
const ADDRESSES = words(String.raw`
  '10.0.0.5'  '10.0.0.5/24'  '10.0.0.0/24'  '10.0.0.0/31'  '10.0.0.255/24'  '10.0.0.1/255.255.255.0'  '10.0.0.0/0.0.0.255'  '10.0.0.1/32'  '0.0.0.0'
  '0.0.0.0/0'  '255.255.255.255'  '255.255.255.0'  '224.0.0.1'  '100.64.0.1'  '169.254.0.1'  '192.0.0.8'  '192.0.0.9'  '192.88.99.1'  '8.8.8.8'
  '10.1'  '10.1.2/24'  '10/8'  '010.0.0.1'  ' 10.0.0.1'  '10.0.0.1 '  '10.0.0.0/024'  '10.0.0.0/ 24'  '10.0.0.0/'  '10.0.0.0/+8'  '0x0a000001'
  '::'  '::1'  '::/0'  '2001:DB8::1'  '2001:db8::/64'  '2001:db8::5/127'  '2001:db8::/ffff::'  'fe80::1%eth0'  'fe80::%1/64'  '::ffff:10.1.1.1'
  '::ffff:8.8.8.8'  '::ffff:127.0.0.1'  '64:ff9b:1::1'  '2002:a00:1::1/48'  '2001:1::1'  'ff02::1'  'fec0::1'  'fc00::1'  '[::1]'  167772161  '167772161'
  4294967296  '1/8'  ['10.0.0.1', 'x', '::1']  ['10.0.0.0/25', '10.0.0.128/25']  ('10.0.0.1',)  '10.0.0.1,10.0.0.2'
`);
const HARDWARE = words(String.raw`
  '1a:2b:3c:4d:5e:6f'  '1A-2B-3C-4D-5E-6F'  '1a2b.3c4d.5e6f'  '1a2b3c4d5e6f'  '1:2:3:4:5:6'  '02:00:00:ff:fe:00:00:01'
  '1a:2b-3c:4d:5e:6f'  '1a2b-3c4d-5e6f'
  '1a:2b:3c:4d:5e:6f '  '123456789012'  '1a2b3c-4d5e6f'
`);
const NUMBERS = words(`0  1  2  -1  -2  8  24  25  31  32  33  64  128  129  300  '2'  '-1'  ' 2'  2.0`);
const QUERIES = words(`
  'address'  'address/prefix'  'bool'  'broadcast'  'cidr'  'first_usable'  'last_usable'  'host'  'hostmask'  'int'
  'ip/prefix'  'ip_netmask'  'ipv4'  'ipv6'
  'link-local'  'lo'  'multicast'  'net'  'netmask'  'network'  'next_usable'  'previous_usable'  'peer'  'prefix'
  'private'  'public'  'range_usable'  'revdns'
  'size'  'size_usable'  'subnet'  'type'  'unicast'  'version'  'wrap'  '6to4'  '10.0.0.0/8'  '::/0'  '1'  '-1'  2
`);
const DIALECTS = words(`'bare'  'bool'  'int'  'cisco'  'eui48'  'linux'  'pgsql'  'unix'  'win'`);
const LISTS = words(
  `[1, 2, 2]  [2, 1.0, true]  ['a', 'b', 'a']  [[1, 2], [2]]  [{'a': 1}, {'a': 1}]  [[1], 2]  'ab'  [(1, 2), ['a', 'b']]  ['ab', 'cd']`,
);
const RECORDS = words(`
  [{'a': 1, 'ab': 2}, {'a': 2, 'ba': [1]}]  [{'a': 1, 'l': [1], 'd': {'x': 1}}]  [{'a': 1, 'l': [2], 'd': {'y': 2}}, {'b': 1}]  [{'a': 'x'}, {'a': none}]
  [[{'a': 2}], [{'a': 1}, {'a': 2, 'b': 1}]]  [{'a': [1]}]  [{1: 2}]
`);
const MATCHING = words(`'equal'  'starts_with'  'ends_with'  'regex'`);
const TIMES = words(
  `'1h 30m'  '-2days'  '1ms'  '7s'  '3mo 1y'  '1.5h'  '1h30m'  '1h,'  '0'  '00'  '1mins'  '1mss'  '99999999999999999y'  '1constructor'`,
);
const DATA = words(`
  {'a': [{'b': 1, 'c': 'x'}, {'b': 2.5, 'c': 'é'}, {'b': none}], 'd': {'e': [[1], [2, [3]]], 'f': true}, 'g': ''}  [3, 1, 2]  ['b', 'a']  [(1, 2)]  {'a': (1, 2)}  '1_0'
`);
const JMESPATH = words(String.raw`
  '@'  'a'  'a[0]'  'a[*].b'  'a[?b > ${'`1`'}].c'  'a[?c > ${'`1`'}]'  'a[?b]'  'd.*'  'd.e[][]'  '[::-1]'  '[]'  '*'
  'length(@)'  'keys(@)'  'values(@)'  'type(@)'  'type(a)'
  'to_string(@)'  'to_number(@)'  'to_array(@)'  'sort(@)'  'max(@)'  'sum(@)'  'avg(@)'  'reverse(@)'  'join(c, @)'
  'sort_by(a[:2], &c)'  'max_by(a, &b)'  'contains(@, ${'`1`'})'
  'merge(@, d)'  'not_null(g, a)'  '{x: a, y: @}'  '[a, g]'  'g || a'  '!@'  '@ == ${'`1`'}'  'abs(@)'  'ceil(@)'
  'map(&b, a)'  '"a" | [-1]'  'a.'  '${'`foo`'}'
`);

type Parameters = readonly [input: readonly string[], ...parameters: (readonly [name: string, values: readonly string[]])[]];
const each = (names: string, parameters: Parameters): Record<string, Parameters> =>
  Object.fromEntries(names.split(' ').map(name => [name, parameters]));

/** Plausible values for the input and each parameter. A parameter without a name is positional only; one that ends in `=`, keyword only. */
export const FILTERS: Readonly<Record<string, Parameters>> = {
  ipaddr: [ADDRESSES, ['query', QUERIES], ['version', ['4', '6', "'4'"]], ['alias', ["'x'"]]],
  ...each('ipv4 ipv6 ipwrap', [ADDRESSES, ['query', QUERIES]]),
  ipsubnet: [ADDRESSES, ['query', [...NUMBERS, "'10.0.0.0/8'", "'2001:db8::/32'"]], ['index', NUMBERS]],
  ...each('ipmath ipcut', [ADDRESSES, ['amount', NUMBERS]]),
  nthhost: [ADDRESSES, ['query', NUMBERS]],
  ...each('next_nth_usable previous_nth_usable', [ADDRESSES, ['offset', NUMBERS]]),
  ...each('network_in_network network_in_usable', [ADDRESSES, ['test', ADDRESSES]]),
  reduce_on_network: [ADDRESSES, ['network', ADDRESSES]],
  ...each('hwaddr macaddr', [HARDWARE, ['query', DIALECTS]]),
  slaac: [ADDRESSES, ['query', HARDWARE]],
  cidr_merge: [ADDRESSES, ['action', ["'merge'", "'span'"]]],
  ip4_hex: [ADDRESSES, ['delimiter', ["':'"]]],
  ipv6form: [ADDRESSES, ['format', ["'expand'", "'compress'", "'x509'"]]],
  json_query: [DATA, ['expr', JMESPATH]],
  ...each('dict counter', [LISTS]),
  dict_kv: [LISTS, ['key', ["'k'"]]],
  groupby_as_dict: [RECORDS, ['attribute', ["'a'"]]],
  ...each('lists_union lists_intersect lists_difference lists_symmetric_difference', [
    LISTS,
    ['', LISTS],
    ['', LISTS],
    ['flatten=', ['true']],
  ]),
  lists_mergeby: [
    RECORDS,
    ['', [...RECORDS, "'a'"]],
    ['', ["'a'"]],
    ['recursive=', ['true']],
    ['list_merge=', ["'append'", "'keep'", "'prepend_rp'"]],
  ],
  version_sort: [
    words(`['2.10', '2.9', '2.10.0']  ['1.a', '1.1']  ['1.0', '1.00', '1-0']  ['', '1']  [2, 10]  ['1.0rc1', '1.0', '1.0RC1']`),
    ['reverse', ['true']],
  ],
  random_mac: [words(`'52:54:00'  'AA'  'aab'  '1:2'  '52:'`), ['seed', ["'s'", '7']]],
  crc32: [["'text'"]],
  unicode_normalize: [["'ﬁé'"], ['form', ["'NFD'", "'NFKC'"]]],
  ...each('keep_keys remove_keys', [RECORDS, ['target', ["['a', 'l']", "'a.'", "['(']"]], ['matching_parameter', MATCHING]]),
  replace_keys: [
    RECORDS,
    ['target', ["[{'before': 'a', 'after': 'z'}]", "[{'before': 'a', 'after': 'ab'}]"]],
    ['matching_parameter', MATCHING],
  ],
  to_time_unit: [TIMES, ['unit', ["'s'", "'ms'", "'hours'", "'mo'"]]],
  ...each('to_milliseconds to_seconds to_minutes to_hours to_days to_weeks to_months to_years', [TIMES, ['unit=', ["'s'"]]]),
};

export const TESTS: Readonly<Record<string, Parameters>> = {
  ...each('ip ipv4 ipv6 ip_address ipv4_address ipv6_address ipv4_netmask ipv4_hostmask ipv6_ipv4_mapped ipv6_sixtofour ipv6_teredo', [
    ADDRESSES,
  ]),
  ...each('loopback multicast private public reserved unspecified', [ADDRESSES]),
  in_network: [ADDRESSES, ['network', ADDRESSES]],
  ...each('subnet_of supernet_of', [ADDRESSES, ['network_b', ADDRESSES]]),
  ...each('in_any_network in_one_network', [
    ADDRESSES,
    ['networks', ["['10.0.0.0/8', '::/0']", "['10.0.0.0/8', '0.0.0.0/0']", "'10.0.0.0/8'"]],
  ]),
  mac: [HARDWARE],
};
