from_defaults: other
