from_defaults: main
