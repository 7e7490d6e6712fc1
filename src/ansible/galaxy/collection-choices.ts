import { withoutUrlCredentials } from './url-credentials.ts';
import type { CollectionFiles } from './collection-files.ts';
import { type InstalledCollection, fetchCollections, fetchPublished, installedCollection, installInfoFiles } from './collections.ts';
import type { Installation } from './installation.ts';
import { type LockEntry, wantedKey } from './lock.ts';
import type { CollectionRequirement } from './requirements.ts';
import type { Candidate, RequiredCollection } from './resolve.ts';
import type { GalaxyServer } from './server.ts';
import type { Tree } from './tree.ts';
import { isPreRelease, isVersion, newestFirst } from './version-range.ts';

/** A collection that was got from somewhere. */
export interface FetchedCollection extends CollectionFiles {
  readonly source: string;
  readonly commit?: string;
  /** What ansible-galaxy notes of one from a server. */
  readonly note?: Tree;
}
/** A version that can be had. */
export interface Choice extends Candidate {
  /** Absent where it is installed. */
  readonly fetch?: () => Promise<FetchedCollection>;
}

/** What was asked for, and where each collection may come from. */
export class CollectionChoices {
  readonly wanted: RequiredCollection[] = [];
  readonly #installation: Installation;
  /** All of these by the collections' names. The requirement as the lock file has it: */
  readonly #requests = new Map<string, string>();
  readonly #fetched = new Map<string, FetchedCollection>();
  readonly #servers = new Map<string, readonly GalaxyServer[]>();
  readonly #installed = new Map<string, InstalledCollection | undefined>();

  constructor(installation: Installation) {
    this.#installation = installation;
  }

  /** What no server has is got at once: only its files say which collections these are. */
  async request(requirement: CollectionRequirement): Promise<void> {
    const { type, name = '', source = '', version = '*' } = requirement;
    const { lock, say, serverOf } = this.#installation;
    const key = wantedKey([type, name, source, version]);
    if (type === 'galaxy') {
      if (source !== '') this.#servers.set(name, [serverOf(source)]);
      return this.#want(name, version, key);
    }
    const locked = Object.entries(lock.collections).filter(([, { wanted }]) => wanted === key);
    if (['git', 'url'].includes(type) && this.#areThere(locked, key)) return;
    say(`downloading collections from ${withoutUrlCredentials(source)}`);
    const commit = locked.find(([, entry]) => entry.commit !== undefined)?.[1].commit;
    for (const fetched of await fetchCollections(requirement, commit, this.#installation)) {
      this.#fetched.set(fetched.name, fetched);
      this.#want(fetched.name, '*', key);
    }
  }
  /** What was locked and is installed need not be fetched to know what it is. */
  #areThere(locked: readonly (readonly [string, LockEntry])[], key: string): boolean {
    for (const [name] of locked) this.#requests.set(name, key);
    const isThere = (name: string): boolean => {
      const installed = this.installed(name);
      return installed !== undefined && !this.isForced(name) && this.isAsLocked(name, installed);
    };
    if (locked.length === 0 || !locked.every(([name]) => isThere(name))) return false;
    for (const [name] of locked) this.#want(name, '*', key);
    return true;
  }
  #want(name: string, range: string, key: string): void {
    this.#requests.set(name, key);
    this.wanted.push({ name, range, by: 'your request' });
  }

  /** What was locked, else what is installed, else what servers have, the newest first. With --upgrade what is installed comes last. */
  async *of(name: string): AsyncGenerator<Choice> {
    const { options } = this.#installation;
    const fetched = this.#fetched.get(name);
    if (fetched) {
      yield { version: fetched.version, dependencies: this.#needed(() => fetched.dependencies), fetch: () => Promise.resolve(fetched) };
      return;
    }
    const installed = this.installed(name);
    const here = installed && { version: installed.version, dependencies: this.#needed(() => installed.dependencies) };
    if (here && !options.upgrade && !this.isForced(name) && this.isAsLocked(name, installed)) yield here;
    yield* await this.#published(name);
    if (here && options.upgrade) yield here;
  }

  async #published(name: string): Promise<readonly Choice[]> {
    const { options, servers } = this.#installation;
    const locked = this.locked(name)?.version;
    const found = await Promise.all(
      (this.#servers.get(name) ?? servers).map(async server => (await server.versions(name)).map(version => ({ server, version }))),
    );
    const all = found.flat().filter(({ version }) => isVersion(version));
    const hasRelease = all.some(({ version }) => !isPreRelease(version));
    return all
      .toSorted((a, b) => Number(b.version === locked) - Number(a.version === locked) || newestFirst(a.version, b.version))
      .map(({ server, version }) => ({
        version,
        isOnlyByName: isPreRelease(version) && hasRelease && !options.preReleases && version !== locked,
        dependencies: this.#needed(async () => (await server.collection(name, version)).dependencies),
        fetch: async () => {
          const published = await server.collection(name, version);
          const note = await installInfoFiles(name, version, published, server);
          return { ...(await fetchPublished(name, published, server)), source: server.settings.url, note };
        },
      }));
  }

  #needed(dependencies: () => CollectionFiles['dependencies'] | Promise<CollectionFiles['dependencies']>): Candidate['dependencies'] {
    return async () => (this.#installation.options.withDependencies ? await dependencies() : {});
  }

  /** What is there of it, read once. */
  installed(name: string): InstalledCollection | undefined {
    if (!this.#installed.has(name)) this.#installed.set(name, installedCollection(this.#installation.options.collectionsPaths, name));
    return this.#installed.get(name);
  }
  /** What was chosen before for the same requirement. */
  locked(name: string): LockEntry | undefined {
    const entry = this.#installation.lock.collections[name];
    return entry?.wanted === this.#requests.get(name) ? entry : undefined;
  }
  /** What the user has changed counts as what it was. */
  isAsLocked(name: string, { version, digest, isEdited }: InstalledCollection): boolean {
    const locked = this.locked(name);
    return !locked || (version === locked.version && (digest === locked.digest || isEdited));
  }
  isForced(name: string): boolean {
    const { force } = this.#installation.options;
    return force === 'all' || (force === 'requested' && this.#requests.has(name));
  }
  requestOf(name: string): string | undefined {
    return this.#requests.get(name);
  }
}
