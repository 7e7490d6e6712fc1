- name: refuse parts that there are not
  assert:
    that:
      - platform_parts is not string
      - platform_managed_parts is subset(platform_known)
    fail_msg: platform_parts is a list of {{ platform_known | join(', ') }}, and remove names some of these. Nothing was changed
    quiet: true
  run_once: true

- name: refuse to remove what the next run would bring back
  assert:
    that: platform_removed_parts | intersect(platform_parts) | length == 0
    fail_msg: take {{ platform_removed_parts | intersect(platform_parts) | join(', ') }} out of platform_parts in the inventory first. Nothing was changed
    quiet: true
  run_once: true
