dependencies:
  - app
