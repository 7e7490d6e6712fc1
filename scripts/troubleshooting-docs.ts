import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

const DOCS = join(import.meta.dirname, '../docs');
const INDEX = 'guides/troubleshooting.md';

const INTRODUCTION = `# Troubleshooting

Search this page for a few words of your error message. \`…\` stands for a part that varies, such as a host name.

| If | Start with |
| --- | --- |
| The cluster is unhealthy | [\`kplay status\`](cluster-health.md), which lists each problem with the command that fixes it |
| The error begins with \`etcd_quorum:\`, \`apiserver:\` or \`node_drained:\` | [How to read a refusal](../concepts/guards.md#how-to-read-a-refusal) |
| A preflight check failed | The [preflight checks](../getting-started/requirements.md#preflight-checks), by the name in brackets |
| A cluster variable is invalid | [Variable validation](../reference/variables.md#validation) |
| A host, the etcd quorum or the control plane is lost | [Disaster recovery](disaster-recovery.md) |
| A run was interrupted | [Interrupted runs](interrupted-runs.md) |
| A playbook behaves differently than with Ansible | [Differences from Ansible](../reference/ansible-differences.md) |
| You only have an exit code | [Exit codes](../reference/exit-codes.md) |

\`npm run docs\` collects the tables below from the troubleshooting sections of the linked pages.
`;

const linkTo = (page: string): string => relative(dirname(INDEX), page);

/** Rewrites the relative links in a part of `page`, so that they work from the index. */
const relinked = (text: string, page: string): string =>
  text.replaceAll(/\]\((?!\w+:)([^)#]*)/g, (_link, path: string) => `](${linkTo(path === '' ? page : join(dirname(page), path))}`);

/** The table of messages under the page's heading "Troubleshooting", if it has one. */
const sectionOf = (page: string): readonly string[] => {
  const text = readFileSync(join(DOCS, page), 'utf8');
  const section = text.split(/^## /m).find(part => part.startsWith('Troubleshooting\n'));
  const table = section?.match(/^\| Message .*\n(?:\|.*\n)+/m)?.[0];
  if (table === undefined) return [];
  const title = text.slice('# '.length, text.indexOf('\n'));
  return [`## [${title}](${linkTo(page)}#troubleshooting)\n\n${relinked(table, page)}`];
};

/** docs/guides/troubleshooting.md: the error messages of all pages in one place. */
export function troubleshootingDocs(): string {
  const pages = readdirSync(DOCS, { recursive: true, encoding: 'utf8' }).filter(page => page.endsWith('.md') && page !== INDEX);
  return [INTRODUCTION, ...pages.toSorted().flatMap(sectionOf)].join('\n');
}
