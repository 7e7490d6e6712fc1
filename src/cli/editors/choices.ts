import { group } from '../../app/settings/option.ts';
import { yesNo } from '../../app/settings/value-types.ts';

export const SCHEMAS = ['playbook', 'tasks', 'inventory', 'variables', 'config'] as const;
export type SchemaName = (typeof SCHEMAS)[number];

export const SHELLS = ['bash', 'zsh', 'fish'] as const;
export type Shell = (typeof SHELLS)[number];

/** `kplay schema`. */
export const schemaView = group({
  settings: { type: yesNo, flag: '--settings', help: 'print yaml-language-server settings that register all schemas' },
});
