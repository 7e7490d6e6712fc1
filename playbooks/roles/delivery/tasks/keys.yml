- name: Reconcile the delivery keys in authorized_keys
  blockinfile:
    path: "{{ delivery_authorized_keys }}"
    marker: "# {mark} who may push to {{ delivery_dir }}"
    block: |
      {% for name, key in delivery_keys.items() %}
      restrict,command="{{ delivery_dir }}/kplay/serve {{ name }}" {{ key | trim }}
      {% endfor %}
    state: "{{ 'present' if delivery_has_keys else 'absent' }}"
    create: true
    mode: "{{ '0600' if delivery_has_keys else omit }}"
  vars:
    delivery_has_keys: "{{ delivery_keys | length > 0 and 'delivery' in platform_parts }}"
  when: delivery_has_keys or delivery_authorized_keys is file
