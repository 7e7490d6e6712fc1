import type { Event, Outcome } from '../../model/event.ts';
import { COLOR, escapeControls } from '../../model/text/controls.ts';
import { lineWidth } from '../../model/text/wrap-text.ts';
import { CallbackPlugins, type Printed } from '../../ansible/python/callback-plugins.ts';
import { InstalledAnsible } from '../../ansible/python/installation.ts';
import { diffFields } from '../report/diff.ts';
import { warningText } from '../report/event-text.ts';
import type { Report } from '../report/report.ts';
import type { Settings } from '../settings/settings.ts';
import type { System } from '../system.ts';
import type { PluginUse } from './callbacks.ts';

/** Sends the run's events to Python callback plugins. Returns undefined, with a warning, if ansible-core is not installed. */
export const openPlugins = (
  settings: Settings,
  { lines, directories }: PluginUse,
  { env, stdout, stderr, daemon }: System,
): Report | undefined => {
  // Plugins may have side effects, which must happen in the user's process and not in the daemon.
  daemon?.decline();
  const warn = (message: string): void => void stderr.write(`[WARNING]: ${escapeControls(message)}\n`);
  const { python } = new InstalledAnsible(env, settings.ansiblePython);
  if (python === undefined) {
    warn('skipping callback plugins: they require ansible-core, which is not installed');
    return undefined;
  }
  const plugins = new CallbackPlugins(python, { ...env, ...(settings.color && stdout.isTTY === true && { ANSIBLE_FORCE_COLOR: '1' }) });
  // A plugin's colors cannot be distinguished from those in a host's output. They are the only control sequences that pass.
  const escaped = (text: string): string =>
    text
      .split(COLOR)
      .map((part, at) => (at % 2 === 1 && settings.color ? part : escapeControls(part)))
      .join('');
  const print = ({ out, err }: Printed): void => {
    if (out !== '') stdout.write(escaped(out));
    if (err !== '') stderr.write(escaped(err));
  };
  const { verbosity, check = false, diff, collectionsPath: collections, inventory, extraVars, vault } = settings;
  const options = { check, diff, verbosity, inventory: [...inventory], extra_vars: [...extraVars], tags: ['all'], skip_tags: [] };
  const secrets = vault.secrets.map(({ label, password }) => [label, Buffer.from(password).toString('base64')] as const);
  print(plugins.start({ options, secrets, columns: lineWidth(stdout.columns), folders: directories, collections, lines }));
  return {
    handle(event: Event): void {
      if (event.type === 'warning' && lines) warn(warningText(event));
      print(plugins.tell('outcome' in event ? { ...event, outcome: withDiff(event.outcome, diff) } : event));
    },
    close(): Promise<void> {
      plugins.close();
      return Promise.resolve();
    },
  };
};

/** Adds the `diff` that Ansible's module would return to the result of a built-in module. */
const withDiff = (outcome: Outcome, wanted: boolean): Outcome => {
  const { changes, result, task, status, diff = wanted } = outcome;
  if (!diff || status !== 'changed' || 'diff' in result || changes.length === 0) return outcome;
  return { ...outcome, result: { ...result, diff: diffFields(changes, result, task.action) } };
};
