"""What collector and indexer have in common: settings, messages, probes and metrics."""

import json
import os
import signal
import sys
import threading
import time
import traceback
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer

STUCK_SECONDS = 600


def setting(name):
    with open(f"/etc/logs/{name}.json", encoding="utf-8") as file:
        return json.load(file)


class Service:
    def __init__(self, **metrics):
        self.metrics = metrics
        # From the first time that all of its way was open.
        self.is_ready = False
        self._rounds = {}
        self._said = {}

    def say(self, topic, what):
        """Once a minute at most: what is said here is a log line too."""
        if time.monotonic() >= self._said.get(topic, 0):
            self._said[topic] = time.monotonic() + 60
            print(f"{topic}: {what}", file=sys.stderr, flush=True)

    def kafka(self, properties):
        quiet = {"log_level": 0, "error_cb": lambda error: self.say("Kafka", error.str())}
        return {**quiet, "socket.keepalive.enable": True, "socket.connection.setup.timeout.ms": 10_000, **properties, **setting("kafka")}

    def run(self, *steps):
        """Repeats each step in a thread of its own; it returns the seconds until its next turn. Nothing has to be saved at the end."""
        signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
        self._rounds = dict.fromkeys(steps, time.monotonic())
        for step in steps:
            threading.Thread(target=self._repeat, args=[step], daemon=True).start()
        ThreadingTCPServer.allow_reuse_address = True
        server = ThreadingTCPServer(("", 8080), Probes)
        server.service = self
        server.serve_forever()

    def is_alive(self):
        return time.monotonic() - min(self._rounds.values()) < STUCK_SECONDS

    def _repeat(self, step):
        try:
            while True:
                time.sleep(step())
                self._rounds[step] = time.monotonic()
        except Exception:
            traceback.print_exc()
            os._exit(1)


class Probes(BaseHTTPRequestHandler):
    timeout = 10

    def do_GET(self):
        service = self.server.service
        is_well = {"/ready": service.is_ready, "/alive": service.is_alive()}.get(self.path, True)
        self.send_response(200 if is_well else 503)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        if self.path == "/metrics":
            self.wfile.write("".join(f"kplay_logs_{name} {value}\n" for name, value in service.metrics.items()).encode())

    def log_message(self, *_):
        pass
