"""Reads a node's logs into a spool on its disk, and takes out of that what Kafka has confirmed."""

import functools
import http.client
import json
import os
import resource
import ssl
import time
from datetime import UTC, datetime
from pathlib import Path

from confluent_kafka import KafkaException, Producer
from service import Service, setting
from sources import Journal, LogFiles
from spool import Spool

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
SPOOL = "/data/spool.db"
PULSE_SECONDS = 15
PRODUCER = {
    "acks": "all",
    "compression.type": "gzip",
    "compression.level": 1,
    "message.timeout.ms": 30_000,
    "queue.buffering.max.messages": 1_000_000,
}


@functools.lru_cache(maxsize=1024)
def labels_of(pod_folder):
    namespace, pod, _uid = pod_folder.split("_", 2)
    address = os.environ["KUBERNETES_SERVICE_HOST"], os.environ["KUBERNETES_SERVICE_PORT"]
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.load_verify_locations(ACCOUNT / "ca.crt")
    api = http.client.HTTPSConnection(*address, context=tls, timeout=5)
    api.request("GET", f"/api/v1/namespaces/{namespace}/pods/{pod}", headers={"Authorization": f"Bearer {(ACCOUNT / 'token').read_text()}"})
    answer = api.getresponse()
    if answer.status not in (200, 404):
        raise http.client.HTTPException(f"{answer.status} {answer.reason}")
    return json.load(answer)["metadata"].get("labels", {})


class Reader:
    def __init__(self, service, settings, host):
        self._service, self._host, self._most_bytes = service, host, settings["spool_bytes"]
        self._spool = Spool(SPOOL)
        patterns = {"/var/log/pods/*_*_*/*/*.log*": self._pod_fields, "/var/lib/docker/containers/*/*-json.log*": self._docker_fields}
        self._files = LogFiles(patterns, self._spool, service.say)
        self._journal = Journal(host, settings["days"], self._spool)
        self._next_look = self._next_pulse = self._next_question = 0

    def step(self):
        if time.monotonic() >= self._next_look:
            self._look()
        size = self._service.metrics["spool_bytes"] = self._spool.size()
        if size >= self._most_bytes:
            self._service.say("the spool is full", "lines wait in their files, until those are rotated away")
            self._files.drop_deleted()
            return 1
        return 0 if self._files.read() | self._journal.read() else 1

    def _look(self):
        self._next_look = time.monotonic() + 1
        self._files.find()
        if time.monotonic() >= self._next_pulse:
            self._next_pulse = time.monotonic() + PULSE_SECONDS
            # By this `kplay logs` tells a quiet node from one whose lines do not arrive.
            self._spool.add("pulse", 0, [{"@timestamp": datetime.now(UTC).isoformat(), "host": self._host, "stream": "pulse"}])
            self._spool.forget_all_but([Journal.NAME, *self._files.names()])

    def _pod_fields(self, folder):
        if time.monotonic() < self._next_question:
            return None
        *_, pod_folder, container = folder.split("/")
        try:
            labels = labels_of(pod_folder)
        except (OSError, http.client.HTTPException) as error:
            self._service.say("lines of new pods wait for the API", error)
            self._next_question = time.monotonic() + 10
            return None
        namespace, pod, _uid = pod_folder.split("_", 2)
        app = labels.get("app.kubernetes.io/name") or labels.get("app") or container
        return {"host": self._host, "app": app, "namespace": namespace, "pod": pod, "container": container}

    def _docker_fields(self, folder):
        try:
            container = json.loads(Path(folder, "config.v2.json").read_bytes())
        except (FileNotFoundError, ValueError):
            return {"host": self._host, "app": os.path.basename(folder)[:12]}
        # One that a unit runs in the foreground has its lines in the journal.
        is_attached = container["Config"]["AttachStdout"] and "kplay.config" in (container["Config"]["Labels"] or {})
        return {} if is_attached else {"host": self._host, "app": container["Name"].lstrip("/")}


class Sender:
    def __init__(self, service, settings, host):
        self._service, self._topic, self._host = service, settings["name"], host
        self._spool = Spool(SPOOL)
        self._connect()

    def _connect(self):
        self._producer = Producer(self._service.kafka(PRODUCER))

    def step(self):
        records, last = self._spool.oldest()
        if not records:
            return 1
        try:
            self._send(records)
        except KafkaException as error:
            self._service.say("lines wait for Kafka", error)
            # The old one would remember refusals, and a topic that is no more.
            self._connect()
            return 3
        self._spool.remove(last)
        self._service.metrics["sent_total"] += len(records)
        self._service.is_ready = True
        return 0

    def _send(self, records):
        errors = []
        for record in records:
            # By the key a node's lines stay in order, and its pulse behind them.
            self._producer.produce(self._topic, record, self._host, on_delivery=lambda error, _: errors.append(error))
        self._producer.flush()
        for error in errors:
            if error is not None:
                raise KafkaException(error)


def main():
    os.umask(0o077)
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    settings, host = setting("settings"), os.environ["NODE_NAME"]
    service = Service(sent_total=0, spool_bytes=0, spool_limit_bytes=settings["spool_bytes"])
    service.run(Reader(service, settings, host).step, Sender(service, settings, host).step)


if __name__ == "__main__":
    main()
