# Which nodes: those that somebody named, and never all of them by omission.
- name: refuse to take every node for granted
  assert:
    that: node is defined or ansible_limit is defined
    fail_msg: "which nodes? Name them: -e node=…, or --limit …"
  run_once: true
  any_errors_fatal: true
