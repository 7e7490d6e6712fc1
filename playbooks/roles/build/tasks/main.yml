- name: Check that the source repository exists
  assert:
    that: source is abs and source is directory
    fail_msg: source is not set or is not a directory. Pass -e source=PATH with the absolute path of a Git repository on the controller
    quiet: true

- name: Resolve the revision to a commit
  command:
    argv: [git, -C, "{{ source }}", rev-parse, --verify, --end-of-options, "{{ revision }}^{commit}"]
  delegate_to: localhost
  become: false
  register: build_commit
  changed_when: false
  check_mode: false

- name: Check whether the registry already has this version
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

# Otherwise nodes that have pulled the image would run one commit, and all other nodes the other.
- name: Check that the version does not belong to another commit
  assert:
    that: build_existing.stdout in ['', 'of ' ~ build_commit.stdout]
    fail_msg: "{{ build_image }} is already in the registry and was built from another commit. Choose another version with -e version=TAG"
    quiet: true

- name: Install the locked image that ships the source
  include_role:
    name: component
    tasks_from: docker-image
  vars:
    component_image: "{{ build_carrier_image }}"
  when: app_resolved.source == 'mounted' and kube_upstream and kube_has_runtime and build_carrier_image in kube_needed_images

- name: Build and push the image
  include_tasks: image.yml
  when: build_existing.stdout == '' and not ansible_check_mode

- name: Print the image to deploy
  debug:
    msg: "{{ build_image }}"
  changed_when: build_existing.stdout == '' and ansible_check_mode
