- name: Record the phase of the CA rotation
  set_fact:
    renew_is_rotating: "{{ pki_is_rotating }}"
    renew_has_next_ca: "{{ (pki_dir ~ '/next') is directory }}"
    renew_token_key_rotated: "{{ (pki_dir ~ '/next/sa.pub') is not file }}"
