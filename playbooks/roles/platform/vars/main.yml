platform_known: [registry, storage, ingress, addons, metrics, logs, delivery]
platform_leaving: "{{ (remove | default('')).split(',') | select | list }}"
# Parts that this run keeps or removes.
platform_touched: "{{ platform_parts + platform_leaving }}"
