import type { ThirdPartyContext } from '../../model/third-party.ts';

/** Ansible's order (INTERPRETER_PYTHON_FALLBACK), where the inventory does not say which Python. */
export const PYTHONS: readonly string[] = [
  'python3.14',
  'python3.13',
  'python3.12',
  'python3.11',
  'python3.10',
  'python3.9',
  'python3.8',
  '/usr/bin/python3',
  'python3',
  '/usr/libexec/platform-python',
];

/** What the inventory says of a language's interpreter; `auto` is to look for one. */
export const givenInterpreter = (variable: ThirdPartyContext['variable'], language: string): string | undefined => {
  const given = variable(`ansible_${language}_interpreter`);
  return typeof given === 'string' && !/^auto(?:_|$)/.test(given) ? given : undefined;
};
