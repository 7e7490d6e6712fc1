import type { Fields } from '../../model/json.ts';

/** What `kube_hardening` sets, except for the API server (apiserver.ts). docs/guides/hardening.md gives the reasons. */

/** TLS 1.2 with forward secrecy and authenticated encryption. Go does not let those of TLS 1.3 be chosen. */
export const CIPHER_SUITES: readonly string[] = ['AES_128_GCM_SHA256', 'AES_256_GCM_SHA384', 'CHACHA20_POLY1305'].flatMap(cipher => [
  `TLS_ECDHE_ECDSA_WITH_${cipher}`,
  `TLS_ECDHE_RSA_WITH_${cipher}`,
]);

/** The kubelet restarts a component that has failed for 80 seconds, or has not started within four minutes. */
export const probes = (port: number, path: string): Fields => {
  const httpGet = { host: '127.0.0.1', port, path, scheme: 'HTTPS' };
  return {
    startupProbe: { httpGet, periodSeconds: 2, timeoutSeconds: 15, failureThreshold: 120 },
    livenessProbe: { httpGet, periodSeconds: 10, timeoutSeconds: 15, failureThreshold: 8 },
  };
};
export const requests = (cpu: string): Fields => ({ resources: { requests: { cpu } } });

export interface Hardening {
  /** For the controller manager and the scheduler. */
  readonly controllerFlags: readonly string[];
  /** Further fields of their containers. */
  readonly controllerManager: Fields;
  readonly scheduler: Fields;
  /** Fields of the KubeletConfiguration. */
  readonly kubelet: Fields;
}

export const hardening = (isHardened: boolean): Hardening =>
  isHardened
    ? {
        controllerFlags: ['--profiling=false', '--bind-address=127.0.0.1'],
        controllerManager: { ...requests('200m'), ...probes(10257, '/healthz') },
        scheduler: { ...requests('100m'), ...probes(10259, '/healthz') },
        kubelet: {
          seccompDefault: true,
          podPidsLimit: 4096,
          tlsCipherSuites: CIPHER_SUITES,
          kubeReserved: { cpu: '100m', memory: '256Mi' },
          systemReserved: { cpu: '100m', memory: '256Mi' },
        },
      }
    : { controllerFlags: [], controllerManager: {}, scheduler: {}, kubelet: {} };
