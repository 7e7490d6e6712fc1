import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Lock } from '../../../src/cluster/artifacts/lock.ts';
import {
  type Architecture,
  DEFAULT_VERSIONS,
  FILE_NAMES,
  fileVersionOf,
  IMAGE_NAMES,
  imageOf,
} from '../../../src/cluster/artifacts/table.ts';
import { folder, kplay, type Ran } from '../../cli/_kplay.ts';
import { Mirror } from './_servers.ts';

export const OWN: Architecture = process.arch === 'arm64' ? 'arm64' : 'amd64';
export const OTHER: Architecture = OWN === 'arm64' ? 'amd64' : 'arm64';
export const KUBERNETES = DEFAULT_VERSIONS.kubernetes;
export const PAUSE = imageOf('pause', DEFAULT_VERSIONS);
export const role = (name: string): object => ({ include_role: { name: 'artifacts', tasks_from: name } });

/** An inventory of two hosts, both this machine, and a mirror that has all default artifacts. */
export class Project {
  readonly directory: string;
  readonly mirror: Mirror;
  readonly lockPath: string;

  private constructor(mirror: Mirror) {
    const { mirror: artifact_mirror, ca: artifact_ca, logins: artifact_logins } = mirror.sources;
    const vars = { ansible_connection: 'local', kube_defaults: 2, kube_version: KUBERNETES, artifact_mirror, artifact_ca, artifact_logins };
    this.mirror = mirror;
    this.directory = folder({
      'inventories/prod.json': JSON.stringify({ all: { vars, children: { masters: { hosts: { a: {}, b: {} } } } } }),
    });
    this.lockPath = join(this.directory, 'inventories/.prod.json.lock.json');
  }

  static async start(architectures: readonly Architecture[] = [OWN, OTHER]): Promise<Project> {
    const mirror = await Mirror.start();
    for (const name of IMAGE_NAMES) mirror.addImage(imageOf(name, DEFAULT_VERSIONS), architectures);
    for (const name of FILE_NAMES) for (const one of architectures) mirror.addFile(name, fileVersionOf(name, DEFAULT_VERSIONS), one);
    return new Project(mirror);
  }

  get lock(): Lock {
    return JSON.parse(readFileSync(this.lockPath, 'utf8')) as Lock;
  }

  kplay(command: string, ...args: readonly string[]): Promise<Ran> {
    return kplay(this.directory, [command, '-i', 'inventories', ...args], { ANSIBLE_ROLES_PATH: resolve('playbooks/roles') });
  }

  run(tasks: readonly object[], vars: object = {}, ...args: readonly string[]): Promise<Ran> {
    writeFileSync(join(this.directory, 'play.yml'), JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]));
    return this.kplay('run', 'play.yml', '-e', JSON.stringify(vars), ...args);
  }
}
