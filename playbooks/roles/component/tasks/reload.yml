# HAProxy's master process starts new workers, which inherit its sockets, so no connection is refused. The previous
# workers exit when their connections end.
- name: Reload HAProxy
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    # The processes of the HAProxy that was started with component_file.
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
      if [ $tries = 0 ]; then echo 'HAProxy started no new worker after the reload signal' >&2; exit 1; fi
      sleep 1
    done
