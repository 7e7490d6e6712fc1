/**
 * Arguments that Ansible's module accepts and kplay's module of the same name does not. kplay runs such a task with Ansible's module, so
 * editors must accept them. `name=value` is an additional choice. A test compares this table with Ansible's documentation.
 */
const DOCKER = `api_version ca_cert ca_path cacert_path cert_path client_cert client_key debug docker_api_version docker_host docker_url
  key_path timeout tls tls_ca_cert tls_client_cert tls_client_key tls_hostname tls_verify use_ssh_client validate_certs`;
const KUBERNETES = `api_key ca_cert cert_file client_cert client_key host impersonate_groups impersonate_user key_file no_proxy password
  persist_config proxy proxy_headers ssl_ca_cert username validate_certs verify_ssl`;

const BY_MODULE: Readonly<Record<string, string>> = {
  apt: 'auto_install_module_deps state=build-dep',
  blockinfile: 'encoding',
  deb822_repository: 'exclude include install_python_debian',
  docker_container: `${DOCKER} blkio_weight cgroupns_mode cleanup command_handling container_default_behavior cpu_period
    cpu_quota cpuset_mems default_host_ip detach
    device_cgroup_rules device_read_bps device_read_iops device_requests device_write_bps device_write_iops env_file
    force_kill forcekill healthcheck healthy_wait_timeout image_comparison image_label_mismatch image_name_mismatch keep_volumes
    kernel_memory kill_signal links mac_address memory_swappiness mounts networks_cli_compatible oom_killer output_logs paused platform
    publish_all_ports pull_check_mode_behavior removal_wait_timeout storage_opts volume_driver state=healthy`,
  docker_image: `${DOCKER} archive_path build force_tag pull push repository source=build`,
  docker_network: `${DOCKER} enable_ipv4`,
  docker_volume: DOCKER,
  find: 'checksum checksum_algo checksum_algorithm',
  hostname: 'use=darwin use=freebsd use=generic use=macos use=macosx use=openbsd use=solaris',
  iptables: 'ip_version=both',
  k8s: `${KUBERNETES} all append_hash continue_on_error delete_all force generate_name hidden_fields label_selectors merge_type validate
    state=patched`,
  k8s_drain: KUBERNETES,
  k8s_info: `${KUBERNETES} hidden_fields`,
  k8s_taint: KUBERNETES,
  lineinfile: 'encoding',
  slurp: 'armor',
  stat: 'get_selinux_context',
  uri: 'body_format=form-multipart',
};

const wordsOf = (module: string): readonly string[] => BY_MODULE[module]?.split(/\s+/) ?? [];
export const ansibleOnlyArguments = (module: string): readonly string[] => wordsOf(module).filter(word => !word.includes('='));
export const ansibleOnlyChoices = (module: string, argument: string): readonly string[] =>
  wordsOf(module).flatMap(word => (word.startsWith(`${argument}=`) ? [word.slice(argument.length + 1)] : []));
