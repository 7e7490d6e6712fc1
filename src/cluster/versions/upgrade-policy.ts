import data from '../../../playbooks/roles/versions/vars/main.json' with { type: 'json' };

export interface Refusal {
  readonly why: string;
  readonly hint: string;
}

const PATTERN = new RegExp(data.versions_pattern);
/** The version in a tag or an image's name, without `v` and without marks of its build: `3.5.16` of `r/etcd:v3.5.16-0`. Undefined where there is none. */
export const versionIn = (text: string): string | undefined => {
  const [found, numbers, stage = ''] = PATTERN.exec(text.replace(/@.*$/, '').replace(/^.*:/, '')) ?? [];
  return found === undefined ? undefined : `${numbers}${stage}`;
};

/** alpha, beta, rc, and last the release itself: in the order of ASCII. */
const partsOf = (version: string): readonly (number | string)[] => {
  const [, numbers = '', stage = '~', count = '0'] = /^([\d.]+)(?:-([a-z]+)\.(\d+))?$/.exec(version) ?? [];
  return [...numbers.split('.').map(Number), stage, Number(count)];
};
export const isBefore = (left: string, right: string): boolean => {
  const others = partsOf(right);
  const at = partsOf(left).findIndex((part, i) => part !== others[i]);
  return at >= 0 && partsOf(left)[at]! < others[at]!;
};
const majorOf = (version: string): number => Number(version.split('.')[0]);
const minorOf = (version: string): number => Number(version.split('.')[1]);
const isOf = (version: string, release: string): boolean => version.startsWith(`${release}.`);

/**
 * Why parts of a component that run these versions, all of them together, must not go to another one, by the release notes of etcd and Kubernetes.
 * Where nothing runs yet, whether that version may be begun with. An image's name will do for a version.
 */
export const whyNotGo = (component: string, from: readonly string[], to: string): Refusal | undefined => {
  const wanted = versionIn(to);
  const running = from.map(versionIn).filter(version => version !== undefined);
  if (wanted === undefined || running.length < from.length) {
    const unclear = wanted === undefined ? to : from.find(text => versionIn(text) === undefined);
    return { why: `${unclear} does not say which version of ${component} it is`, hint: 'name one such as 3.5.35' };
  }
  const rule =
    data.versions_steps.find(step => step.component === component && !isStep(running, wanted)) ?? harm(component, running, wanted);
  const least = data.versions_least.find(
    one =>
      one.component === component &&
      isOf(wanted, one.to) &&
      running.some(version => isOf(version, one.from) && isBefore(version, one.least)),
  );
  const broken = rule ?? (least && { ...least, hint: `take all of them to ${least.least} or a later ${least.from} first` });
  return (
    broken && {
      why: `${component} runs ${[...new Set(running)].join(', ')} and cannot go to ${wanted}: ${broken.why}`,
      hint: `${broken.hint} (${broken.see})`,
    }
  );
};

/** From the oldest one at most one minor version up, and not behind it. */
const isStep = (running: readonly string[], wanted: string): boolean => {
  const oldest = Math.min(...running.map(minorOf));
  return (
    running.length === 0 || (running.every(version => majorOf(version) === majorOf(wanted)) && [0, 1].includes(minorOf(wanted) - oldest))
  );
};
/** What runs already is no worse for running on, nor for being gone back to. */
const harm = (component: string, running: readonly string[], wanted: string) =>
  data.versions_harmful.find(
    one =>
      one.component === component &&
      one.refused &&
      !isBefore(wanted, one.from) &&
      isBefore(wanted, one.before) &&
      !running.includes(wanted),
  );
