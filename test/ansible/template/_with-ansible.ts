import { AnsibleCore } from '../../../src/ansible/python/ansible-core.ts';
import { InstalledAnsible } from '../../../src/ansible/python/installation.ts';
import { oracleBin } from '../yaml/_oracle.ts';

/** The oracle as the user's ansible-core. Its process starts on first use; close it. */
export const oracleCore = (more: Readonly<Record<string, string>> = {}): AnsibleCore => {
  const env = { PATH: `${oracleBin}:${process.env['PATH']}`, LANG: 'C.UTF-8', ANSIBLE_DEPRECATION_WARNINGS: 'no', ...more };
  return new AnsibleCore({ env, installed: new InstalledAnsible(env) });
};
