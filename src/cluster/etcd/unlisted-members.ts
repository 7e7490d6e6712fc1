export interface RegisteredMember {
  /** Empty until the member has started. */
  readonly name: string;
  readonly peerUrls: readonly string[];
}

const hostOf = (url: string): string => url.replace(/^[a-z]+:\/\//, '').replace(/:\d+$/, '');

/**
 * The members that the inventory lists neither by name nor by address: an adopted cluster may name its members differently. A member
 * that has not started yet is being added, and is not reported.
 */
export const unlistedMembers = (
  members: readonly RegisteredMember[],
  names: readonly string[],
  addresses: readonly string[],
): readonly string[] =>
  members
    .filter(({ name, peerUrls }) => name !== '' && !names.includes(name) && !peerUrls.some(url => addresses.includes(hostOf(url))))
    .map(({ name }) => name);
