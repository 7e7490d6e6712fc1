# Terminates component_process and waits until its supervisor has restarted it. The caller holds the permit.
- name: Restart {{ component_process }}
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    old=$(own {{ component_process }}) || exit 0
    kill $old
    tries=120
    until new=$(own {{ component_process }} | xargs) && [ -n "$new" ] && ! echo " $new " | grep -qE " ($(echo $old | tr ' ' '|')) "; do
      tries=$((tries - 1))
      if [ $tries = 0 ]; then echo '{{ component_process }} was terminated and did not restart' >&2; exit 1; fi
      sleep 1
    done
