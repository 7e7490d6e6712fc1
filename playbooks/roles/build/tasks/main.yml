- name: refuse to build nothing
  assert:
    that: source is abs and source is directory
    fail_msg: "which source? -e source= the whole path of a git repository on this machine"
    quiet: true

- name: find the commit
  command:
    argv: [git, -C, "{{ source }}", rev-parse, --verify, --end-of-options, "{{ revision }}^{commit}"]
  delegate_to: localhost
  become: false
  register: build_commit
  changed_when: false
  check_mode: false

- name: ask the registry what it has under this version
  shell: |
    {{ build_login }}
    if said=$(docker pull --quiet {{ build_image | quote }} 2>&1); then
      docker inspect --format {{ ('of {{ index .Config.Labels "' ~ build_label ~ '" }}') | quote }} {{ build_image | quote }}
    else
      case $said in *'not found'* | *'manifest unknown'*) ;; *) echo "$said" >&2 && exit 1 ;; esac
    fi
  args:
    stdin: "{{ build_password if build_user else omit }}"
  register: build_existing
  changed_when: false
  check_mode: false

# Nodes that have pulled it would run the one, all others the other.
- name: refuse to give a version to two commits
  assert:
    that: build_existing.stdout in ['', 'of ' ~ build_commit.stdout]
    fail_msg: "{{ build_image }} is in the registry, and of another commit: give this one another version"
    quiet: true

- name: build it
  include_tasks: image.yml
  when: build_existing.stdout == '' and not ansible_check_mode

- name: say what there is to deploy
  debug:
    msg: "{{ build_image }}"
  changed_when: build_existing.stdout == '' and ansible_check_mode
