- name: keep their keys, and no others
  blockinfile:
    path: "{{ delivery_authorized_keys }}"
    marker: "# {mark} who may push to {{ delivery_dir }}"
    block: |
      {% for name, key in delivery_keys.items() %}
      restrict,command="{{ delivery_dir }}/kplay/serve {{ name }}" {{ key | trim }}
      {% endfor %}
    state: "{{ 'present' if delivery_lets_in else 'absent' }}"
    create: true
    mode: "{{ '0600' if delivery_lets_in else omit }}"
  vars:
    delivery_lets_in: "{{ delivery_keys | length > 0 and 'delivery' in platform_parts }}"
  when: delivery_lets_in or delivery_authorized_keys is file
