import { existsSync } from 'node:fs';
import type { Address } from '../../../model/session.ts';
import type { OpensshNeed } from '../ssh-config/keywords.ts';
import { listAgentKeys } from '../ssh/agent.ts';
import type { AuthProgress } from '../ssh/credentials.ts';
import { type Hop, keyFilesOf, loginName } from '../ssh/hop.ts';
import { ALGORITHMS, type HostKeys } from '../ssh/host-keys.ts';
import { keyType } from '../ssh/known-hosts.ts';
import type { LoginFailure } from '../ssh/login-errors.ts';
import type { Route } from '../ssh/route.ts';
import { certificateFilesOf, isCertificate } from './certificates.ts';

/** Finds out why a host needs OpenSSH. Files and agents are checked once per run, because most hosts have the same. */
export class OpensshReasons {
  readonly #hostKeys: HostKeys;
  readonly #canPrompt: boolean;
  readonly #certificates = new Map<string, string | undefined>();
  readonly #agents = new Map<string, Promise<readonly Buffer[]>>();

  constructor(hostKeys: HostKeys, canPrompt: boolean) {
    this.#hostKeys = hostKeys;
    this.#canPrompt = canPrompt;
  }

  /** What the address and the settings of the hosts on its route ask for. */
  async beforeLogin(
    { connection, sshExecutable, password, passwordPrompt }: Address,
    { jumps, target }: Route,
  ): Promise<readonly OpensshNeed[]> {
    if (connection === 'openssh') return [{ reason: 'the connection type is openssh', isRequired: true }];
    if (sshExecutable !== undefined) return [{ reason: `ssh_executable is ${sshExecutable}`, isRequired: true }];
    const needs = [...(await this.#needsOf(target))];
    if (password !== undefined && passwordPrompt !== undefined)
      needs.push({ reason: `the password is for the prompt '${passwordPrompt}'` });
    for (const jump of jumps)
      for (const need of await this.#needsOf(jump))
        needs.push({ ...need, reason: `${need.reason} for jump host ${jump.identity.inventoryName}` });
    return needs;
  }

  /** Why OpenSSH may succeed where the built-in client failed; undefined if it would fail too. */
  async afterFailure({ jumps, target }: Route, failure: LoginFailure): Promise<string | undefined> {
    const hop = [...jumps, target].find(each => loginName(each) === failure.login) ?? target;
    const { inventoryName: name } = hop.identity;
    if (failure.reason === 'negotiation') return `${name} has no algorithm in common with the built-in client`;
    if (failure.reason !== 'authentication') return undefined;
    const { progress } = failure;
    const offers = (pattern: RegExp): boolean => progress.offered?.some(method => pattern.test(method)) ?? true;
    if (progress.isPartial && !progress.isPasswordRejected) return `${name} requires several authentication steps`;
    if (hop.openssh.hasGssapi && progress.offered && offers(/^gssapi/)) return `${name} offers GSSAPI authentication`;
    if (hop !== target && hop.openssh.hasControlPath) return `ControlPath is set for jump host ${name}`;
    if (hop !== target && this.#mayPrompt(hop) && offers(/^(password|keyboard-interactive)$/))
      return `jump host ${name} prompts for a secret`;
    return offers(/^publickey$/) ? this.#unusedKey(hop, progress) : undefined;
  }

  async #needsOf(hop: Hop): Promise<readonly OpensshNeed[]> {
    const entry = await this.#hostKeys.entryForOpenssh(hop.identity);
    const reasons = [
      entry && `${entry.file} has ${entry.marker ?? `a key of type ${entry.type}`}`,
      hop.authMethods.includes('publickey') ? await this.#certificate(hop) : undefined,
    ];
    return [...hop.openssh.needs, ...reasons.filter(reason => reason !== undefined).map(reason => ({ reason }))];
  }

  /** Certificates are not left to the fallback, because hosts penalize the failed login that would come first. */
  async #certificate(hop: Hop): Promise<string | undefined> {
    const id = keyFilesOf(hop).join('\0');
    if (!this.#certificates.has(id)) this.#certificates.set(id, certificateFilesOf(hop).find(existsSync));
    const file = this.#certificates.get(id);
    if (file !== undefined) return `${file} is a certificate`;
    // With a key from the inventory, the login does not depend on the agent, which may be slow or gone.
    if (hop.keyFile !== undefined || hop.identitiesOnly) return undefined;
    return (await this.#agentKeys(hop)).some(isCertificate) ? 'the SSH agent holds a certificate' : undefined;
  }

  async #unusedKey(hop: Hop, { attempts }: AuthProgress): Promise<string | undefined> {
    if (!hop.authMethods.includes('publickey')) return undefined;
    const problem = attempts.find(
      each => each.problem?.kind === 'undecodable' || (each.problem?.kind === 'locked' && this.#mayPrompt(hop)),
    )?.problem;
    if (problem) return `the built-in client cannot read ${problem.file}`;
    const type = (await this.#agentKeys(hop)).map(keyType).find(each => !ALGORITHMS.includes(each));
    return type && `the SSH agent holds a key of type ${type}`;
  }

  #mayPrompt({ isBatchMode }: Hop): boolean {
    return this.#canPrompt && !isBatchMode;
  }

  async #agentKeys({ agentSocket, timeoutMs }: Hop): Promise<readonly Buffer[]> {
    if (agentSocket === undefined) return [];
    const keys = this.#agents.get(agentSocket) ?? listAgentKeys(agentSocket, timeoutMs);
    this.#agents.set(agentSocket, keys);
    return keys;
  }
}
