- name: keep it, or take it away
  include_tasks:
    file: "{{ 'present' if 'delivery' in platform_parts else 'absent' }}.yml"
    apply:
      delegate_to: localhost
      become: false
