# The arguments of file modules that their action plugins handle, and names that are not UTF-8 on their way through variables.
# env: ANSIBLE_MODULE_STRICT_UTF8_RESPONSE=false
# env: ANSIBLE_NO_TARGET_SYSLOG=true
- name: File arguments
  hosts: one
  gather_facts: false
  tasks:
    - shell: |
        cd {{ scratch }}; mkdir latin single; name=$(printf 'caf\351'); echo one >"latin/$name"; echo only >single/file
        printf '  <%% if true %%>\n[[ 1 + 1 ]] é <# gone #>{{ "{{ kept }}" }}\n<%% endif %%>\n' >own.j2; echo old >target; ln -s target link
        tar --mtime=@1600000000 -cf single.tar single; ls latin
      register: listed
    - template:
        src: '{{ scratch }}/own.j2'
        dest: '{{ scratch }}/link'
        follow: true
        backup: true
        force: true
        validate: grep -q 2 %s
        block_start_string: '<%'
        block_end_string: '%>'
        variable_start_string: '[['
        variable_end_string: ']]'
        comment_start_string: '<#'
        comment_end_string: '#>'
        trim_blocks: false
        lstrip_blocks: true
        newline_sequence: '\r\n'
        output_encoding: latin-1
        remote_src: false
    - template:
        src: '{{ scratch }}/single/file'
        dest: '{{ scratch }}/common'
        owner: nobody
        group: nogroup
        mode: '0640'
        attributes: +d
        seuser: system_u
        serole: object_r
        setype: etc_t
        selevel: s0
        unsafe_writes: true
    - copy: {src: '{{ scratch }}/single/', dest: '{{ scratch }}/copied', decrypt: false}
    - copy: {src: '', content: text, dest: '{{ scratch }}/content', validate: ''}
    - unarchive: {src: '{{ scratch }}/missing.tar', dest: '{{ scratch }}', creates: '{{ scratch }}/content'}
    - unarchive: {src: '{{ scratch }}/single.tar', dest: '{{ scratch }}', copy: false}
    - tempfile: {path: '{{ scratch }}/single', state: directory, prefix: before., suffix: .after}
      register: made
      no_log: true
    - file: {path: '{{ made.path }}', state: absent, modification_time: now}
      no_log: true
    - file: {path: '{{ scratch }}/content', modification_time: '202001020304.05'}
    - stat: {path: '{{ scratch }}/content'}
      register: dated
    - debug: {msg: "{{ made.path is search('/before[.].{8}[.]after$') }} {{ made.mode }} at {{ dated.stat.mtime }}"}
    - shell: cd {{ scratch }} && lsattr common | cut -c 1-10

    - stat: {path: '{{ scratch }}/latin/{{ listed.stdout }}'}
    - find: {paths: '{{ scratch }}/latin'}
      register: found
    - command: cat {{ item }}
      loop: "{{ found.files | map(attribute='path') }}"
    - fetch: {src: '{{ scratch }}/content', dest: '{{ scratch }}/fetched/', flat: true, validate_checksum: false}
    - copy: {content: '{{ listed.stdout }}', dest: '{{ scratch }}/name'}
