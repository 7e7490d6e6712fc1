# A run that was interrupted while it replaced the container may have left neither the old nor the new one running. This stops nothing.
- name: Recover the container of {{ component_name }} after an interrupted run
  guard: none
  shell: |
    old={{ component_name }}.kplay-old
    docker inspect "$old" >/dev/null 2>&1 || exit 0
    [ "$(docker inspect --format {{ '{{.State.Running}}' | quote }} {{ component_name }} 2>/dev/null)" != true ] || exit 0
    ! docker inspect {{ component_name }} >/dev/null 2>&1 || docker rm --force {{ component_name }} >/dev/null
    docker rename "$old" {{ component_name }} && docker start {{ component_name }}
  register: component_recovered
  changed_when: component_recovered.stdout != ''
