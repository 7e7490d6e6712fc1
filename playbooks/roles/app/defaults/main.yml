# Applications by name. docs/guides/platform/delivery.md lists their settings.
apps: {}
# Overrides for this environment, in the same form.
apps_here: {}
# Base images and build commands by name: {node: {image: …, build: npm ci, test: npm test, command: [npm, start]}}.
app_stacks: {}
app_namespace: "{{ inventory_file | basename | splitext | first }}"
# The registry of the applications' images.
app_registry: "{{ registry_endpoint if 'registry' in platform_parts else registry }}"
