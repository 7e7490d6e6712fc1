# Applications by name; docs/guides/platform/delivery.md tells what each can say.
apps: {}
# What is different about them in this environment, in the same form.
apps_here: {}
# What they are built on, by name: {node: {image: …, build: npm ci, test: npm test, command: [npm, start]}}.
app_stacks: {}
app_namespace: "{{ inventory_file | basename | splitext | first }}"
# Where their images are.
app_registry: "{{ registry_endpoint if 'registry' in platform_parts else registry }}"
