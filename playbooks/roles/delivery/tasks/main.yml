- name: Install or remove continuous delivery
  include_tasks:
    file: "{{ 'present' if 'delivery' in platform_parts else 'absent' }}.yml"
    apply:
      delegate_to: localhost
      become: false
