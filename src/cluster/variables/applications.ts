import * as z from 'zod';
import { isSet, keyed, printed, textOf } from './loose.ts';
import { argument, variable, type Variables, type VariableType, type VariableTypes } from './types.ts';

const isPort = (value: unknown): boolean => /^[1-9]\d{0,4}$/.test(textOf(value)) && Number(value) <= 65_535;

export const deliveryVariables = (type: VariableTypes): Variables => ({
  apps: variable(
    // A list of names declares applications that have only the default settings.
    type.dict('a dict of applications, each with its settings', z.union([type.dict().schema, z.array(z.string())])),
    'The applications that `build.yaml` and `deploy.yaml` handle.',
  ),
  apps_here: variable(type.dict(), 'Overrides of `apps` for this environment.'),
  app_stacks: variable(type.dict(), 'Base images and build commands by name: `{node: {image, build, test, command}}`.'),
  app_namespace: variable(
    printed('a namespace name of lowercase letters, digits and -', /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/),
    'The namespace of the applications.',
    { default: 'the file name of the inventory' },
  ),
  app_registry: variable(type.text, "The registry of the applications' images.", { default: "the platform's registry, else `registry`" }),
  build_user: variable(type.orEmpty(type.text), 'The user who pushes images.', { default: 'the first of `registry_users`' }),
  build_password: variable(type.orEmpty(type.text), 'The password of that user.', { default: 'from `registry_users`' }),
  build_carrier_image: variable(type.image, 'The base image that ships the source of an application with `source: mounted`.'),
  build_timeout: variable(type.seconds, 'The timeout of the build, and again of the tests.'),
  deploy_by: variable(type.text, 'The name in the deployment record.', { default: 'the user who runs kplay' }),
  deploy_timeout: variable(type.seconds, 'How long the replicas of a version may take to become ready.'),
  deploy_kustomize: variable(type.list('arguments', type.text), 'The Kustomize command on the controller.'),
  deploy_helm: variable(type.list('arguments', type.text), 'The Helm command on the controller.'),
  delivery_dir: variable(
    type.matching('an absolute path of letters, digits and ._-', /^(?:\/[-.\p{L}\p{N}_]+)+$/u),
    'The directory on the controller with a Git repository for each application.',
  ),
  delivery_branches: variable(
    type.dict('a dict of branches, each with a list of inventories', z.record(z.string(), z.array(z.unknown()).min(1))),
    'The inventories to which a push is deployed, in order.',
    { default: '`main` to this inventory' },
  ),
  delivery_keys: variable(
    type.dict(
      'a dict of names, each with one SSH public key',
      keyed(/^[-.@\p{L}\p{N}_]+$/u, z.string().regex(/^(?:ssh|ecdsa|sk)-\S+ \S[^\n]*\n?$/)),
    ),
    'The keys that may push and fetch.',
  ),
  delivery_authorized_keys: variable(type.path, 'The file to which those keys are added.', { default: '`~/.ssh/authorized_keys`' }),
  delivery_command: variable(type.list('arguments', type.text), 'The command with which the hook runs a playbook.'),
  delivery_project: variable(type.path, 'The working directory of the hook.', { default: 'that of the inventory' }),
});

export const trafficVariables = (type: VariableTypes): Variables => ({
  traffic_ports: variable(
    type.dict(
      'a dict of ports, each with a node port, all from 1 to 65535',
      z.record(z.string().refine(isPort), z.unknown().refine(isPort)),
    ),
    'The ports that the load balancers forward: `{80: 30080}`.',
    { default: 'required' },
  ),
  traffic_clusters: variable(
    type.dict(
      'a dict of clusters (names of letters, digits, _ and -), each with hosts and a weight',
      keyed(/^[\w-]+$/, z.looseObject({ hosts: z.unknown().refine(isSet) })),
    ),
    'The clusters that get the traffic: `{blue: {hosts: [10.0.0.14], weight: 100}}`.',
    { default: 'required' },
  ),
  traffic_address: variable(type.orEmpty(type.host), "The load balancers' VIP: an unused address in their network."),
  traffic_router_id: variable(type.between(1, 255), 'The VRRP router ID, unique in the network.'),
  traffic_status_port: variable(type.port, "The loopback port of HAProxy's status page."),
  traffic_soak: variable(type.count, 'Seconds for which clusters that get more traffic are monitored.'),
  traffic_errors_percent: variable({ ...type.seconds, expected: 'a percentage' }, 'How many of their connections may fail meanwhile.'),
  traffic_pattern: variable(type.choice('docker', 'systemd-docker', 'systemd'), 'The deployment mode of HAProxy and keepalived.', {
    default: '`kube_pattern` if it is one of these, else `systemd`',
  }),
  traffic_proxied: variable(type.list('port numbers', type.port), "Ports whose backends get the client's address by the PROXY protocol."),
  traffic_only_at: variable(type.orEmpty(type.host), 'The only address to listen on.', { default: 'all addresses of the host' }),
  traffic_name: variable(type.text, 'The suffix of the HAProxy and keepalived names, for a host with several load balancers.'),
  traffic_hosts: variable(type.list('hosts', type.text), 'The hosts that share the VIP.', { default: 'the group `balancers`' }),
  traffic_dir: variable(type.absolutePath, 'The directory on the load balancers for their configuration.'),
  traffic_unpacked: variable(type.absolutePath, 'The directory on the load balancers for unpacked images.'),
});

export const testClusterVariables = (type: VariableTypes): Variables => ({
  testcluster_kubeconfig: variable(type.orEmpty(type.path), "The kubeconfig of the hosting cluster. Empty: the inventory's cluster.", {
    default: '`$KUBECONFIG`',
  }),
  kubeconfig_to: variable(type.path, "Where the test cluster's kubeconfig is written.", { default: '`~/.kube/CLUSTER.conf`' }),
  testcluster_address: variable(type.text, 'The address at which the controller reaches NodePorts.', { default: "the Node's" }),
  testcluster_etcd_version: variable(type.text, 'The version of etcd.', { default: '`etcd_version`' }),
  testcluster_etcd_image: variable(type.image, 'The image of etcd.', { default: 'follows `kube_defaults`' }),
  testcluster_kwok_image: variable(type.image, 'The image of kwok, which simulates the nodes.'),
  testcluster_kwok_command: variable(type.list('arguments', type.text), 'The command of kwok.'),
  testcluster_node: variable(type.dict(), 'The capacity of each simulated node.'),
  testcluster_timeout: variable(type.count, 'Seconds that the test cluster may take to become ready, including image pulls.'),
});

export const convergeVariables = (type: VariableTypes): Variables => ({
  converge_schedule: variable(type.choice('cron', 'timer', 'none'), 'What starts `kplay converge`. `none` removes the job.'),
  converge_cron: variable(type.text, 'The schedule for cron, as in crontab(5).'),
  converge_calendar: variable(type.text, 'The schedule for the timer, as in systemd.time(7).'),
  converge_jitter: variable(type.text, 'The maximum random delay of each start.'),
  converge_dir: variable(type.orEmpty(type.path), 'The working directory of the job.', { default: 'required' }),
  converge_playbook: variable({ ...oneOrMore(type), expected: 'a playbook, or a list of playbooks' }, 'What the job runs.', {
    default: '`site.yaml`, and `platform.yaml` with `platform_parts` or `platform_charts`',
  }),
  converge_inventory: variable(type.orEmpty(type.path), 'The `--inventory` of the job.', { default: 'that of `kplay.config.yaml`' }),
  converge_limit: variable(type.orEmpty(type.text), 'The `--limit` of the job.'),
  converge_max_changed_hosts: variable(type.text, 'The `--max-changed-hosts` of the job.'),
  converge_become_password_file: variable(type.orEmpty(type.path), 'The `--become-password-file` of the job.'),
  converge_afterwards: variable(type.orEmpty(type.path), 'The `--afterwards` playbook of the job.', {
    default: '`converged.yaml` with metrics',
  }),
  converge_options: variable(type.list('arguments', type.text), 'Extra options of `kplay converge`.'),
  converge_log_dir: variable(type.path, "The directory of the job's logs."),
  converge_keep: variable(type.text, 'How long those logs are kept.'),
  converge_user: variable(type.text, 'The user who runs the job.'),
  converge_command: variable(type.path, 'The absolute path of kplay.'),
  converge_script: variable(type.path, 'The wrapper script that cron or systemd starts.'),
});

const oneOrMore = ({ text }: VariableTypes): VariableType => ({ ...text, schema: text.schema.or(text.schema.array()) });

export const platformArguments = (type: VariableTypes): Variables => ({
  remove: argument('platform', type.text, 'The components to remove with their data, separated by commas.', 'none'),
  erase: argument('platform', type.text, 'The name of the cluster, to confirm erasing the data in Ceph.', 'none'),
  with_data: argument('platform deploy', type.boolean, 'Confirm deleting volumes or Git repositories.', '`false`'),
  powered_off: argument('fence replace', type.text, 'The lost host, to confirm that it is off if Ceph cannot fence it.', 'none'),
  app: argument(
    'build deploy',
    printed('a name of lowercase letters, digits and -, starting with a letter', /^[a-z](?:[-a-z0-9]*[a-z0-9])?$/),
    'The application, one of `apps`.',
  ),
  version: argument(
    'build deploy',
    printed('an image tag of letters, digits and ._-', /^\w[-.\w]{0,127}$/),
    'The version. For a deployment, `previous` rolls back.',
    'for a build, the commit',
  ),
  source: argument('build', type.absolutePath, 'The Git repository on the controller.'),
  revision: argument('build', type.text, 'The commit to build.', '`HEAD`'),
  weight: argument(
    'deploy',
    printed('an integer from 0 to 100', /^(?:100|[1-9]?\d)$/),
    'The percentage of requests for a canary.',
    '`100`',
  ),
  state: argument(
    'deploy traffic test-cluster',
    type.choice('present', 'absent'),
    '`absent` removes what the runbook created.',
    '`present`',
  ),
  weights: argument(
    'traffic',
    printed('a list of integer weights such as blue:80,green:20', /^[^:,]+:\d+(?:,[^:,]+:\d+)*$/),
    'The weights for this run.',
    'those of `traffic_clusters`',
  ),
  from: argument('images', type.text, 'The source: a registry, or the absolute path of a bundle.', "the platform's registry"),
  to: argument('images', type.text, 'The destination, in the same form.', "the platform's registry"),
  images: argument('images', { ...oneOrMore(type), expected: 'image names' }, 'The images to copy, separated by commas.', 'all'),
  via: argument('images', type.text, 'The host that copies.', 'the first of `registries`, else `localhost`'),
  nodes: argument('test-cluster', printed(type.count.expected, /^\d+$/), 'The number of simulated nodes.', 'unchanged'),
  converge_on: argument('converge', type.text, 'The host that runs the job.', '`localhost`'),
});
