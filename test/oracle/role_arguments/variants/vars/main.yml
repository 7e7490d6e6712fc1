from_vars: main
