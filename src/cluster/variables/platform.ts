import * as z from 'zod';
import { integerOf, isSet, keyed, optionalDict, printed } from './loose.ts';
import { variable, type Variables, type VariableTypes } from './types.ts';

export const PLATFORM_PARTS: readonly string[] = ['registry', 'storage', 'ingress', 'addons', 'metrics', 'logs', 'delivery'];
const ADDONS = ['metrics-server', 'node-problem-detector', 'dashboard'];
const RBD_IMAGES = ['plugin', 'provisioner', 'attacher', 'resizer', 'registrar'];

const vip = (type: VariableTypes) => type.orEmpty(type.matching('an IPv4 address', /^\d+(?:\.\d+){3}$/));
const isPort = (value: unknown): boolean => integerOf(value) > 0 && integerOf(value) < 65_536;

export const platformVariables = (type: VariableTypes): Variables => ({
  platform_parts: variable(
    type.list(PLATFORM_PARTS.join(', '), type.choice(...PLATFORM_PARTS)),
    'The components that `platform.yaml` installs.',
  ),
  platform_secret: variable(type.orEmpty(type.text), "The source of the components' passwords: 20 characters or more. Keep it in a vault."),
  platform_timeout: variable(type.seconds, 'How long a component may take to become ready.'),
  platform_ca: variable(type.path, "The CA of the components' serving certificates: a path on the controller, without `.crt` and `.key`.", {
    default: '`PKI_DIR/platform-ca`',
  }),
});

export const addonVariables = (type: VariableTypes): Variables => ({
  addons: variable(
    type.list(ADDONS.join(', '), type.choice(...ADDONS)),
    'The add-ons to install. One that is taken off the list is removed.',
  ),
  addons_need: variable(
    type.dict(),
    "The minimum Kubernetes version of add-on versions that kplay does not list: `{metrics-server: {'0.9': '1.34'}}`.",
  ),
  addons_metrics_server_version: variable(type.text, 'The version of metrics-server.'),
  addons_metrics_server_image: variable(type.image, 'The image of metrics-server.'),
  addons_metrics_server_args: variable(type.list('arguments', type.text), 'Extra arguments of metrics-server.'),
  addons_metrics_server_memory: variable(type.text, 'The memory limit of metrics-server.'),
  addons_problem_detector_version: variable(type.text, 'The version of node-problem-detector.'),
  addons_problem_detector_image: variable(type.image, 'The image of node-problem-detector.'),
  addons_problem_monitors: variable(type.dict(), "Extra log monitors by name, in node-problem-detector's format."),
  addons_dashboard_image: variable(type.orEmpty(type.image), 'The image of the dashboard. Required for that add-on.'),
  addons_dashboard_args: variable(type.list('arguments', type.text), 'The arguments of the dashboard.'),
  addons_dashboard_port: variable(type.port, 'The port on which the dashboard listens.'),
});

export const ingressVariables = (type: VariableTypes): Variables => ({
  ingress_address: variable(vip(type), "The ingress VIP: an unused address in the hosts' network.", { default: 'required' }),
  ingress_domain: variable(
    type.orEmpty(printed('a lowercase domain such as apps.example.org', /^[a-z0-9]+(?:[-.]+[a-z0-9]+)*$/)),
    'The domain whose wildcard DNS record points to the VIP.',
    { default: 'required' },
  ),
  ingress_router_id: variable(type.between(1, 255), 'The VRRP router ID, unique in the network.'),
  ingress_status_port: variable(type.port, "The loopback port of HAProxy's status page."),
  ingress_tcp: variable(
    type.dict('a dict of ports, each with a NodePort', z.record(z.string().refine(isPort), z.unknown().refine(isPort))),
    'Extra TCP ports of the VIP: `{5432: 30432}`.',
  ),
  ingress_http_node_port: variable(type.port, 'The NodePort behind port 80.'),
  ingress_https_node_port: variable(type.port, 'The NodePort behind port 443.'),
  ingress_proxy_protocol: variable(type.boolean, "Pass the client's address to the ingress controller by the PROXY protocol."),
  ingress_certificate: variable(
    type.orEmpty(type.path),
    'A certificate for `*.DOMAIN` on the controller, instead of one from the platform CA.',
  ),
  ingress_key: variable(type.orEmpty(type.path), 'The key of that certificate.'),
  ingress_days: variable(type.positive, 'Days for which the ingress certificates are valid.'),
  ingress_renew_days: variable(type.count, 'An ingress certificate is renewed when it has fewer days left.'),
  ingress_controller: variable(type.orEmpty(type.path), 'A template with the objects of a third-party ingress controller.'),
  ingress_definitions: variable(type.orEmpty(type.path), "Contour's upstream CRDs, for fields that kplay's CRDs lack."),
  ingress_contour_version: variable(type.text, 'The version of Contour.'),
  ingress_contour_image: variable(type.image, 'The image of Contour.'),
  ingress_envoy_version: variable(type.text, 'The version of Envoy.'),
  ingress_envoy_image: variable(type.image, 'The image of Envoy.'),
  ingress_envoy_threads: variable(type.count, 'The number of worker threads of each Envoy.'),
  ingress_memory: variable(type.text, 'The memory limit of each Contour and each Envoy.'),
  ingress_drain_seconds: variable(type.count, 'Seconds for which a terminating Envoy drains its connections.'),
});

export const registryVariables = (type: VariableTypes): Variables => ({
  registry_address: variable(
    type.orEmpty(type.matching('an IPv4 address', /^(?:\d{1,3}\.){3}\d{1,3}$/)),
    "The registry VIP: an unused address in the registry hosts' network. Set it for all hosts.",
    { default: 'required' },
  ),
  registry_name: variable(type.orEmpty(type.host), 'The host name in image references.', { default: '`registry_address`' }),
  registry_port: variable(type.port, 'The port of the registry.'),
  registry_volume: variable(
    type.orEmpty(type.matching('an absolute path of letters, digits and ._@+-', /^(?:\/[\p{L}\p{N}_@+-][\p{L}\p{N}_.@+-]*)+\/?$/u)),
    'A directory that all registry hosts share. Set this or `registry_s3`.',
  ),
  registry_s3: variable(optionalDict('a dict'), 'An existing S3 bucket: `{endpoint, bucket, access_key, secret_key, region}`.'),
  registry_users: variable(
    type.dict(
      'a dict of names (letters, digits and ._@-), each with a non-empty password',
      keyed(/^[\p{L}\p{N}_.@-]+$/u, z.unknown().refine(isSet)),
    ),
    'The users who may push and delete. Keep the passwords in a vault.',
  ),
  registry_open_to: variable(
    type.list('IPv4 networks', printed('', /^(?:\d{1,3}\.){3}\d{1,3}(?:\/\d{1,2})?$/)),
    'Networks that may pull anonymously.',
  ),
  registry_tls: variable(
    optionalDict('a dict'),
    'Files on the controller, `{cert, key, ca}`, instead of a certificate from the platform CA.',
  ),
  registry_mirrors: variable(
    type.dict(
      'a dict of registry hosts, each with an http or https url',
      keyed(/^[a-z0-9]+(?:[.-][a-z0-9]+)*(?::\d+)?$/, z.looseObject({ url: z.string().regex(/^https?:\/\//) })),
    ),
    'Upstream registries to cache as a pull-through mirror: `{docker.io: {url, username, password}}`.',
  ),
  registry_bundle: variable(type.orEmpty(type.path), "A bundle written by `images.yaml`, with the registry's own images for an air gap."),
  registry_keep: variable(
    type.dict(
      'a dict of repository patterns, each with a number of images, 1 or more',
      keyed(/^[a-z0-9._/*?-]+$/, printed('', /^[1-9]\d*$/).schema),
    ),
    "How many of its newest images a repository retains, by the first matching pattern: `{'shop/*': 10}`.",
  ),
  registry_pinned: variable(type.list('images with a tag or digest', printed('', /^\S+[:@][^\s/]+$/)), 'Images to retain even if unused.'),
  registry_kubeconfigs: variable(type.list('paths', type.path), 'Kubeconfigs on the control plane nodes, one for each cluster that pulls.'),
  registry_moved: variable(type.boolean, 'Confirm that the images were copied to a new storage backend.', { default: '`false`' }),
  registry_version: variable(type.text, 'The version of the registry.'),
  registry_image: variable(type.image, 'The image of the registry.'),
  registry_redis_version: variable(type.text, 'The version of Redis.'),
  registry_redis_image: variable(type.image, 'The image of Redis.'),
  registry_redis_mb: variable(type.count, 'The size of the Redis cache in megabytes.'),
  registry_drain_seconds: variable(type.seconds, 'How long requests get to finish when a registry restarts.'),
  registry_router_id: variable(type.between(1, 255), 'The VRRP router ID, unique in the network.'),
  registry_peer_port: variable(type.port, 'The port for requests between registry hosts.'),
  registry_status_port: variable(type.port, "The loopback port of HAProxy's status page."),
  registry_redis_port: variable(type.port, 'The loopback port of Redis.'),
  images_logins: variable(type.dict(), 'Credentials of other registries for `images.yaml`: `{HOST: {username, password}}`.'),
  images_crane_version: variable(type.text, 'The version of crane.'),
  images_crane_image: variable(type.image, 'The image of crane, for a host without the executable.'),
  images_scratch: variable(type.path, 'A directory with space for twice the largest image, not mounted `noexec`.'),
});

export const storageVariables = (type: VariableTypes): Variables => ({
  ceph_version: variable(type.text, 'The version of Ceph. Set it even with your own `ceph_image`.'),
  ceph_image: variable(type.image, 'The image of Ceph.'),
  ceph_devices: variable(
    type.list('devices such as /dev/sdb', printed('', /^\/dev\/[\p{L}\p{N}_/.:+@-]+$/u)),
    "The host's empty devices that become OSDs, preferably as `/dev/disk/by-id/…`.",
  ),
  ceph_files: variable(
    type.dict(
      'a dict of absolute paths, each with a size in G or T',
      keyed(/^\/(?!dev\/)[\p{L}\p{N}_/.-]+$/u, printed('', /^[1-9]\d*[GT]$/).schema),
    ),
    "The host's sparse files that become OSDs: `{/srv/osd: 20G}`.",
  ),
  ceph_osd_memory: variable(type.text, 'The memory target of each OSD: 1G or more.'),
  ceph_monitors: variable(type.list('hosts', type.text), 'The hosts with a monitor.', { default: 'the first three of `cephs`' }),
  ceph_managers: variable(type.list('hosts', type.text), 'The hosts with a manager and a metadata server.', {
    default: 'the first two of `cephs`',
  }),
  ceph_copies: variable(type.positive, 'The number of replicas, each on a different host.'),
  ceph_pools: variable(type.dict(), 'Extra pools, which are never deleted: `{photos: {application: rgw, copies: 2}}`.'),
  ceph_users: variable(type.dict(), 'Extra users with their capabilities, which are never deleted: `{gallery: {mon: allow r}}`.'),
  ceph_config: variable(type.dict(), 'Extra options for the `[global]` section of ceph.conf.'),
  ceph_timeout: variable(type.seconds, 'How long to wait for a daemon or for recovery.', { default: '`platform_timeout`' }),
  ceph_outage: variable(type.boolean, 'Stop daemons and hosts even if Ceph cannot tolerate it. Volume I/O blocks meanwhile.'),
  storage_monitors: variable(type.list('addresses', type.text), 'The monitors of an external Ceph cluster, instead of the group `cephs`.'),
  storage_keyring: variable(type.orEmpty(type.text), 'The output of `ceph auth get client.NAME` in that cluster. Keep it in a vault.'),
  storage_filesystem: variable(type.text, 'The file system in that cluster.'),
  storage_path: variable(type.path, "This cluster's directory in that file system."),
  storage_client_image: variable(type.image, 'The image of the CephFS client. Changing it remounts CephFS.', { default: '`ceph_image`' }),
  storage_provisioner_version: variable(type.text, 'The version of local-path-provisioner.'),
  storage_provisioner_image: variable(type.image, 'The image of local-path-provisioner.'),
  storage_is_default: variable(type.boolean, 'Make `cephfs` the default StorageClass.'),
  storage_rbd_images: variable(
    type.dict(
      `a dict with an image for each of ${RBD_IMAGES.join(', ')}, or empty`,
      z.partialRecord(z.enum(RBD_IMAGES), z.unknown()).refine(images => [0, RBD_IMAGES.length].includes(Object.keys(images).length)),
    ),
    'The images of ceph-csi, which enable the StorageClass `rbd`.',
  ),
  storage_rbd_pool: variable(type.text, 'The pool of the StorageClass `rbd`.'),
});
