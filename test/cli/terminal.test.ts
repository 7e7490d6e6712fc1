import { expect, test } from 'vitest';
import { folder, kplay, onTerminal, started } from './_kplay.ts';

const FILES = {
  hosts: 'a ansible_connection=local\nb ansible_connection=local\n',
  'site.yml': `- name: both
  hosts: all
  gather_facts: false
  tasks:
    - {name: rest, wait_for: {timeout: 1}}
    - {name: fails, command: "false", when: inventory_hostname == 'b'}
`,
};
const RUN = ['run', 'site.yml', '-i', 'hosts'];

test('on a terminal a run is shown live: hosts, tasks, times; one line stays, and what failed', async () => {
  const { code, screen } = await onTerminal(folder(FILES), RUN);
  expect(code).toBe(2);
  expect(screen).toMatch(/PLAY \[both\] {2}TASK \[rest\] {2}0\/2 hosts {2}\d\.\d s\s+a +\d\.\d s\s+b +\d\.\d s\s/);
  expect(screen).toMatch(/✖ PLAY \[both\] {2}2 hosts, 2 tasks, 1 failed, \d+\.\d s\s/);
  expect(screen).toContain('fatal: [b]: FAILED!');
  expect(screen).toMatch(/PLAY RECAP \*+\s+a +: ok=1 /);
});

const GATE = {
  hosts: FILES.hosts,
  'site.yml': `- hosts: all
  gather_facts: false
  tasks:
    - {name: before, command: echo one}
    - {name: gate, pause: {prompt: really}, register: said}
    - {name: after, debug: {msg: "typed {{ said.user_input }}"}, run_once: true}
`,
};
test('a pause asks on the terminal and waits for the answer; what changed and what was said stays above the table', async () => {
  const { code, screen } = await onTerminal(folder(GATE), RUN, { question: 'really:', answer: 'yes' });
  expect(code).toBe(0);
  expect(screen).toMatch(/changed: \[a\][^]*\[gate\]\s+really:[^]*"msg": "typed yes"[^]*PLAY RECAP/);
});

test.for([
  ['A', 2, 'user requested abort!'],
  ['C', 0, '"msg": "typed "'],
] as const)('after Ctrl-C at a pause, %s decides', async ([key, ended, said]) => {
  const rest = [{ question: "'A' to abort", answer: key }];
  const { code, screen } = await onTerminal(folder(GATE), RUN, { question: 'really:', answer: '\u0003', rest });
  expect(code).toBe(ended);
  expect(screen).toContain(said);
});

test('without a terminal it goes on, and says so', async () => {
  const { code, stdout, stderr } = await kplay(folder(GATE), RUN);
  expect(code).toBe(0);
  expect(stdout).toContain('"msg": "typed "');
  expect(stderr).toContain('Not waiting for response to prompt as stdin is not interactive');
});

test.each([
  ['asks for every result', ['-v'], {}],
  ['has no size', [], { size: 'rows 0 cols 0' }],
])('a terminal that %s gets plain lines', async (_name, more, options) => {
  const { screen } = await onTerminal(folder(FILES), [...RUN, ...more], options);
  expect(screen).toMatch(/TASK \[rest\] \*+\s+ok: \[a\][^]*ok: \[b\]/);
});

test('without a terminal a run is plain lines in order, without colours', async () => {
  const { stdout } = await kplay(folder(FILES), RUN);
  // oxlint-disable-next-line no-control-regex
  expect(stdout).not.toMatch(/\u001B/);
  expect(stdout).toMatch(
    /^\nPLAY \[both\] \*+\n\nTASK \[rest\] \*+\nok: \[a\]\nok: \[b\]\n\nTASK \[fails\] \*+\nskipping: \[a\]\nfatal: \[b\]: FAILED!/,
  );
});

const STEPS = {
  hosts: FILES.hosts,
  'site.yml': `- hosts: all
  gather_facts: false
  tasks:
    - {name: first, command: echo, notify: told}
    - {name: second, command: echo}
    - {name: third, command: echo}
  handlers:
    - {name: told, command: echo}
`,
};
const begun = (text: string): readonly string[] => [...text.matchAll(/^(?:TASK|RUNNING HANDLER) \[(.*)\]/gm)].map(([, name = '']) => name);

test('--step asks once for each task, by the lines of stdin where there is no terminal', async () => {
  const answer = async (lines: string) => {
    const { child, ran } = started(folder(STEPS), [...RUN, '--step']);
    child.stdin?.end(lines);
    return await ran;
  };
  const [some, all, few] = await Promise.all([answer('y\n\nYES\nn\n'), answer('n\nc\n'), answer('y\n')]);
  expect([some.code, begun(some.stdout)]).toEqual([0, ['first', 'third']]);
  expect(some.stdout).toContain('Perform task: HANDLER: told (N)o/(y)es/(c)ontinue: ');
  expect([all.code, begun(all.stdout)]).toEqual([0, ['second', 'third']]);
  expect([few.code, begun(few.stdout)]).toEqual([5, ['first']]);
});

test('--step asks on the terminal', async () => {
  const { code, screen } = await onTerminal(folder(STEPS), [...RUN, '--step', '-v'], { question: 'TASK: first (N)o/(y)es/(c)ontinue: ', answer: 'c' }); // prettier-ignore
  expect([code, screen]).toEqual([0, expect.stringMatching(/RUNNING HANDLER \[told\]/)]);
});

test('a task that fails can be mended and run once more', async () => {
  const play = `- hosts: a
  gather_facts: false
  debugger: on_failed
  tasks:
    - {name: wrong, assert: {that: "1 == 2"}}
    - debug: {msg: went on}
`;
  const question = '[a] TASK: wrong (debug)> ';
  const rest = ["task.args['that'] = 'true'", 'r'].map(answer => ({ question, answer }));
  const { code, screen } = await onTerminal(folder({ ...GATE, 'site.yml': play }), RUN, {
    question,
    answer: 'p task.args.that ~ host',
    rest,
  });
  expect([code, screen]).toEqual([0, expect.stringMatching(/'1 == 2a'[^]*went on/)]);
});

test("kplay's own runbooks are shown as phases, and as Ansible's lines with -v", async () => {
  const dir = folder({ hosts: FILES.hosts.replace(/^/, '[nodes]\n') });
  const run = ['run', 'machine-roles.yaml', '-i', 'hosts'];
  const [phases, lines] = await Promise.all([onTerminal(dir, run), onTerminal(dir, [...run, '--check', '-v'])]);
  expect([phases.code, phases.screen]).toEqual([0, expect.stringMatching(/machine-roles.yaml completed in .*: 2 hosts, no changes/)]);
  expect(phases.screen).not.toContain('PLAY');
  expect(lines.screen).toContain('PLAY RECAP');
});
