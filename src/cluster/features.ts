import { isBefore, versionIn } from './versions/version.ts';

interface Feature {
  readonly component: string;
  /** The first version that has the feature. `3.6` includes the pre-releases of 3.6.0. */
  readonly since: string;
}

/** What depends on a component's version. Runbooks ask by name: `VERSION | kplay.cluster.supports('etcdutl')`. */
const FEATURES: Readonly<Record<string, Feature>> = {
  // Snapshots are inspected and restored with etcdutl: etcdctl no longer can.
  etcdutl: { component: 'etcd', since: '3.6' },
  // MutatingAdmissionPolicy needs no feature gate.
  'mutating-policies': { component: 'Kubernetes', since: '1.36' },
  // A scrape needs a known Content-Type, unless its job has a fallback_scrape_protocol.
  'scrape-fallback': { component: 'Prometheus', since: '3.0' },
};

const MINOR_ONLY = /^v?(\d+\.\d+)$/;

const featureNamed = (name: string): Feature => {
  const known = Object.hasOwn(FEATURES, name) ? FEATURES[name] : undefined;
  if (known === undefined) throw new RangeError(`unknown feature '${name}'. Known features: ${Object.keys(FEATURES).join(', ')}`);
  return known;
};

/** For messages. Throws on an unknown feature. */
export const firstVersionWith = (feature: string): string => featureNamed(feature).since;

/** Whether this version of a component has the feature. Throws on an unknown feature and on text that contains no version. */
export const supports = (version: string, feature: string): boolean => {
  const known = featureNamed(feature);
  const actual = versionIn(version.replace(MINOR_ONLY, '$1.0'));
  if (actual === undefined) throw new RangeError(`'${version}' is not a version of ${known.component}: expected MAJOR.MINOR.PATCH`);
  return !isBefore(actual, known.since);
};
