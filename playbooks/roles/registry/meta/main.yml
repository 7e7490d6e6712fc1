dependencies:
  - platform
