import { readFileSync } from 'node:fs';
import { runOnAll, type Host } from './hosts.ts';
import { CHANGES, TREE } from './tree.ts';

/**
 * The lower bound for any tool built on Node.js and ssh2: start, log in to all hosts at once, inspect all files with one script, and exit.
 * It verifies no host key and reads no playbook.
 */
const hosts = JSON.parse(readFileSync(process.argv[2]!, 'utf8')) as readonly Host[];
await runOnAll(hosts, process.argv.includes('--changes') ? CHANGES : TREE, process.argv.includes('--no-delay'));
