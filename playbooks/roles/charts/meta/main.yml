dependencies:
  - platform
  - artifacts
