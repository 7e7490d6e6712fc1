# Arguments of the modules that run on the controller, in their less common forms.
- name: Arguments
  hosts: one
  gather_facts: false
  ignore_errors: true
  vars:
    conditions: ['1 == 1', '1 == 2']
    new_host: { name: from-dict, groups: dicts, color: red }
  tasks:
    - { name: a list of conditions in a variable, assert: { that: '{{ conditions }}' } }
    - { name: true conditions in a variable, assert: { that: '{{ conditions[:1] }}' } }
    - { name: no conditions, assert: { that: [] } }
    - { name: a number as a condition, assert: { that: [1, 0] } }
    - { name: quiet is any value, assert: { that: 'true', quiet: maybe, success_msg: [a, b] } }
    - { name: a null message, assert: { that: 'false', fail_msg: null } }
    - { name: msg is fail_msg, assert: { that: 'false', msg: [why] } }
    - { name: debug of null, debug: { msg: null } }
    - { name: an empty var, debug: { var: '' } }
    - { name: verbosity, debug: { msg: hidden, verbosity: '1' } }
    - { name: fail with a dict, fail: { msg: { a: 1 } } }
    - { name: null stats options, set_stats: { data: { a: 1 }, aggregate: null, per_host: null } }
    - { name: stats options as words, set_stats: { data: { a: 1 }, aggregate: 'no', per_host: 'yes' } }
    - { name: a cacheable fact, set_fact: { kept: 1, cacheable: 'yes' } }
    - { name: a parent with a comma, group_by: { key: a b, parents: 'c,d' } }
    - { name: several parents, group_by: { key: e, parents: [f g, h] } }
    - { name: a host from a dict, add_host: '{{ new_host }}' }
    - { name: a host without groups, add_host: { hostname: 'plain:2222', groups: '' } }
    - { name: groups in a string, add_host: { name: listed, groupname: 'x, y' } }
    - { name: a pause with a prompt, pause: { prompt: '', echo: false }, no_log: true, register: asked }
    - { debug: { msg: '{{ [asked.user_input, asked.echo, asked.rc, asked.stderr, asked.keys() | sort] }}' } }
    - { name: minutes and seconds, pause: { minutes: 1, seconds: 1 } }
    - { name: a missing file under a name, include_vars: { file: nowhere.yml, name: found }, register: missing }
    - { debug: { msg: '{{ missing.ansible_facts }} {{ found is defined }}' } }
    - { name: files to ignore in a string, include_vars: { dir: vars, depth: 1, ignore_files: one.yml two.yml, name: found }, register: read }
    - { debug: { msg: "{{ read.ansible_included_var_files | map('basename') | list }}" } }
    - { name: a filter and extensions, include_vars: { dir: vars, files_matching: ^t, extensions: [yml], ignore_unknown_extensions: true }, register: read }
    - { debug: { msg: "{{ read.ansible_included_var_files | map('basename') | list }}" } }
    - { name: timeout ends a pause, pause: { seconds: 60 }, timeout: 1, register: paused }
    - { debug: { msg: '{{ paused.timedout.period }} {{ paused.msg }}' } }
