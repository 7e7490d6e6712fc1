/** Series, a value a minute in promtool's notation, and all alerts that fire after 40 minutes of them. */
type Case = readonly [alerts: string, series: Readonly<Record<string, string>>];

const WELL = { kube_node_info: '1x40', 'kplay_check_ok{check="api-address",host="z"}': '1x40' };
const fails = (check: string, host = 'a', values = '0x40'): Case[1] => ({ [`kplay_check_ok{check="${check}",host="${host}"}`]: values });
const disk = (free: string, inodes = '100x40'): Case[1] => ({
  node_filesystem_size_bytes: '1000x40',
  node_filesystem_free_bytes: free,
  node_filesystem_avail_bytes: free,
  node_filesystem_files: '100x40',
  node_filesystem_files_free: inodes,
  node_filesystem_readonly: '0x40',
});
const copies = (kind: 'deployment' | 'statefulset', wanted: string, ready: string): Case[1] => ({
  [`kube_${kind === 'deployment' ? 'deployment_spec' : kind}_replicas{namespace="n",${kind}="x"}`]: wanted,
  [`kube_${kind}_status_replicas_ready{namespace="n",${kind}="x"}`]: ready,
});
const nightly = (host: string, at: number, code: number): Case[1] => ({
  [`kplay_converge_timestamp_seconds{host="${host}"}`]: `${at}x40`,
  [`kplay_converge_exit_code{host="${host}"}`]: `${code}x40`,
});
const NOT_READY = { 'kube_node_status_condition{condition="Ready",status="true",node="a"}': '0x40' };

/** What a lab cannot be made to show in minutes, or not with one master. */
const CASES: readonly Case[] = [
  ['', { ...disk('500x40'), ...copies('deployment', '0x40', '0x40') }],
  ['EtcdDown ApiServerDown', { ...fails('etcd'), ...fails('kube-apiserver', 'b'), 'etcd_server_has_leader{host="b"}': '1x40' }],
  ['EtcdDown EtcdNoLeader', { ...fails('etcd'), ...fails('kube-apiserver', 'b'), 'etcd_server_has_leader{host="b"}': '0x40' }],
  ['ApiServerDown', { ...fails('kube-apiserver'), ...fails('kube-scheduler'), ...fails('kube-controller-manager') }],
  ['ApiServerDown SchedulerDown', { ...fails('kube-apiserver'), ...fails('kube-scheduler', 'b') }],
  ['KubeletDown DockerDown', { ...fails('kubelet'), ...fails('docker', 'a', '1x20 0x20') }],
  ['KubeletDown HostDown', { ...fails('kubelet', 'a', '0x20 stale'), 'up{job="node",host="a"}': '1x20 0x20' }],
  ['ApiAddressDown PodNetworkDown CheckFailed', { ...fails('api-address'), ...fails('pod-network'), ...fails('MailQueue') }],
  ['ComponentFlapping', fails('kubelet', 'a', `${'1 0 '.repeat(20)}1`)],
  ['NodeNotReady', NOT_READY],
  ['KubeletDown', { ...NOT_READY, ...fails('kubelet'), 'up{job="kubelet",host="a"}': '0x40' }],
  ['ContainerdDown', { ...NOT_READY, ...fails('containerd'), 'kube_daemonset_status_number_unavailable{daemonset="x"}': '1x40' }],
  ['HostDown', { ...NOT_READY, 'up{job="node",host="a"}': '0x40', 'up{job="kubelet",host="a"}': '0x40' }],
  ['NodePressure', { 'kube_node_status_condition{condition="DiskPressure",status="true"}': '1x40' }],
  ['ApiServerErrors', { 'apiserver_request_total{job="apiserver",code="500"}': '0+9x40' }],
  ['EtcdNearlyFull', { etcd_mvcc_db_total_size_in_bytes: '81x40', etcd_server_quota_backend_bytes: '100x40' }],
  ['EtcdElections', { etcd_server_leader_changes_seen_total: '0+1x40' }],
  ['EtcdSlowDisk', Object.fromEntries(['1', '+Inf'].map(le => [`etcd_disk_wal_fsync_duration_seconds_bucket{le="${le}"}`, '0+9x40']))],
  ['DiskFull', disk('5x40')],
  ['DiskFull', disk('500x40', '0x40')],
  ['DiskFilling', disk('300-1x40')],
  ['DiskReadOnly', { node_filesystem_readonly: '0x20 1x20' }],
  ['MemoryLow', { node_memory_MemAvailable_bytes: '4x40', node_memory_MemTotal_bytes: '100x40' }],
  ['NetworkErrors', { node_network_receive_errs_total: '0+99x40', node_network_transmit_errs_total: '0x40' }],
  ['ConntrackFull', { node_nf_conntrack_entries: '95x40', node_nf_conntrack_entries_limit: '100x40' }],
  ['ClockSkew', { node_time_seconds: '9+60x40', kplay_check_timestamp_seconds: '9+60x40' }],
  ['ChecksStopped', { node_time_seconds: '0+60x40' }],
  ['BackupMissing ConvergeMissing', { kplay_metrics_since_timestamp_seconds: '-99000x40' }],
  ['', { ...nightly('a', -99_000, 2), ...nightly('b', 0, 3) }],
  ['ConvergeFailed', { ...nightly('a', -99_000, 0), ...nightly('b', 0, 6) }],
  ['ApplicationDown', copies('statefulset', '1x40', '0x40')],
  ['ApplicationDown StateMetricsDown', { ...copies('deployment', '1x20 stale', '0x20 stale'), kube_node_info: '1x20 stale' }],
  ['ApplicationDegraded', copies('deployment', '2x40', '1x40')],
  ['PodRestarting JobFailed', { kube_pod_container_status_restarts_total: '0+1x40', 'kube_job_failed{condition="true"}': '1x40' }],
  ['VolumeFull', { kubelet_volume_stats_used_bytes: '100x40', kubelet_volume_stats_capacity_bytes: '100x40' }],
  ['TargetDown', { 'up{job="pods"}': '0x40' }],
  ['RulesFailing', { 'prometheus_rule_evaluation_failures_total{job="prometheus"}': '0+1x40' }],
  ['AlertsNotDelivered', { 'alertmanager_notifications_failed_total{job="alertmanager"}': '0+1x40' }],
];

/** What `promtool test rules` reads. */
export const alertCases = (rules: string): string =>
  JSON.stringify({
    rule_files: [rules],
    tests: CASES.map(([alerts, given]) => ({
      interval: '1m',
      input_series: Object.entries({ ...WELL, ...given }).map(([series, values]) => ({ series, values })),
      promql_expr_test: [
        {
          expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
          eval_time: '40m',
          exp_samples: (alerts.match(/\w+/g) ?? []).map(name => ({ labels: `{alertname="${name}"}`, value: 1 })),
        },
      ],
    })),
  });
