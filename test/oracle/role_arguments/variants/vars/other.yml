from_vars: other
