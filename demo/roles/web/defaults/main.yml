web_port: 8080
web_root: /srv/web
