- name: Validate the converge schedule and directory
  assert:
    that:
      - converge_schedule in ['cron', 'timer', 'none']
      - converge_schedule == 'none' or converge_dir != ''
    fail_msg: Set converge_schedule to cron, timer or none, and converge_dir to the directory in which the job runs

- name: Locate the kplay executable
  stat:
    path: "{{ converge_command }}"
  register: converge_program

- name: Check that kplay is installed
  assert:
    that: converge_schedule == 'none' or (converge_program.stat.exists and converge_program.stat.executable)
    fail_msg: "{{ converge_command }} does not exist or is not executable. Install kplay, or set converge_command to its path"

- name: Create the converge log directory
  file:
    path: "{{ converge_log_dir }}"
    state: directory
    owner: "{{ converge_user }}"
    mode: '0700'
  when: converge_schedule != 'none'

- name: Write the converge script
  template:
    src: kplay-converge.j2
    dest: "{{ converge_script }}"
    mode: '0755'
  when: converge_schedule != 'none'

- name: Add or remove the converge cron job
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

- name: Install the converge timer
  include_tasks: timer.yml
  when: converge_schedule == 'timer'

- name: Remove the converge timer
  include_tasks: remove-timer.yml
  when: converge_schedule != 'timer'

- name: Remove the converge script
  file:
    path: "{{ converge_script }}"
    state: absent
  when: converge_schedule == 'none'
