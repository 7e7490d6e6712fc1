import { didYouMean } from '../../model/text/nearest.ts';
import { fieldsOf, integerOf, isSet } from '../variables/loose.ts';
import { missingFrom, problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

export interface Application {
  readonly name: string;
  /** Null without `-e version`. */
  readonly version: unknown;
  /** The names of its settings, and of those that exist. */
  readonly keys: readonly string[];
  readonly knownKeys: readonly string[];
  readonly source: string;
  readonly stack: unknown;
  readonly hasStackImage: boolean;
  /** Which of `manifests`, `kustomize` and `chart` are set. */
  readonly manifestSources: readonly string[];
}

export const applicationProblems = (app: Application): Problems => [
  ...settingProblems({ app: app.name, ...(app.version !== null && { version: app.version }) }),
  ...missingFrom(app.knownKeys, app.keys).map(
    key =>
      `${app.name} has the unknown setting ${key} (${didYouMean(key, app.knownKeys) ?? `the settings are ${app.knownKeys.join(', ')}`})`,
  ),
  ...problemIf(!['built-in', 'mounted'].includes(app.source), `The source of ${app.name} must be built-in or mounted`),
  ...problemIf(
    (isSet(app.stack) || app.source === 'mounted') && !app.hasStackImage,
    `${app.name} needs a stack that has an image in app_stacks`,
  ),
  ...problemIf(app.manifestSources.length > 1, `${app.name} has ${app.manifestSources.join(' and ')}. Set only one of them`),
];

export interface Deployment {
  readonly name: string;
  readonly namespace: string;
  readonly state: string;
  readonly hasVersion: boolean;
  readonly weight: unknown;
  readonly repository: string;
  readonly strategy: string;
  readonly autoscale: unknown;
  readonly volume: unknown;
  readonly gate: unknown;
  readonly host: unknown;
  /** The application's own objects, if it has any. `source` is `manifests`, `kustomize` or `chart`. */
  readonly objects: { readonly source: string; readonly path: string; readonly exists: boolean } | null;
}

/** A label value has 63 characters at most, and the objects are labeled NAMESPACE.NAME.green. */
const LONGEST_NAMES = 56;

const workloadProblems = ({ name, strategy, autoscale, volume }: Deployment): Problems => {
  const [min, max] = [integerOf(fieldsOf(autoscale)['min']), integerOf(fieldsOf(autoscale)['max'])];
  return [
    ...problemIf(!['rolling', 'blue-green'].includes(strategy), `The strategy of ${name} must be rolling or blue-green`),
    ...problemIf(
      isSet(autoscale) && (min < 1 || min > max),
      'autoscale needs min and max with 1 <= min <= max, such as {min: 2, max: 10, cpu: 70}',
    ),
    ...problemIf(
      isSet(volume) && !['path', 'size'].every(key => key in fieldsOf(volume)),
      'volume needs path and size, such as {path: /data, size: 1Gi}',
    ),
  ];
};

const rolloutProblems = ({ name, weight, strategy, gate, host, objects }: Deployment): Problems => {
  const invalid = settingProblems({ weight });
  if (invalid.length > 0) return invalid;
  const isCanary = integerOf(weight) < 100;
  if (objects === null) return problemIf(isCanary && !isSet(host), `A canary needs the ingress in platform_parts, and a host for ${name}`);
  return [
    ...problemIf(
      strategy !== 'rolling' || isCanary,
      `An application with ${objects.source} supports only rolling updates. Use strategy: rolling, and no weight`,
    ),
    ...problemIf(isSet(gate), `gate probes the Service that kplay generates. With ${objects.source}, use gate_tasks`),
    ...problemIf(!objects.exists, `${objects.path} does not exist. Correct the ${objects.source} setting of ${name}`),
  ];
};

export const deploymentProblems = (deployment: Deployment): Problems => {
  const { name, namespace, state, hasVersion, repository } = deployment;
  const ofAnyState = [
    ...settingProblems({ state, app_namespace: namespace }),
    ...problemIf(
      name.length + namespace.length > LONGEST_NAMES,
      `The names of the application and its namespace exceed ${LONGEST_NAMES} characters together. Set a shorter app_namespace`,
    ),
  ];
  if (state !== 'present') return ofAnyState;
  return [
    ...ofAnyState,
    ...problemIf(!hasVersion, `version is not set. Pass -e version=TAG with a tag of ${repository}, or -e version=previous`),
    ...workloadProblems(deployment),
    ...rolloutProblems(deployment),
  ];
};

/** The objects are stored in a Secret for a rollback. */
const LONGEST_OBJECTS = 1_000_000;

/** Of the YAML that an application's manifests, kustomization or chart produce. */
export const manifestProblems = ({ objects, image }: { readonly objects: string; readonly image: string }): Problems => [
  ...problemIf(!objects.includes(image), `No object uses the image ${image}`),
  ...problemIf(/helm\.sh\/hook\W*:/.test(objects), 'The chart has Helm hooks, which kplay does not run. Disable them in chart_values'),
  ...problemIf(Array.from(objects).length > LONGEST_OBJECTS, 'The objects exceed the 1 MB that kplay can store for a rollback'),
];

export interface DeliveryFacts {
  readonly apps: readonly string[];
  readonly executable: string;
  readonly hasExecutable: boolean;
}

export const deliveryProblems = (settings: Settings, { apps, executable, hasExecutable }: DeliveryFacts): Problems => [
  ...settingProblems(settings),
  ...problemIf(!hasExecutable, `${executable} does not exist. Set the path of kplay in delivery_command`),
  ...apps.flatMap(name =>
    problemIf(!/^[a-z][-a-z0-9]*$/.test(name), `Rename ${name} in apps: use lowercase letters, digits and -, and start with a letter`),
  ),
];
