"""Takes records from Kafka to the store. Kafka learns that they are done only when the store has confirmed each."""

import socket
import struct
import time
from datetime import UTC, datetime

from confluent_kafka import Consumer, KafkaError, KafkaException, admin
from service import Service, setting
from store import Store, StoreError, document_of, tls_of

BATCH_BYTES = 2 << 20
AS_BROKERS_SAY = -1
CONSUMER = {
    "enable.auto.commit": False,
    "auto.offset.reset": "earliest",
    "session.timeout.ms": 15_000,
    # It takes no more while the store is away.
    "max.poll.interval.ms": 86_400_000,
    "topic.metadata.refresh.interval.ms": 10_000,
    # Of compressed records, which may be a thousand times as large in memory.
    "max.partition.fetch.bytes": 64 << 10,
    "queued.max.messages.kbytes": 16 << 10,
    "fetch.queue.backoff.ms": 100,
}


class Indexer:
    def __init__(self, service, settings, store):
        self._service, self._store, self._batch = service, store, []
        self._consumer = Consumer(service.kafka({"group.id": settings["name"], **CONSUMER}))
        self._consumer.subscribe([settings["name"]])

    def step(self):
        self._batch = self._batch or self._take()
        if not self._batch:
            return 0
        try:
            self._store.write(self._batch)
        except StoreError as error:
            self._service.say("lines wait for the store", error)
            self._service.metrics["store_failures_total"] += 1
            return 3
        self._service.metrics["indexed_total"] += len(self._batch)
        self._batch = []
        try:
            self._consumer.commit(asynchronous=False)
        except KafkaException as error:
            self._service.say("some lines will be read again", error)
        return 0

    def _take(self):
        documents, size, end = [], 0, time.monotonic() + 1
        while size < BATCH_BYTES and (left := end - time.monotonic()) > 0 and (record := self._consumer.poll(left)) is not None:
            if record.error():
                self._service.say("Kafka", record.error().str())
                continue
            _, sent_ms = record.timestamp()
            received = datetime.fromtimestamp(sent_ms / 1000 if 0 < sent_ms / 1000 < time.time() else time.time(), UTC)
            documents.append(document_of(record.value() or b"", f"{record.partition()}-{record.offset():016x}-{sent_ms}", received))
            size += len(record)
        return documents


class Upkeep:
    """Again and again: a broker may come back with an empty disk."""

    def __init__(self, service, settings, store):
        self._service, self._store, self._topic, self._owns_kafka = service, store, settings["name"], settings["owns_kafka"]
        # Its errors would be told a minute late.
        self._kafka = admin.AdminClient(service.kafka({"error_cb": lambda _: None}))

    def step(self):
        try:
            self._keep_topic()
            self._store.write([])
            for index in self._store.prune():
                print(f"deleted {index}", flush=True)
        except (KafkaException, StoreError, OSError) as error:
            self._service.say("upkeep", error)
            return 5
        self._service.is_ready = True
        return 60

    def _keep_topic(self):
        self._kafka.poll(0)
        error = self._kafka.list_topics(self._topic, timeout=10).topics[self._topic].error
        if self._owns_kafka and error and error.code() == KafkaError.UNKNOWN_TOPIC_OR_PART:
            self._kafka.create_topics([admin.NewTopic(self._topic, AS_BROKERS_SAY, AS_BROKERS_SAY)])[self._topic].result()
        elif error:
            raise KafkaException(error)
        if self._owns_kafka:
            allow_writing(setting("kafka"), self._topic, "User:CN=logs-collector")


def allow_writing(kafka, topic, principal):
    """CreateAcls of Kafka's protocol, which Debian's confluent-kafka is too old for."""

    def string(text):
        return struct.pack(">h", len(text)) + text.encode()

    create_acls, version, of_topic, literal, write, allow = 30, 1, b"\2", b"\3", b"\4", b"\3"
    rule = of_topic + string(topic) + literal + string(principal) + string("*") + write + allow
    request = struct.pack(">hhi", create_acls, version, 0) + string("indexer") + struct.pack(">i", 1) + rule
    host, port = kafka["bootstrap.servers"].split(":")
    tls = tls_of({"ca": kafka["ssl.ca.pem"], "cert": kafka["ssl.certificate.pem"], "key": kafka["ssl.key.pem"]})
    with tls.wrap_socket(socket.create_connection((host, port), 20), server_hostname=host) as broker:
        broker.sendall(struct.pack(">i", len(request)) + request)
        # After size, correlation id, throttle time and the number of results.
        error_code = broker.makefile("rb").read(18)[16:]
    if error_code != b"\0\0":
        raise ConnectionError(f"Kafka does not let {principal} write: error 0x{error_code.hex()}")


def main():
    settings = setting("settings")
    service = Service(indexed_total=0, store_failures_total=0)
    service.run(*(worker(service, settings, Store(setting("store"), settings, setting("index"))).step for worker in [Indexer, Upkeep]))


if __name__ == "__main__":
    main()
