addons_enabled: "{{ addons if 'addons' in platform_parts else [] }}"
addons_pki: "{{ pki_dir }}/metrics-server"
