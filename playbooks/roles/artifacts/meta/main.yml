dependencies:
  - cluster
