import { type Scenario, stepsOf } from '../_scenario.ts';

const rule = stepsOf('iptables', { chain: 'INPUT', jump: 'ACCEPT' });

/** Some kernels lack extensions, so most of these rules are only built: the result has them as text. */
const firewall: Scenario = {
  name: 'firewall rules',
  inspect: 'iptables -S',
  steps: [
    rule({ protocol: 'tcp', tcp_flags: { flags: 'ALL', flags_set: 'SYN,ACK' }, jump: 'DROP', wait: 5 }),
    rule({ destination: '!10.0.0.1', in_interface: 'lo', action: 'insert', rule_num: 1, set_counters: '1,2' }),
    rule({ protocol: 'udp', source_port: '1:2', action: 'insert', rule_num: '' }),
    { module: 'iptables', args: { chain: 'INPUT', policy: 'DROP', numeric: true } },
    ...[
      { jump: 'TEE', gateway: '10.0.0.1', table: 'mangle' },
      { jump: 'DNAT', to_destination: '10.0.0.1:1', to_source: '10.0.0.2', to_ports: '1-2', table: 'nat' },
      { jump: 'DSCP', set_dscp_mark: 8, out_interface: 'lo', fragment: 'f', goto: 'G' },
      { set_dscp_mark_class: 'CS1', syn: 'negate', src_range: '10.0.0.1-10.0.0.2', dst_range: '10.0.0.3-10.0.0.4' },
      { match_set: 's', match_set_flags: 'src,dst', limit: '1/s', limit_burst: 2, uid_owner: '!0', gid_owner: 0 },
      { match: 'state,set', ctstate: 'NEW,RELATED', match_set: 's', match_set_flags: 'src', icmp_type: 8, reject_with: 'r' },
      { jump: 'LOG', log_level: 4, log_prefix: 'a b', destination_ports: [1, '2:3'], comment: 'c' },
    ].map(args => rule(args, { check: true })),
  ],
};

const wait = stepsOf('wait_for', { timeout: 2 });
/** Sends a prompt without a line break, and keeps each connection open. It listens on IPv4 and IPv6. */
const PROMPT = `import socket
server, clients = socket.create_server(("::", 7000), family=socket.AF_INET6, dualstack_ipv6=True), []
server.settimeout(20)
own = socket.create_connection(("127.0.0.1", 7000))
while True:
    clients.append(server.accept()[0])
    clients[-1].send(b"login: ")`;

const waiting: Scenario = {
  name: 'wait_for',
  isSlow: true,
  setup: String.raw`ip link set lo up; printf 'one\nTwo 2\nthree\n' >/mnt/log`,
  inspect: ':',
  varying: ['elapsed'],
  steps: [
    ...['(?i)^two (\\d)$', 'one\\n(?P<word>\\w+)', '(?s)one.*(thr)ee', '^(o)ne\\s+T'].map(search_regex =>
      wait({ path: '/mnt/log', search_regex }),
    ),
    wait({ path: '/mnt/log', port: 0, msg: '', delay: 1, sleep: 2, state: 'present' }, { differs: ['port'] }),
    wait({ port: 7000, host: 'localhost', connect_timeout: 1 }, { before: `python3 -c '${PROMPT}' >/dev/null 2>&1 &` }),
    wait({ port: 7000, state: 'drained', timeout: 1 }),
    wait({ port: 7000, state: 'drained', exclude_hosts: ['127.0.0.1'] }),
    wait({ port: 7000, state: 'drained', active_connection_states: ['SYN_SENT'] }),
    wait({ port: 7000, search_regex: 'login:', connect_timeout: 1, timeout: 5 }),
  ],
};

export const networkScenarios: readonly Scenario[] = [firewall, waiting];
