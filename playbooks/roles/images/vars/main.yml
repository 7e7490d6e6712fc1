images_from: "{{ (from | default(registry_endpoint)).rstrip('/') }}"
images_to: "{{ (to | default(registry_endpoint)).rstrip('/') }}"
images_requested: "{{ images | default('') | split(',') | select | list if images | default('') is string else images }}"
images_from_bundle: "{{ images_from.startswith('/') }}"
images_to_bundle: "{{ images_to.startswith('/') }}"

# A bundle has two files for shop/cart:7: shop+cart=7.tar, and shop+cart=7.digest, which is written last.
images_bundle: "{{ images_from if images_from_bundle else images_to }}"
images_file: "{{ images_bundle }}/{{ images_name | replace('/', '+') | replace(':', '=') }}"
images_bundled: |
  {% for file in query('fileglob', images_bundle ~ '/*.digest') | sort if (file[:-7] ~ '.tar') is file %}
  {{ (file | basename)[:-7] | replace('+', '/') | replace('=', ':') }} {{ lookup('file', file) }}
  {% endfor %}

images_user: "{{ registry_users | default({}) | dict2items(key_name='username', value_name='password') | first | default({}) }}"
images_own_login: >-
  {{ {registry_endpoint: {'username': images_user.username, 'password': images_user.password | string} } if images_user else {} }}
images_config: { auths: "{{ images_own_login | combine(images_logins) }}" }
images_command:
  - sh
  - "{{ images_work.path }}/images.sh"
  - "{{ '' if images_crane.stdout else images_crane_image }}"
  - "{{ images_from }}"
  - "{{ images_to }}"
