# The supervisor of each of component_processes restarts it.
- name: Terminate {{ component_processes | join(', ') }}
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    for name in {{ component_processes | join(' ') }}; do kill $(own "$name") 2>/dev/null || true; done
  guard: none
