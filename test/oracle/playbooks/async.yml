# async, poll and async_status: what ends in time and what does not, and what goes on by itself.
# differs: ^too slow
- name: Async
  hosts: one
  gather_facts: false
  tasks:
    - name: waited for
      command: sh -c 'echo out; echo err >&2'
      async: 30
      poll: 1
      register: waited
    - debug: { msg: '{{ waited.finished }} {{ waited.started }} {{ waited.ansible_job_id is defined }} {{ waited.stdout }}' }
    - name: too slow
      command: sleep 9
      async: 2
      poll: 1
      ignore_errors: true
    - name: begun
      shell: 'echo from a job in $PWD; echo "$E" > made; umask; exit 3'
      args: { chdir: '{{ scratch }}' }
      environment: { E: environment }
      async: 30
      poll: 0
      register: begun
    - debug: { msg: '{{ begun.started }} {{ begun.finished }} {{ begun is changed }}' }
    - name: a file
      file: { path: '{{ scratch }}/touched', state: touch, mode: '0640' }
      async: 30
      poll: 0
      register: touched
    - name: nothing to do
      file: { path: '{{ scratch }}', state: directory }
      async: 30
      poll: 0
      register: idle
    - name: in a loop
      shell: 'echo {{ item }}'
      loop: [x, y]
      async: 30
      poll: 0
      register: looped
    - name: not begun
      command: touch {{ scratch }}/never
      async: 30
      poll: 0
      when: false
      register: skipped
    - debug: { var: skipped }
    - name: a module of others
      waits_for_file: { path: '{{ scratch }}/touched-later' }
      async: 60
      poll: 0
      register: foreign
    - name: an action plugin of others
      leaves_it: { path: '{{ scratch }}/touched-later' }
      async: 60
      poll: 0
      register: plugins
    - debug: { msg: '{{ plugins.started }} {{ plugins.finished }}' }
    - name: what they wait for
      file: { path: '{{ scratch }}/touched-later', state: touch }
    - name: time to end
      shell: while [ ! -e made ] || [ ! -e touched ]; do sleep 1; done; sleep 5
      args: { chdir: '{{ scratch }}' }
    - name: how the first went
      async_status: { jid: '{{ begun.ansible_job_id }}' }
      register: went
      ignore_errors: true
    - debug: { msg: '{{ went.rc }} {{ went.stdout_lines }} {{ went.finished }} {{ went is failed }}' }
    - name: how the file is
      async_status: { jid: '{{ touched.ansible_job_id }}' }
    - name: how what had nothing to do is
      async_status: { jid: '{{ idle.ansible_job_id }}' }
    - name: how those of others are
      async_status: { jid: "{{ lookup('vars', item).ansible_job_id }}" }
      loop: [foreign, plugins]
      register: others
    - debug: { msg: "{{ others.results | map(attribute='said') }}" }
    - name: how the loop's are
      async_status: { jid: '{{ item.ansible_job_id }}' }
      loop: '{{ looped.results }}'
      loop_control: { label: '{{ item.item }}' }
      register: all
      until: all.finished == 1
      retries: 5
      delay: 1
    - name: forget it
      async_status: { jid: '{{ begun.ansible_job_id }}', mode: cleanup }
    - name: it is forgotten
      async_status: { jid: '{{ begun.ansible_job_id }}' }
      ignore_errors: true
    - name: never was
      async_status: { jid: '1.2' }
      ignore_errors: true
    - name: no module
      debug: { msg: never said }
      async: 5
      poll: 0
      ignore_errors: true
    - name: no time limit
      command: echo at once
      async: 0
      poll: 0
    - name: Results files
      vars: { ansible_async_dir: '{{ scratch }}/../jobs' }
      block:
        - name: with quotes and control characters
          shell: printf 'a "b" \\ \303\251\n\n\tc\033\n\n'; echo err >&2; exit 3
          async: 30
          poll: 0
          register: printing
        - name: out of time
          command: sleep 30
          async: 1
          poll: 0
          register: late
        - name: of a third-party module
          waits_for_file: { path: '{{ scratch }}/touched-later' }
          async: 30
          poll: 0
          register: python
        - name: with nothing to do
          file: { path: '{{ scratch }}', state: directory }
          async: 30
          poll: 0
          register: idle
        - name: the host writes them
          shell: while grep -q '"started"' {{ item.results_file }}; do sleep 0.2; done
          loop: ['{{ printing }}', '{{ late }}', '{{ python }}', '{{ idle }}']
          loop_control: { label: job }
          no_log: true
        - name: what they hold
          debug:
            msg: "{{ lookup('file', lookup('vars', item).results_file) | from_json | dict2items | selectattr('key', 'in', keys) | items2dict }}"
          vars: { keys: [changed, failed, msg, rc, said, stderr, stdout] }
          loop: [printing, late, python, idle]
        - name: a job that was ended
          async_status: { jid: '{{ late.ansible_job_id }}' }
          register: ended
          no_log: true
          ignore_errors: true
        - debug: { msg: '{{ ended.msg }} {{ ended.finished }}' }
        - name: a job of another run
          copy: { src: '{{ printing.results_file }}', dest: '{{ ansible_async_dir }}/j1.2', remote_src: true }
          no_log: true
        - async_status: { jid: j1.2 }
          register: other
          no_log: true
          ignore_errors: true
        - debug: { msg: '{{ other.rc }} {{ other.stdout_lines }} {{ other.finished }} {{ other is failed }}' }
