# haproxy's first process starts others, which take over its sockets: nobody is refused. Those of before stay until their connections end.
- name: have haproxy read its files again
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    # Of several haproxys those that were started with component_file.
    running() {
      echo $(for pid in $({{ 'pidof' if component_file else 'own' }} haproxy); do ! tr '\0' ' ' <"/proc/$pid/cmdline" | grep -qF {{ component_file | quote }} || echo "$pid"; done)
    }
    parent() { awk '/^PPid:/ { print $2 }' "/proc/$1/status"; }
    old=$(running)
    [ -n "$old" ] || exit 0
    for pid in $old; do
      case " $old " in *" $(parent "$pid") "*) ;; *) kill -USR2 "$pid" ;; esac
    done
    tries=60
    until new=$(running) && [ -n "$(echo "$new" | tr ' ' '\n' | grep -vxF "$(echo "$old" | tr ' ' '\n')")" ]; do
      tries=$((tries - 1))
      if [ $tries = 0 ]; then echo 'haproxy was told to, and started no new process' >&2; exit 1; fi
      sleep 1
    done
