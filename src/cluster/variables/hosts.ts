import * as z from 'zod';
import { DEFAULT_VERSIONS } from '../artifacts/table.ts';
import { variable, type Variables, type VariableTypes } from './types.ts';

export const artifactVariables = (type: VariableTypes): Variables => ({
  artifact_versions: variable(
    // Strings, because YAML reads 3.10 as the number 3.1.
    type.dict(
      `a dict of projects (${Object.keys(DEFAULT_VERSIONS).join(', ')}), each with its version as a string`,
      z.partialRecord(z.enum(Object.keys(DEFAULT_VERSIONS)), z.string()),
    ),
    'Overrides of the default versions: `{containerd: 2.4.2}`.',
  ),
  artifact_mirror: variable(type.orEmpty(type.url), 'One URL prefix that mirrors all images and release files.'),
  artifact_mirrors: variable(
    type.dict('a dict of source hosts, each with a URL', z.record(z.string(), type.orEmpty(type.url).schema)),
    'URL prefixes by source host. They take precedence over `artifact_mirror`; an empty one exempts its host.',
  ),
  artifact_ca: variable(type.orEmpty(type.path), 'A PEM file on the controller with the CA of a mirror or a proxy.'),
  artifact_logins: variable(
    type.dict(
      'a dict of hosts, each with username and password',
      z.record(z.string(), z.strictObject({ username: type.text.schema, password: type.text.schema })),
    ),
    'Credentials by `host[:port]`. Keep the passwords in a vault.',
  ),
  artifact_proxy: variable(type.orEmpty(type.url), 'An HTTP proxy for downloads and image pulls.'),
  artifact_no_proxy: variable(type.list('hosts, domains and networks', type.text), 'Destinations that bypass the proxy.'),
  artifact_bundle: variable(
    type.orEmpty(type.path),
    'A directory on the controller that `kplay bundle` wrote, for offline (air-gapped) installation.',
  ),
  artifact_lock: variable(type.orEmpty(type.path), 'The lock file with checksums and image digests.', {
    default: '`.NAME.lock.json` beside the inventory',
  }),
});

export const imageVariables = (type: VariableTypes): Variables => ({
  registry: variable(type.matching('HOST[:PORT][/PATH], without a scheme', /^(?!\w+:\/\/)\S+$/), 'The registry of your own images.', {
    default: 'required with `kube_defaults: 1`',
  }),
  kube_image: variable(type.image, 'With `kube_defaults: 1`, the single image of all Kubernetes components.'),
  etcd_image: variable(type.image, 'The image of etcd.'),
  flannel_image: variable(type.image, 'The image of flannel.'),
  policies_image: variable(type.image, 'The image of the NetworkPolicy controller.'),
  cilium_image: variable(type.image, "The image of Cilium's agent."),
  cilium_operator_image: variable(type.image, "The image of Cilium's operator."),
  metallb_controller_image: variable(type.image, "The image of MetalLB's controller."),
  metallb_speaker_image: variable(type.image, "The image of MetalLB's speaker."),
  coredns_image: variable(type.image, 'The image of CoreDNS.'),
  loadbalancer_haproxy_image: variable(type.image, 'The image of HAProxy.'),
  loadbalancer_keepalived_image: variable(type.orEmpty(type.image), "The image of keepalived. Empty: the distribution's package."),
  runtime_pause_image: variable(type.image, 'The image of pod sandboxes.'),
  runtime_cni_image: variable(type.image, 'With `kube_defaults: 1`, the image that contains the CNI plugins.'),
  kube_web_image: variable(type.image, 'The image of an HTTP server on port 8080, for the smoke test and for canary pods.'),
  kube_web_args: variable(type.list('arguments', type.text), 'The arguments of that server.'),
  node_canary_image: variable(type.image, 'The image of the canary pod on an upgraded node.', { default: '`kube_web_image`' }),
  smoke_image: variable(type.image, 'The image of the smoke test.', { default: '`kube_web_image`' }),
});

export const hostVariables = (type: VariableTypes): Variables => ({
  host_swap: variable(type.choice('keep', 'off'), 'Whether swap is turned off.'),
  host_selinux: variable(type.choice('keep', 'permissive'), 'Whether SELinux is set to permissive.'),
  host_firewall: variable(type.choice('open', 'keep'), "Whether the cluster's ports are opened in an active firewall."),
  runtime_packages: variable(
    type.dict('a dict of programs, each with a package name', z.record(z.string(), z.unknown())),
    'The package to install for each missing program.',
    { default: "the distribution's" },
  ),
  runtime_repository: variable(type.text, 'The URL of an extra package repository.'),
  runtime_repository_suites: variable(type.list('suites', type.text), 'The suites of that repository.'),
  runtime_repository_components: variable(type.list('components', type.text), 'The components of that repository.'),
  runtime_repository_key: variable(type.text, 'The signing key of that repository: a file on the host, or the key itself.'),
  runtime_repository_trusted: variable(type.boolean, 'Accept that repository without a signature.'),
  runtime_hold: variable(type.boolean, 'Hold the packages whose upgrade restarts containers.'),
  runtime_registry_scheme: variable(type.choice('http', 'https'), 'The protocol of `registry`.', {
    default: "`http`, but `https` for the platform's registry / `https`",
  }),
  runtime_cni_dir: variable(type.absolutePath, 'The directory of the CNI plugins.'),
  runtime_containerd_config: variable(type.dict(), "Settings merged over containerd's config.toml."),
  runtime_log_max_size: variable(
    type.textOr('a size such as 50m', /^\d+(?:\.\d+)? ?[a-z]{0,3}$/i),
    'The size at which Docker rotates the log of a component.',
  ),
  runtime_log_max_files: variable(type.positive, 'How many log files of a component Docker keeps.'),
});
