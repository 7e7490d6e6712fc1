expires: 2024-03-01
ports: { 8080: web, 443: tls, "22": ssh, true: flag }
stamps: [2024-03-01T10:00:00+02:00]
