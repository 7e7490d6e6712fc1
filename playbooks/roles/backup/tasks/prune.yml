# File names end with a timestamp, so they sort by age. The newest backups are kept regardless of their age.
- name: Delete the backups that are past their retention
  guard: none
  shell: |
    cd {{ backup_prune_dir | quote }} || exit
    ls -r -- {{ kube_cluster | quote }}-*.age | awk -v keep={{ backup_keep }} -v months={{ backup_keep_months }} '
      { month = substr($0, length($0) - 18, 6) }
      !(month in seen) { seen[month]; count++; if (count <= months) next }
      NR > keep { print }' | while read -r name; do rm -f -- "$name" && echo "$name"; done
  register: backup_old
  changed_when: backup_old.stdout != ''
