# Whoever runs component_process starts it again when it ends. Who includes this has the permit for it.
- name: start {{ component_process }} anew
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    old=$(own {{ component_process }}) || exit 0
    kill $old
    tries=120
    until new=$(own {{ component_process }} | xargs) && [ -n "$new" ] && ! echo " $new " | grep -qE " ($(echo $old | tr ' ' '|')) "; do
      tries=$((tries - 1))
      if [ $tries = 0 ]; then echo '{{ component_process }} was ended, and did not begin again' >&2; exit 1; fi
      sleep 1
    done
