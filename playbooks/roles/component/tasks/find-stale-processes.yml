# Sets component_stale_processes: the processes that started before a certificate that they read only at startup was written.
- name: Find the processes that are older than their certificates
  guard: none
  shell: |
    since() { awk -v pid="$1" '{ up = $1; getline line <("/proc/" pid "/stat"); sub(/.*[)] /, "", line); split(line, is, " "); print int(up - is[20] / 100) }' /proc/uptime; }
    now=$(date +%s)
    {{ lookup('template', 'own-pids.sh.j2') }}
    {% for name, files in kube_read_at_start.items() %}
    for pid in $(own {{ name }} | sort -n | tail -n 1); do
      for file in {{ files | join(' ') }}; do
        [ ! -e {{ kube_pki }}/$file ] || [ "$(stat -c %Y {{ kube_pki }}/$file)" -lt $((now - $(since "$pid"))) ] || { echo {{ name }}; break; }
      done
    done
    {% endfor %}
  register: component_stale_processes
  changed_when: false
  check_mode: false
