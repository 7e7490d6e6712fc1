import { hosts, vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import { privilegeEscalation, connection } from '../../app/settings/definitions/connection.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { jobReports, testResults } from '../../app/settings/definitions/reports.ts';
import { planned, planning } from '../../app/settings/definitions/plan.ts';
import { guardOverrides, job, listings, oneRun, resuming, runsView, tasks } from '../../app/settings/definitions/run.ts';
import { lines, otherOutput, runView } from '../../app/settings/definitions/output.ts';
import { scenarios } from '../../app/settings/definitions/scenarios.ts';
import { sharding } from '../../app/settings/definitions/shards.ts';
import type { CommandDefinition } from '../command.ts';

export const PLAYBOOK_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'run [playbook...]',
    summary: 'run playbooks or built-in runbooks',
    details:
      "A playbook is a path, a name in the project's playbooks/ directory or in a collection, or a built-in runbook such as " +
      'site.yaml or upgrade.yaml (docs/reference/runbooks.md).',
    examples: [
      'kplay run -i inventories/prod upgrade.yaml',
      'kplay run -i hosts web.yml --limit web1 --check --diff',
      'kplay run --resume',
    ],
    options: [
      hosts,
      tasks,
      guardOverrides,
      oneRun,
      planned,
      resuming,
      listings,
      connection,
      privilegeEscalation,
      vaultPasswords,
      lines,
      otherOutput,
      testResults,
      sharding,
    ],
    run: async (system, names: string[], { plan, ...flags }: Options & { plan?: string }) =>
      plan === undefined
        ? (await import('../commands/run.ts')).runPlaybooks(names, flags, system)
        : (await import('../commands/plan.ts')).runPlan(plan, names, flags, system),
  },
  {
    usage: 'plan <playbook...>',
    summary: 'preview the changes of a run, and optionally save them as a plan',
    details: 'Changes nothing on the hosts.',
    examples: ['kplay plan -i hosts web.yml --diff -o web.plan', 'kplay run --plan web.plan'],
    options: [planning, hosts, tasks, guardOverrides, connection, privilegeEscalation, vaultPasswords, lines],
    run: async (system, names: string[], flags: Options) => (await import('../commands/plan.ts')).planPlaybooks(names, flags, system),
  },
  {
    usage: 'converge <playbook...>',
    summary: 'detect and repair configuration drift, from cron or a timer',
    details:
      'Runs the playbooks in check mode first, and applies them only if something has drifted. Exits with 0 if there was no drift, ' +
      'and with 3 after a repair. See docs/guides/repair-drift.md.',
    examples: ['kplay converge -i hosts web.yml --jitter 10m --log-dir /var/log/kplay'],
    options: [job, jobReports, hosts, tasks, connection, privilegeEscalation, vaultPasswords, lines],
    run: async (system, names: string[], flags: Options) =>
      (await import('../commands/converge.ts')).convergePlaybooks(names, flags, system),
  },
  {
    usage: 'runs [words...]',
    summary: 'list and search previous runs',
    details: "Words are matched against a run's ID, user and playbooks, and against the hosts, tasks and messages in its journal.",
    examples: ['kplay runs --failed --since 7d', 'kplay runs nginx --host web1 --changed'],
    options: [runsView],
    commands: [
      {
        usage: 'show [run]',
        summary: 'print the output of a previous run (default: the last one)',
        options: [runView],
        run: async (system, id: string | undefined, flags: Options) => (await import('../commands/runs.ts')).showRun(id, flags, system),
      },
    ],
    run: async (system, words: string[], flags: { most: number }) => (await import('../commands/runs.ts')).listRuns(words, flags, system),
  },
  {
    usage: 'test [scenario...]',
    summary: 'test a playbook or role on disposable local hosts',
    details:
      'Runs the playbook, checks that a second run changes nothing, and runs the verify playbook. Reads scenarios/NAME/scenario.yaml ' +
      'and Molecule scenarios. See docs/guides/test-playbooks.md.',
    options: [scenarios, vaultPasswords, lines],
    run: async (system, names: string[], flags: Options) => (await import('../commands/test.ts')).testScenarios(names, flags, system),
  },
];
