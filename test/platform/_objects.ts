import { vi } from 'vitest';
import { hostOf, labFromEnv } from '../../src/lab/lab.ts';
import { stopHost } from '../../src/lab/supervisor.ts';
import { type Host, kubectl, LAB, NETWORK, on } from '../cluster/_cluster.ts';
import { MINUTES } from './_platform.ts';

/** The lab's own. */
export const REGISTRY = `${NETWORK}.1:10500`;

/** One master needs no load balancer, whose checks a busy machine fails. */
export const DIRECT = { kube_layers: ['proxy', 'network', 'dns'], kube_vip: `${NETWORK}.11`, kube_vip_port: 6443 };

export const eventually = <T>(look: () => Promise<T>): Promise<T> => vi.waitFor(look, { timeout: 8 * MINUTES, interval: 2000 });

/** As a human does it. */
export const applyByHand = (object: object): Promise<string> => kubectl(`apply -f - <<'END'\n${JSON.stringify(object)}\nEND`);

/** The same image under another tag, where no second version is at hand. */
export const retag = (from: string, to: string): Promise<string> =>
  on('h1', `docker pull -q ${REGISTRY}/${from} && docker tag ${REGISTRY}/${from} ${REGISTRY}/${to} && docker push -q ${REGISTRY}/${to}`);

/** SIGKILL for the processes of a program on a host of the lab; fails where there are none. */
export const crash = (host: Host, program: string): Promise<string> => on(host, `kill -KILL $(pidof ${program})`);

export const pullPlug = (host: Host): Promise<void> => stopHost(hostOf(labFromEnv({ KPLAY_LAB_DIR: LAB }), Number(host.slice(1))));

/** What a set has outside of namespaces, those themselves, and its record. */
export const leftOf = async (set: string): Promise<string> =>
  (await kubectl(`get ns,crd,clusterrole,clusterrolebinding,rolebinding,apiservice,ingressclass -A -l kplay.dev/set=${set} -o name`)) +
  (await kubectl(`get configmap -n kube-system kplay-set-${set} --ignore-not-found -o name`));
