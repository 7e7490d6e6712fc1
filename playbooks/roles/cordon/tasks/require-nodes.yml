# An omitted argument must not select every node.
- name: Check that the nodes are specified
  assert:
    that: node is defined or ansible_limit is defined
    fail_msg: Specify the nodes with -e node=HOST or --limit HOSTS.
  run_once: true
  any_errors_fatal: true
