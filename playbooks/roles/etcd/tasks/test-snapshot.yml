# Checks that a temporary member starts from the new snapshot and reaches its revision. The member has its own network
# namespace, and is removed afterwards.
- name: Start a temporary etcd member from the snapshot
  guard: none
  shell: |
    folder=$(mktemp -d {{ etcd_backup_dir }}/try.XXXXXX) || exit
    trap 'end >/dev/null 2>&1; rm -rf "$folder"' EXIT
    {% if etcd_variant in ['adopted', 'foreign'] or not runtime_has_docker %}
    # Not every host has Docker. The copy has another name, so that it is not mistaken for the real member.
    begin() {
      {{ lookup('template', role_path ~ '/../component/templates/own-pids.sh.j2') }}
      cp "/proc/$(own etcd | head -n 1)/exe" "$folder/etcd-try"
      unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$folder/etcd-try" --data-dir "$folder/data" 2>"$folder/log" & pid=$!
    }
    ask() { nsenter --target "$pid" --net {{ etcd_programs }}etcdctl "$@"; }
    log() { tail -n 20 "$folder/log"; }
    end() { kill "$pid"; wait "$pid"; }
    {% else %}
    begin() {
      docker rm -f etcd-try >/dev/null 2>&1
      docker run -d --name etcd-try --net=none --cpu-shares=128 -v "$folder:$folder" {{ etcd_image }} /usr/local/bin/etcd --data-dir "$folder/data" >/dev/null
    }
    ask() { docker exec etcd-try etcdctl "$@"; }
    log() { docker logs --tail 20 etcd-try; }
    end() { docker rm -f etcd-try; }
    {% endif %}
    {{ etcd_tool }} snapshot restore {{ etcd_backup_dir }}/{{ etcd_snapshot_file }} --data-dir "$folder/data" >/dev/null || exit
    begin || exit
    tries={{ etcd_health_tries }}
    until ask endpoint health >/dev/null 2>&1; do
      tries=$((tries - 1))
      if [ $tries = 0 ]; then log >&2; exit 1; fi
      sleep 1
    done
    ask endpoint status -w json
  register: etcd_test_status
  changed_when: false

- name: Check that the temporary member has the snapshot's revision
  assert:
    that: (etcd_test_status.stdout | from_json)[0].Status.header.revision >= (etcd_status.stdout | from_json).revision
    fail_msg: >-
      A member restored from {{ etcd_snapshot_file }} reached only revision {{ (etcd_test_status.stdout |
      from_json)[0].Status.header.revision }}. Do not use this snapshot; run the backup again.
