- name: make sure that the job is known
  assert:
    that:
      - converge_schedule in ['cron', 'timer', 'none']
      - converge_schedule == 'none' or converge_dir != ''
    fail_msg: converge_schedule must be cron, timer or none, and converge_dir the folder that the job runs in

- name: look for kplay
  stat:
    path: "{{ converge_command }}"
  register: converge_program

- name: make sure that kplay is there
  assert:
    that: converge_schedule == 'none' or (converge_program.stat.exists and converge_program.stat.executable)
    fail_msg: "{{ converge_command }} is not there: install kplay, or say where it is with converge_command"

- name: make a folder for the logs
  file:
    path: "{{ converge_log_dir }}"
    state: directory
    owner: "{{ converge_user }}"
    mode: '0700'
  when: converge_schedule != 'none'

- name: write what is to be run
  template:
    src: kplay-converge.j2
    dest: "{{ converge_script }}"
    mode: '0755'
  when: converge_schedule != 'none'

- name: start it from cron, or no longer
  cron:
    cron_file: kplay-converge
    name: kplay converge
    state: "{{ 'present' if converge_schedule == 'cron' else 'absent' }}"
    user: "{{ converge_user }}"
    job: "{{ converge_script }} --jitter {{ converge_jitter }}"
    minute: "{{ converge_times[0] }}"
    hour: "{{ converge_times[1] }}"
    day: "{{ converge_times[2] }}"
    month: "{{ converge_times[3] }}"
    weekday: "{{ converge_times[4] }}"
  vars:
    converge_times: "{{ converge_cron.split() }}"

- name: start it by a timer
  include_tasks: timer.yml
  when: converge_schedule == 'timer'

- name: start it by a timer no longer
  include_tasks: remove-timer.yml
  when: converge_schedule != 'timer'

- name: take away what was run
  file:
    path: "{{ converge_script }}"
    state: absent
  when: converge_schedule == 'none'
