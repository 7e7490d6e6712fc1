- name: know whether authorities change hands, and how far they are
  set_fact:
    renew_is_changing: "{{ pki_is_changing }}"
    renew_is_waiting: "{{ (pki_dir ~ '/next') is directory }}"
    renew_has_tokens: "{{ (pki_dir ~ '/next/sa.pub') is not file }}"
