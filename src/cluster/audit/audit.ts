import type { Plain } from '../../model/json.ts';
import { API_SERVER_CONTROLS } from './apiserver-controls.ts';
import type { Control, Verdict } from './control.ts';
import { CONTROLLER_MANAGER_CONTROLS, ETCD_CONTROLS, SCHEDULER_CONTROLS } from './control-plane-controls.ts';
import type { Component, ComponentName } from './inspection.ts';
import { KUBELET_CONTROLS, PROXY_CONTROLS } from './node-controls.ts';

export interface AuditedHost {
  readonly name: string;
  readonly groups: readonly string[];
  readonly isAdopted: boolean;
  /** What its inventory asks for. */
  readonly isHardened: boolean;
  readonly components: ReadonlyMap<ComponentName, Component>;
  /** Why it could not be read. */
  readonly error: string | undefined;
}

/** The outcome of a control on the hosts where it is the same. */
export interface Observation extends Verdict {
  readonly hosts: readonly string[];
  /** Only for a failure. */
  readonly fix?: string;
}
export interface ControlResult {
  readonly id: string;
  readonly title: string;
  /** `fail` if it fails on any host. */
  readonly status: Verdict['status'];
  readonly observations: readonly Observation[];
}
export interface Audit {
  readonly controls: readonly ControlResult[];
  /** The hosts and components that could not be checked. */
  readonly errors: readonly { readonly host: string; readonly message: string }[];
  readonly passed: boolean;
}

/** In the order of their numbers. */
export const CONTROLS: readonly Control[] = [
  ...API_SERVER_CONTROLS,
  ...CONTROLLER_MANAGER_CONTROLS,
  ...SCHEDULER_CONTROLS,
  ...ETCD_CONTROLS,
  ...KUBELET_CONTROLS,
  ...PROXY_CONTROLS,
]
  .map(control => ({ control, key: control.id.replaceAll(/\d+/g, number => number.padStart(2, '0')) }))
  .toSorted((a, b) => (a.key < b.key ? -1 : 1))
  .map(({ control }) => control);

/** kube-proxy is optional: a CNI plugin may replace it. */
const REQUIRED: Readonly<Record<string, readonly ComponentName[]>> = {
  etcds: ['etcd'],
  masters: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet'],
  nodes: ['kubelet'],
};

export const audit = (hosts: readonly AuditedHost[]): Audit => {
  const controls = CONTROLS.flatMap(control => resultOf(control, hosts) ?? []);
  const errors = hosts.flatMap(host => errorsOf(host).map(message => ({ host: host.name, message })));
  return { controls, errors, passed: errors.length === 0 && controls.every(({ status }) => status !== 'fail') };
};

const errorsOf = ({ groups, components, error }: AuditedHost): readonly string[] =>
  error === undefined
    ? [...new Set(Object.entries(REQUIRED).flatMap(([group, names]) => (groups.includes(group) ? names : [])))]
        .filter(name => !components.has(name))
        .map(name => `${name} is not running`)
    : [error];

/** Undefined if no host runs the component. */
const resultOf = (control: Control, hosts: readonly AuditedHost[]): ControlResult | undefined => {
  const seen = hosts.flatMap(host => {
    const component = host.components.get(control.component);
    if (component === undefined) return [];
    const verdict = control.test(component);
    return [{ host: host.name, outcome: { ...verdict, ...(verdict.status === 'fail' && { fix: fixOf(control, host) }) } }];
  });
  const observations = [...Map.groupBy(seen, ({ outcome }) => JSON.stringify(outcome)).values()].map(same => ({
    ...same[0]!.outcome,
    hosts: same.map(({ host }) => host),
  }));
  const status = (['fail', 'pass', 'not-applicable'] as const).find(one => observations.some(observation => observation.status === one));
  return status && { id: control.id, title: control.title, status, observations };
};

const fixOf = ({ component, fix, isHardening }: Control, { isAdopted, isHardened }: AuditedHost): string => {
  if (isHardening && !isHardened && !isAdopted) return 'kube_hardening=true';
  if (typeof fix === 'string') return fix;
  if ('flag' in fix) return `kube_flags=${JSON.stringify({ [component]: { [fix.flag]: fix.value } })}`;
  const fields = JSON.stringify(fix.field.split('.').reduceRight<Plain>((value, key) => ({ [key]: value }), fix.value));
  if (isAdopted) return `add ${fields} to the configuration file of ${component}`;
  return `${component === 'kubelet' ? 'node_kubelet_config' : 'node_proxy_config'}=${fields}`;
};
