import { fieldsOf, isSet, textOf } from '../variables/loose.ts';
import { isBefore } from '../versions/version.ts';
import { problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

/** From "Compatibility" in their READMEs. Neither has a maximum, and node-problem-detector has no minimum. */
const MINIMUM_KUBERNETES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'metrics-server': { '0.6': '1.25', '0.7': '1.27', '0.8': '1.31' },
  'node-problem-detector': { '0.8': '1.0', '1.34': '1.0' },
};

export interface AddonFacts {
  readonly kubeVersion: string;
  /** By add-on. The dashboard has none. */
  readonly versions: Readonly<Record<string, string>>;
  /** `addons_need`: the user's additions to the table of minimum versions. */
  readonly minimums: unknown;
  readonly dashboardImage: unknown;
}

const versionProblems = (addon: string, version: string, { kubeVersion, minimums }: AddonFacts): Problems => {
  const minor = version.split('.').slice(0, 2).join('.');
  const minimum = textOf({ ...MINIMUM_KUBERNETES[addon], ...fieldsOf(fieldsOf(minimums)[addon]) }[minor]);
  if (minimum === '') return [`${addon} ${minor} is not known to kplay. Set its minimum Kubernetes version in addons_need`];
  return problemIf(
    isBefore(kubeVersion, minimum),
    `${addon} ${minor} needs Kubernetes ${minimum} or newer, not ${kubeVersion}. Choose an older ${addon}, or upgrade the cluster`,
  );
};

export const addonProblems = (settings: Settings, facts: AddonFacts): Problems => {
  const { addons } = settings;
  const isEnabled = (addon: string): boolean => Array.isArray(addons) && addons.includes(addon);
  return [
    ...settingProblems(settings),
    ...problemIf(isEnabled('dashboard') && !isSet(facts.dashboardImage), 'The dashboard has no default image. Set addons_dashboard_image'),
    ...Object.entries(facts.versions).flatMap(([addon, version]) => (isEnabled(addon) ? versionProblems(addon, version, facts) : [])),
  ];
};
