# A run that was cut off while it replaced the container component_name may have left neither the old one nor the new one at work. It takes nothing down.
- name: bring {{ component_name }} back where a run was cut off at it
  guard: none
  shell: |
    old={{ component_name }}.kplay-old
    docker inspect "$old" >/dev/null 2>&1 || exit 0
    [ "$(docker inspect --format {{ '{{.State.Running}}' | quote }} {{ component_name }} 2>/dev/null)" != true ] || exit 0
    ! docker inspect {{ component_name }} >/dev/null 2>&1 || docker rm --force {{ component_name }} >/dev/null
    docker rename "$old" {{ component_name }} && docker start {{ component_name }}
  register: component_recovered
  changed_when: component_recovered.stdout != ''
