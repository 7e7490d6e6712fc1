export interface DatabaseSize {
  readonly bytes: number;
  readonly usedBytes: number;
}

/** Defragmentation blocks the member, so it has to free both a good share of the file and a good amount. */
export const needsDefrag = ({ bytes, usedBytes }: DatabaseSize, minPercent: number, minMebibytes: number): boolean => {
  const free = bytes - usedBytes;
  return free * 100 >= bytes * minPercent && free >= minMebibytes * 2 ** 20;
};
