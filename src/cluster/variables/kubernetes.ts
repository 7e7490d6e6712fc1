import * as z from 'zod';
import { variable, type Variables, type VariableTypes } from './types.ts';

const PATTERNS = ['docker', 'systemd', 'systemd-docker', 'static-pods', 'self-hosted'];
const flags = () => z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null(), z.array(z.unknown())]));

export const clusterVariables = (type: VariableTypes): Variables => ({
  kube_defaults: variable(
    { ...type.between(1, 2), expected: '1 or 2' },
    'The set of defaults. `kplay init` writes 2: upstream images and release files. With 1, images come from `registry`.',
    { isAlwaysStrict: true, default: '`1`' },
  ),
  kube_version: variable(type.matching('a version such as 1.37.3', /^\d+\.\d+\.\d+(?:[-+]\S+)?$/), 'The Kubernetes version.', {
    default: 'required',
  }),
  kube_cluster: variable(type.text, 'The name of the cluster. A cluster keeps the name it was bootstrapped with.', {
    default: 'the file name of the inventory',
  }),
  kube_pattern: variable(
    { ...type.choice(...PATTERNS, 'adopted'), expected: type.choice(...PATTERNS).expected },
    'The deployment mode: how the components run. `adopt.yaml` writes `adopted`.',
    { isAlwaysStrict: true },
  ),
  kube_layers: variable(
    type.list('loadbalancer, proxy, network and dns', type.choice('loadbalancer', 'proxy', 'network', 'dns')),
    'The layers that kplay installs. Leave one out to bring your own, such as `network` for another CNI plugin.',
  ),
  kube_flags: variable(
    type.dict('a dict of components, each with a dict of flags', z.record(z.string(), flags())),
    'Extra flags by component, `etcd` included: `{kube-apiserver: {audit-log-maxage: 30}}`. `null` removes a flag.',
  ),
  kube_control_plane_taint: variable(type.boolean, 'Taint the control plane nodes that are not also in the group `nodes`.'),
  kube_dir: variable(type.absolutePath, 'The directory on the hosts for kubeconfigs and configuration.'),
  kube_pki: variable(type.absolutePath, 'The directory on the hosts from which components read their certificates.'),
  kube_client_env: variable(type.dict(), 'Environment variables of the components that are API clients.'),
  kube_custom_variables: variable(type.list('variable names', type.text), 'Your own variables that must not be reported as misspelled.'),
  machine_roles: variable(type.list('role names', type.text), 'Your own roles, which `machine-roles.yaml` applies to the host.'),
  adopt_logins: variable(type.list('variable names', type.text), 'The connection variables that `adopt.yaml` copies to the inventory.', {
    default: 'the user, port, key, SSH arguments and become settings',
  }),
  adopt_web_image: variable(type.image, 'The `kube_web_image` that `adopt.yaml` tests the cluster with and writes to the inventory.'),
  adopt_web_args: variable(type.list('arguments', type.text), 'The arguments of that server.'),
  adopted_dir: variable(type.path, 'The directory on the controller with the manifests of an adopted cluster.', {
    default: 'written by `adopt.yaml`',
  }),
});

export const networkVariables = (type: VariableTypes): Variables => ({
  kube_vip: variable(type.orEmpty(type.host), "The API's virtual IP (VIP): an unused address in the network of the control plane nodes.", {
    default: 'the address of the first control plane node',
  }),
  kube_vip_port: variable(type.port, 'The port on which HAProxy serves the API.'),
  kube_api_port: variable(type.port, 'The port of each API server.'),
  kube_server: variable(type.url, 'The URL of the API in kubeconfigs. Set it to use your own load balancer.', {
    default: '`https://KUBE_VIP:KUBE_VIP_PORT`',
  }),
  kube_domain: variable(type.host, 'The DNS domain of the cluster.'),
  kube_pod_cidr: variable(type.cidr, 'The pod CIDR: the network of all pod IPs.'),
  kube_service_cidr: variable(
    type.cidr,
    'The Service CIDR: the network of all cluster IPs. Its first address is the Service `kubernetes`.',
  ),
  kube_dns_address: variable(type.host, 'The address of the DNS Service.', { default: 'the tenth address of `kube_service_cidr`' }),
  flannel_port: variable(type.port, "The UDP port of flannel's VXLAN."),
  coredns_replicas: variable(type.count, 'The number of CoreDNS pods.'),
  coredns_forward: variable(type.list('resolvers', type.text), "Upstream resolvers for external names, instead of the hosts' own."),
  loadbalancer_router_id: variable(type.between(1, 255), 'The VRRP router ID. Clusters in one network need different IDs.'),
  loadbalancer_unicast: variable(type.boolean, 'Send VRRP advertisements by unicast instead of multicast.'),
  loadbalancer_advert_seconds: variable(type.seconds, 'The interval of VRRP advertisements.'),
  loadbalancer_check: variable(type.text, "The command of keepalived's health check.", { default: "a request to HAProxy's health check" }),
  loadbalancer_check_seconds: variable(type.seconds, "The timeout of keepalived's health check."),
  loadbalancer_alive_port: variable(type.port, "The port of HAProxy's health check."),
  loadbalancer_admin_port: variable(type.port, "The port of HAProxy's admin endpoint, through which guards drain an API server."),
  loadbalancer_dir: variable(type.absolutePath, 'The directory on the hosts for the configuration of HAProxy and keepalived.'),
});

export const nodeVariables = (type: VariableTypes): Variables => ({
  node_name: variable(type.text, "The host's Node name.", { default: 'its name in the inventory' }),
  node_address: variable(
    type.host,
    'The address at which the other hosts reach this one. With `kube_defaults: 2`, an IPv4 address of the host.',
    {
      default: '`ansible_host`, else its name',
    },
  ),
  node_interface: variable(type.orEmpty(type.text), 'The network interface for the VIP and the pod network.', {
    default: 'the interface that has `node_address`',
  }),
  node_kubelet_config: variable(type.dict(), 'Fields merged over the KubeletConfiguration.'),
  node_proxy_config: variable(type.dict(), 'Fields merged over the KubeProxyConfiguration.'),
  node_resolv_conf: variable(type.orEmpty(type.absolutePath), 'The resolv.conf that the kubelet gives to pods.', {
    default: "the host's, without a local stub resolver",
  }),
  node_kubelet_url: variable(type.url, 'Where an adopted host without a kubelet package downloads the kubelet.', { default: 'dl.k8s.io' }),
  node_kubelet_checksum: variable(type.text, 'The checksum of that download, as `get_url` takes it.', { default: 'the published SHA-256' }),
  loadbalancer_hosts: variable(type.list('hosts', type.text), 'The hosts that can have the VIP, highest priority first.', {
    default: 'the hosts in `masters`',
  }),
  kube_local_server: variable(type.text, 'The API URL that the controller manager and the scheduler use.', {
    default: 'the API server on the same host',
  }),
  etcdctl: variable(type.text, 'The command line that runs etcdctl on a member.', { default: 'depends on the deployment mode' }),
  etcd_credentials: variable(type.text, 'The TLS options of `etcdctl`.', { default: 'the health check client certificate' }),
  etcd_tool: variable(type.text, 'The command line of the program that inspects and restores snapshots.', {
    default: 'etcdutl, or etcdctl before etcd 3.6',
  }),
  masters_etcd_servers: variable(type.text, "The API servers' etcd endpoints, separated by commas.", { default: 'the hosts in `etcds`' }),
  masters_stop_seconds: variable(type.count, 'Seconds that a stopping API server has to finish its requests.'),
});

export const etcdVariables = (type: VariableTypes): Variables => ({
  etcd_version: variable(type.matching('a version such as 3.7.4', /^\S+$/), 'The etcd version.', { default: 'required' }),
  etcd_tls: variable(type.boolean, 'Use TLS between members and for clients. Set it in the inventory, where guards read it.'),
  etcd_data_dir: variable(type.absolutePath, 'The data directory of each member.'),
  etcd_variant: variable(
    type.choice('docker', 'systemd', 'binary', 'adopted', 'foreign'),
    'How a member runs: in Docker, in Docker under a unit, as a binary under a unit, or as an adopted pod or unit.',
    { default: 'follows `kube_pattern`' },
  ),
  etcd_interface: variable(type.orEmpty(type.text), 'The network interface whose address the member advertises, if not `node_address`.'),
  etcd_address: variable(type.host, 'The address that the member advertises.', {
    default: 'that of `etcd_interface`, else `node_address`',
  }),
  etcd_cluster_token: variable(type.text, 'The initial cluster token.'),
  etcd_pki: variable(type.absolutePath, "The directory on the hosts with etcd's certificates."),
  etcd_client_port: variable(type.port, 'The port on which guards probe a member whose flags they cannot read.', { default: '`2379`' }),
  etcd_programs: variable(type.text, "The prefix of `etcdctl`'s command line, such as its directory for an adopted unit.", {
    default: 'follows `etcd_variant`',
  }),
  etcd_pulls_at_once: variable(type.count, 'How many members pull the image at a time; 0 is all.'),
  etcd_health_tries: variable(type.positive, 'How many health checks, a second apart, a member gets to become healthy.'),
  etcd_max_clock_skew: variable(type.seconds, 'The maximum clock skew between a member and the controller at bootstrap.'),
  etcd_anew: variable(type.boolean, 'Confirm bootstrapping an empty cluster after all members have lost their data.'),
  etcd_backup_dir: variable(type.absolutePath, 'The directory on the members for snapshots.'),
  etcd_backup_to: variable(type.path, 'The directory on the controller for snapshots.', { default: '`backups` beside the inventory' }),
  etcd_snapshot_name: variable(type.text, 'The file name of a snapshot.', { default: '`etcd-TIME-HOST.db`' }),
  etcd_record: variable(type.path, 'The file on the controller with the cluster ID, which `teardown.yaml` checks.', {
    default: '`etcd.cluster_id` in `pki_dir`',
  }),
  etcd_defrag_percent: variable(type.between(0, 100), '`etcd-defrag.yaml` skips a member whose database has less free space than this.'),
  etcd_defrag_min_mb: variable(type.count, '`etcd-defrag.yaml` also skips a member that would gain fewer MiB than this.'),
  etcd_shown: variable(type.count, 'How many snapshots of each member `etcd-restore.yaml` lists.'),
});

export const pkiVariables = (type: VariableTypes): Variables => ({
  pki_dir: variable(type.path, 'The directory on the controller with the CAs and their keys. Back it up and keep it out of git.', {
    default: '`pki/CLUSTER` beside the inventory',
  }),
  pki_config_dir: variable(type.absolutePath, 'The directory on the hosts to which kubeconfigs are written.'),
  pki_hosts_dir: variable(type.absolutePath, 'The directory on the hosts to which certificates are written.'),
  pki_ca_days: variable(type.positive, 'The validity of a CA, in days.'),
  pki_ca_renew_days: variable(type.count, 'A CA is rotated when it expires in fewer than this many days.'),
  pki_days: variable(type.positive, 'The validity of a certificate, in days.'),
  pki_renew_days: variable(type.count, 'A certificate is renewed when it expires in fewer than this many days.'),
  pki_all: variable(type.boolean, 'Renew every certificate that was not issued today.'),
  pki_key_type: variable(type.choice('ECDSA-P256', 'RSA-2048'), 'The type of new keys.'),
  pki_foreign: variable(type.choice('refuse', 'replace'), 'What to do when a host has certificates of another CA.'),
  pki_apiserver_names: variable(type.list('names and addresses', type.text), "Extra SANs of the API server's certificate."),
});
