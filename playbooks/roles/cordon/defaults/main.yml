# Recorded on each Node that is cordoned.
cordon_owner: "{{ lookup('env', 'SUDO_USER') | default(lookup('env', 'USER'), true) | default('kplay', true) }}"
# Seconds that a drain may wait for PodDisruptionBudgets, and then for its evictions.
drain_timeout: 300
# Confirm the eviction of pods that no controller recreates, and of pods whose emptyDir data is lost.
drain_force: false
drain_delete_emptydir_data: false
