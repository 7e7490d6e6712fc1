# Weights by cluster: as the inventory declares them, as this run requests them, and for every declared cluster (0 unless requested).
traffic_declared: >-
  {% for name, cluster in traffic_clusters.items() %}{{ '' if loop.first
  else ',' }}{{ name }}:{{ cluster.weight | default(0) }}{% endfor %}
traffic_requested_weights: "{{ dict(weights | default(traffic_declared) | regex_findall('([^:,]+):([0-9]+)')) }}"
traffic_weights_text: >-
  {% for name in traffic_clusters %}{{ '' if loop.first else ',' }}{{ name }}:{{ traffic_requested_weights[name] | default(0)
  | int }}{% endfor %}
traffic_weights: "{{ dict(traffic_weights_text | regex_findall('([^:,]+):([0-9]+)')) }}"
traffic_sum: "{{ traffic_weights.values() | map('int') | sum }}"

# The load balancer's state before this run.
traffic_previous_config: "{{ traffic_config_file.content | default('') | b64decode }}"
traffic_previous_weights_text: "{{ traffic_previous_config | regex_findall('(?m)^# Weights: (.*)$') | first | default('') }}"
traffic_previous_weights: "{{ dict(traffic_previous_weights_text | regex_findall('([^:,]+):([0-9]+)')) }}"
traffic_previous_sum: "{{ traffic_previous_weights.values() | map('int') | sum }}"
# The clusters whose share of the traffic grows.
traffic_growing_clusters: "{{ traffic_growing_text.split() }}"
traffic_growing_text: >-
  {% for name, weight in traffic_weights.items()
  if weight | int / traffic_sum | int > traffic_previous_weights[name] | default(0) | int / [traffic_previous_sum | int, 1]
  | max %}{{ name }} {% endfor %}

traffic_config: "{{ lookup('template', 'haproxy.cfg.j2') }}"
traffic_config_hash: "{{ traffic_config | hash('sha1') }}"
