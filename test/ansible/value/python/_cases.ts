import { type Case, each, text, texts } from './_compare.ts';

export type Pick = <T>(options: readonly T[]) => T;
const words = (list: string): string[] => list.split(' ');
const repeated = <T>(count: number, make: () => T): T[] => Array.from({ length: count }, make);

const aware = (offset: string): string => `'2024-03-01T10:00:00.000250${offset}' | to_datetime('%Y-%m-%dT%H:%M:%S.%f%z')`;
const naive = (time: string): string => `'${time}' | to_datetime`;
const delta = (end: string): string => `(${naive(end)}) - (${naive('2024-03-01 10:00:00')})`;
const DATETIMES = [naive('2024-03-01 00:00:00'), naive('2021-01-03 13:04:05'), naive('0987-12-31 23:59:00'), aware('Z'), aware('-05:30')];
const DATES = ["'2024-02-29' | from_yaml", `(${naive('2024-12-30 12:00:00')}).date()`];
const DELTAS = [delta('2024-03-03 11:00:01'), delta('2024-03-01 09:59:59'), delta('2024-03-01 10:00:00')];
const TIMES = [...DATETIMES, ...DATES, ...DELTAS, `(${aware('+0100')}).time()`];
const STRINGS = texts(
  '',
  'a',
  ' a  b c ',
  'aaa,b,,c',
  'Hello wORLD-x2y',
  'ǆß éΣ ΑΣ',
  'a\tb\r\nc\x1cd\x85\ufeff',
  '-12',
  '²½٣',
  'x😀y',
  "it's",
);
const BYTES = ["'a b,é'.encode()", "' Ab\\x0b\\x1c\\n\\xa0'.encode('latin-1')"];
const NUMBERS = words('0 1 -1 7 255 1234567 true 0.0 -0.0 2.5 -0.04 0.125 1e16 1234.5678 1e-7').concat('2 ** 70', "'Infinity' | from_json");

const ENCODINGS = words(
  'utf-8 UTF8 utf-8-sig utf-16 utf-16le utf_16_be utf-32 utf-32-be ascii latin-1 latin1 ISO-8859-1 latin2 latin9 unicode_escape unicode-escape ' +
    'raw_unicode_escape cp1252 koi8-r cp437 shift_jis idna nonsense',
);
const SINGLE_BYTE = [
  ...words('2 3 4 5 6 7 8 9 10 13 14 15').map(part => `iso8859-${part}`),
  ...words('0 1 2 3 4 5 6 7 8').map(page => `windows-125${page}`),
  ...words('koi8_r koi8_u cp866 mac_roman'),
];
const HANDLERS = words('strict ignore replace backslashreplace xmlcharrefreplace surrogateescape');
const ALL_BYTES = String.fromCharCode(...Array(256).keys());
const BYTE_PARTS = [
  ...'a\0\x80\xa9\xc3\xe2\x82\xed\xf0\x9f\xd8\xdc\\',
  '\xff\xfe',
  '\xfe\xff',
  '\xef\xbb\xbf',
  '\\n',
  '\\x4',
  '\\u20ac',
  '\\101',
];
export const codecCases = (pick: Pick, count: number): Case[] => [
  ...each('a.encode(b, c)', texts('', 'a\\\n', 'é€', 'я😀', 'a\udce9'), texts(...ENCODINGS), texts(...HANDLERS)),
  ...each("a.encode('latin-1').decode(b, 'replace')", texts(ALL_BYTES), texts(...SINGLE_BYTE)),
  ...each('a | b64encode(b)', texts('aé'), texts(...ENCODINGS)),
  ...each('a | b64decode(b)', texts('YQDpAA==', '//5hAA==', 'YQ==YQ==', 'Y=Q==', 'YQ'), texts(...ENCODINGS)),
  ...repeated(count, (): Case => [
    "a.encode('latin-1').decode(b, c)",
    texts(repeated(pick([1, 2, 4]), () => pick(BYTE_PARTS)).join(''), pick(ENCODINGS), pick(HANDLERS)),
  ]),
];

const LETTERS = [...'aAbBcCdDeFgGhHIjklmMnpPrRsStTuUVwWxXyYzZf%Q'];
const PARSED = words('%Y %y %m %d %H %I %p %M %S %f %j %a %A %b %B %U %W %w %u %z %c %x %X %% %G-%V-%u %Y-%m-%d');
export const timeCases = (pick: Pick, count: number): Case[] => [
  ...each(
    'a | strftime(b, c)',
    texts(...LETTERS.map(letter => `%${letter}`), '100%', '%:z'),
    ['97445', "'1735603199.9'", '-0.5'],
    ['true', 'false'],
  ),
  ...repeated(count, (): Case => [
    'a.strftime(b)',
    [
      pick([...DATETIMES, ...DATES]),
      text(`%${pick(['', '', ...'-_0^#', '^_', '-0'])}${pick(['', '', '1', '6'])}${pick(['', '', '', 'E', 'O'])}${pick(LETTERS)}`),
    ],
  ]),
  ...repeated(count, (): Case => [
    'a.strftime(b) | to_datetime(b)',
    [pick(DATETIMES), text(repeated(pick([1, 2, 4]), () => pick(PARSED)).join(pick([' ', ':'])))],
  ]),
  ...each(
    'a | to_datetime(b)',
    texts('2023-02-29', '2024-2-9', '2024-02-09x', '2024-13-01', '0000-01-01', ''),
    texts('%Y-%m-%d', '%Y-%d-%m', '%Q', '%'),
  ),
  ...each("a | to_datetime('%H%z')", texts('01Z', '01+01:00:30', '01-0000', '01+2400', '01+01')),
  ...words('+ - * / // % == < >=').flatMap(operator => each(`a ${operator} b`, TIMES, [...TIMES, '2', '0.3', '0'])),
  ...[
    '-a',
    'a | abs',
    'a | string',
    'a ~ ""',
    '[a] | to_json',
    '[a] | to_yaml',
    'a | type_debug',
    'a is string',
    'not a',
    "'{:%d}'.format(a)",
    '{a: 1}[a]',
  ].flatMap(expression => each(expression, TIMES)),
  ...[
    ...words(
      'replace(day=5) replace(2023) replace(month=13) replace(microsecond=0,tzinfo=none) astimezone(b.tzinfo) astimezone().isoformat()',
    ),
    ...words(
      "isoformat('_','milliseconds') isoformat(timespec='minutes') isocalendar().week timetuple().tm_yday fromtimestamp(1.5) fromordinal(9)",
    ),
    ...words("fromisoformat('2024-01-02T03:04:05.5+01:00') strptime('3','%d') utcfromtimestamp(-1.25) fromtimestamp(0,b.tzinfo)"),
  ].flatMap(call => each(`a.${call}`, [...DATETIMES, ...DATES], [aware('+0200')])),
  ...each(
    'a | from_yaml',
    texts(
      '2024-03-01',
      '2024-3-1',
      '2024-3-1 1:02:03',
      '2001-12-14t21:59:43.10-05:00',
      '2001-12-14 21:59:43.1234567 -5',
      '2001-12-15T02:59:43Z',
    ),
  ),
];

export const formatCases = (pick: Pick, count: number): Case[] => {
  const values = [...NUMBERS, ...texts('ab', 'é'), 'none', '[1]'];
  const maybe = (list: string): string => pick(['', pick(words(list))]);
  const rarely = (list: string): string => pick(['', '', maybe(list)]);
  const spec = (): string =>
    `${maybe('< > ^ = *< 0= 0>')}${rarely('+ -')}${rarely('z')}${rarely('#')}${rarely('0')}` +
    `${maybe('1 9')}${rarely(', _')}${maybe('.0 .3')}${maybe('s d n b o x X c e E f F g G %')}`;
  return [
    ...repeated(count, (): Case => ['a.format(b)', [text(`{:${spec()}}`), pick(values)]]),
    ...repeated(count, (): Case => [
      'a % (b,)',
      [text(`%${maybe('- + # 0 -0 +0 #0')}${maybe('1 9')}${maybe('.0 .3')}${pick([...'srdiuoxXeEfFgGca'])}`), pick(values)],
    ]),
    ...each(
      "a.format('é', 5, k={'x:': [7]})",
      texts(...words('{!a} {0!r:>{1}} {:{}} {k[x:][0]} {1.real} {{{0}}} { } {2} {z} {k[y]} {!x} {1:{0!s}<4}')),
    ),
    ...each('a % b', texts('%*d', '%.*f', '%s', '%s %s', '%(k)s', '%', '%%'), ['(-4, 2)', '(3, 2.5)', "{'k': 1}", '[1, 2]', '1']),
  ];
};

const RECEIVERS: Readonly<Record<string, readonly string[]>> = {
  str: STRINGS,
  bytes: BYTES,
  list: ['[]', "[3, 1, 'a', 1]", '[2, 0, 1]'],
  tuple: ["(1, 'a', 1)"],
  dict: ['{}', "{'a': 1, 1: none}"],
  int: ['0', '-300', 'true', '2 ** 70'],
  float: ['2.5', '-3.0'],
  'datetime.datetime': DATETIMES,
  'datetime.date': DATES,
  'datetime.time': [`(${aware('+0100')}).timetz()`],
  'datetime.timedelta': DELTAS,
};
export const TYPES = Object.keys(RECEIVERS);
const ARGUMENTS = [
  ...texts('', 'a', 'aa', ',', ' ', 'big'),
  ...words("0 1 2 -1 -9 12 none true ['a','b'] ('a','x') {97:'z'} ','.encode()"),
];
/** `members` has the public names of each type, and whether each is a method. */
export const memberCases = (members: Readonly<Record<string, Readonly<Record<string, boolean>>>>, pick: Pick, count: number): Case[] =>
  Object.entries(RECEIVERS).flatMap(([type, receivers]) =>
    Object.entries(members[type] ?? {}).flatMap(([name, isMethod]): Case[] => {
      if (!isMethod) return each(`a.${name}`, receivers);
      const calls = repeated(count, (): Case => {
        const names = words(pick(['b', 'b', 'b c', 'b c d']));
        return [`(a.${name}(${names.join()}), a)`, [pick(receivers), ...names.map(() => pick(ARGUMENTS))]];
      });
      return [...each(`a.${name} is defined`, receivers.slice(0, 1)), ...each(`(a.${name}(), a)`, receivers), ...calls];
    }),
  );

export const BYTES_CASES: readonly Case[] = words(
  'a|length a|list a[0] a[1:] a+a a*2 a~1 a|string a|b64encode a|hash a|quote a|urlencode a==a a=="a" a<a {a:1}[a] [a]|to_yaml ' +
    'a|regex_search("b") a|type_debug',
).flatMap(expression => each(expression, ["'a'.encode()", "'b é'.encode()"]));

const ATOMS = words(
  'a a b b c A é É ß \\w \\W \\d \\s \\S . [ab] [^a] [a-c] [^\\W\\d] []a] [a\\-c] [\\b] \\n \\x61 \\141 \\. - { } {} 😀 # \\1 \\2 (?P=n)',
).concat(' ');
const ANCHORS = words('^ $ \\A \\Z \\b \\B (?#c)');
const GROUPS = words('( ( ( (?: (?: (?P<n> (?> (?= (?! (?i: (?-i: (?s: (?m: (?x: (?a:');
const SUBJECTS = texts('', 'a', 'ab', 'aab c', 'abcabc', 'ba\nab\n', 'AéÉ 1٣', 'a😀b-{}', 'bb.a\x1c');
const REPLACEMENTS = texts(...words('- <\\g<0>> \\1 [\\2] \\g<n> \\n\\101\\0 \\- \\d \\g<1>0'));
export const regexCases = (pick: Pick, count: number): Case[] => {
  const quantifier = (): string => pick(['', pick(words('* + ? {2} {,2} {1,} {,}')) + pick(['', '', '?'])]);
  const item = (depth: number): string =>
    pick([
      () => pick(ANCHORS),
      () => pick(ATOMS) + pick([quantifier(), quantifier(), '', '*+', '?+']),
      () => pick(['a', 'b']) + quantifier(),
      () =>
        depth === 0
          ? `(?<${pick(['=', '!'])}${pick(['a', 'ab', '\\w', '^', 'a|b'])})`
          : `${pick(GROUPS)}${choice(depth - 1)})${quantifier()}`,
      () => (depth === 0 ? 'c' : `(${choice(depth - 1)})?(?(1)${item(0)}|${item(0)})`),
    ])();
  const choice = (depth: number): string =>
    repeated(pick([1, 1, 2]), () => repeated(pick([0, 1, 1, 2, 3]), () => item(depth)).join('')).join('|');
  const uses = [
    'a | regex_findall(b)',
    'a | regex_replace(b, c)',
    "a | regex_replace(b, '_', true, true, 2)",
    "a is regex(b, match_type='fullmatch')",
    'a is match(b)',
  ];
  return [
    ...repeated(count, (): Case => [
      pick(uses),
      [pick(SUBJECTS), text(pick(['', '', ...words('(?i) (?m) (?s) (?x) (?a) (?ai)')]) + choice(pick([1, 2]))), pick(REPLACEMENTS)],
    ]),
    ...each(
      'a | regex_search(b)',
      SUBJECTS,
      texts(...words('( ) [ [b-a] * a** a{2,1} \\ \\q \\8 (?P<1>a) (?z) a(?i) (a\\1) (?(2)a) \\400 [\\w-a] (?i)(?m)^B \\N{DASH}')),
    ),
  ];
};

const PATHS = texts(
  '',
  '/',
  '//a',
  'a.tar.gz',
  '/a.b/.c',
  '..',
  '.a.b/',
  'a/../../b',
  'C:\\a\\b.c',
  'C:a',
  '\\\\h\\s\\x',
  'c:\\',
  '~root/x',
  '~/x',
  '~nosuchuser',
);
const URLS = texts(
  'http://u:p@Host:80/a?b#c',
  'a_b:c',
  '//[::1]:8',
  'http://h:x',
  'http://h:99999',
  'h:80',
  ' http://h/\ta ',
  'file:///a',
  'urn:a',
);
const SIZES = texts('1', '1.5K', '2 MB', '2Mb', '1 kilobyte', '3 megabit', '10 byte', '1b', '0x1F', '010', '1_0', '1e3', '7 ', '٣', 'nan');
const LISTS = ['[]', '[3, 1, 2, 1]', "['b', 'A', 'a']", '[[1, [2]], none, (3,)]', "[{'k': 2, 'v': [1]}, {'k': 1, 'v': []}]"];
const DICTS = ['{}', "{'b': 1, '10': [2], '9': {'x': none}}", "{2: 'a', 1: true}"];
const INPUTS = [...STRINGS, ...NUMBERS, ...LISTS, ...DICTS, 'none'];
const MARKUP = texts('<b>a &amp; b</b> &#65;&eacute;', 'see www.example.com, a@b.de', 'one two three-four five\n\n six');
const calls = (inputs: readonly string[], list: string): Case[] =>
  words(list).flatMap(call => each(`a ${call.replace(/^\?/, 'is ')}`, inputs));
/** The parameters of Jinja's and ansible.builtin's filters and tests. `?` stands for `is`. */
export const FILTER_CASES: readonly Case[] = [
  ...calls(
    [...STRINGS, ...MARKUP],
    '|capitalize |title |upper |lower |trim |trim("a") |center(8) |wordcount |striptags |e |urlencode |urldecode |quote ' +
      '|regex_escape |regex_escape("posix_basic") ' +
      '|indent(2,true,true) |indent(">") |indent(-1) |truncate(5,true,"",0) |truncate(9,leeway=0) |wordwrap(5) ' +
      '|wordwrap(4,false,"|",false) |wordwrap(7,wrapstring=none) ' +
      '|replace("a","b",1) |split |split(none,1) |comment |comment("xml",prefix="",postfix_count=2) ' +
      '|comment(decoration=";",newline="b") |urlize(9,true,"_top","me") ' +
      '|hash("sha3_256") |hash("sha512_256") |md5 |to_uuid |reverse |pprint ?lower ?upper |random(seed=1) |shuffle(seed="x")',
  ),
  ...calls(PATHS, '|basename |dirname |splitext |normpath |win_basename |win_dirname |win_splitdrive ?abs'),
  ...calls(PATHS.slice(-3).toSpliced(1, 1), '|expanduser'),
  ...calls(URLS, '|urlsplit |urlsplit("path") ?uri ?url ?url(["http"]) ?urn'),
  ...calls(
    SIZES,
    '|human_to_bytes |human_to_bytes("K") |human_to_bytes(isbits=true) |int |int(5,16) |int(base=0) |int(base=2) |float |float(1) |filesizeformat',
  ),
  ...calls(
    [...NUMBERS, '1152', '25', '-15'],
    '|abs |round |round(2) |round(-1) |round(1,"ceil") |round(0,"floor") |int |float |bool |pow(2) |pow(-1) |root |log(2) ' +
      '|log(10) |log(1) |human_readable ' +
      '|human_readable(true,"K") |filesizeformat |filesizeformat(true) ?odd ?even ?divisibleby(5) ?nan ?truthy(true)',
  ),
  ...calls(
    [...LISTS, ...DICTS],
    '|batch(3,0) |slice(2,0) |slice(3) |first |last |min |max(true) |max(attribute="k") |sort(true,true) |sort(attribute="k,v") ' +
      '|unique |unique(true) |sum |sum("k",5) ' +
      '|join("-","k") |flatten |flatten(1,false) |groupby("k") |map(attribute="z",default=0) |select("odd") |rejectattr("v") ' +
      '|zip("ab") |zip_longest("a",fillvalue=0) ' +
      '|product(repeat=2) |permutations(2) |combinations(2) |subelements("v") |items2dict("k","v") |rekey_on_member("k") ' +
      '|dict2items("n","v") |dictsort(reverse=true) ' +
      '|combine({"9":1},{"9":{"y":1},"1":0},recursive=true) |items |xmlattr(false) ?subset([1,2,3]) ?contains(1) ?any ?all ' +
      '.keys()-["b","9",2] .keys()=={1:0,2:0}.keys()',
  ),
  ...calls(
    INPUTS,
    '|to_json |to_json(indent=0,sort_keys=true) |to_json(ensure_ascii=false,separators=",:") |to_json(allow_nan=false) ' +
      '|to_nice_json(2,false) |tojson(1) |to_json|from_json ' +
      '|to_yaml |to_nice_yaml(2,width=1e3) |to_yaml(sort_keys=false,explicit_start=true,explicit_end=true) ' +
      '|to_yaml(default_flow_style=true) |to_yaml(canonical=true) ' +
      `|to_yaml(default_style='"') |to_yaml(default_style="'") |to_nice_yaml(default_style="|") ` +
      `|to_nice_yaml(line_break="\\r\\n") |string |bool |int |list |length ` +
      '|ternary(1,2,3) |default(1,true) ?string ?number ?sequence ?iterable ?mapping ?falsy(true)',
  ),
];
