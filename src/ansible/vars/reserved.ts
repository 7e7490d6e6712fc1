/** What Ansible reads in plays, roles, blocks and tasks, and what Jinja2 and it define in every template (ansible.vars.reserved). */
const RESERVED: ReadonlySet<string> = new Set(
  `action always any_errors_fatal args async async_val become become_exe become_flags become_method become_user block changed_when
  check_mode collections connection cycler debugger delay delegate_facts delegate_to dict diff environment fact_path failed_when
  force_handlers gather_facts gather_timeout handlers hosts ignore_errors ignore_unreachable joiner lipsum local_action lookup loop
  loop_control loop_with max_fail_percentage module_defaults name namespace no_log notify now order poll port post_tasks pre_tasks q query
  range register remote_user rescue retries roles run_once serial strategy tags tasks throttle timeout undef until vars_files vars_prompt
  when with_`.split(/\s+/),
);

/** Variables that hide something, as warnings tell of them. */
export const reservedNames = (names: Iterable<string>): readonly string[] => [...names].filter(name => RESERVED.has(name));
