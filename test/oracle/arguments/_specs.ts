import { readFileSync } from 'node:fs';
import type { Plain } from '../../../src/model/module.ts';
import { askOracle, oracleBin } from '../../ansible/yaml/_oracle.ts';

export interface Option {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: string;
  readonly required: boolean;
  readonly default: Plain;
  readonly choices: readonly Plain[];
  readonly suboptions: readonly Option[];
}
export interface Spec {
  readonly options: readonly Option[];
  /** The documented fields that every successful run returns, nested ones included. */
  readonly returns: readonly string[];
}

/** The specs of the installed Ansible's plugins by FQCN. Names that it does not have are left out; without Ansible, all are. */
export const specsOf = (kind: 'module' | 'lookup' | 'inventory', names: readonly string[]): ReadonlyMap<string, Spec> => {
  if (oracleBin === undefined) return new Map();
  const specs: unknown = askOracle(readFileSync(new URL('specs.py', import.meta.url), 'utf8'), { kind, names });
  return new Map(Object.entries(specs as Record<string, Spec>));
};
