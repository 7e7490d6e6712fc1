version: 1
hosts:
  web1:
    groups: [web]
  client:
    groups: [clients]
vars:
  web_port: 8081
