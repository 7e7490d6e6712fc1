"""OpenSearch as the indexer needs it: an index for each day."""

import base64
import http.client
import json
import os
import re
import ssl
import time
from datetime import UTC, datetime, timedelta
from urllib.parse import urlsplit

LABELS = ["id", "host", "app", "namespace", "pod", "container", "stream"]
# RFC 3339, within what the store takes.
TIME = re.compile(r"2[01]\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-](0\d|1[0-4]):[0-5]\d)", re.ASCII)


class StoreError(Exception):
    pass


def document_of(value, record_id, received):
    """Whatever a record holds, the store will take this: one that it never takes would hold up all behind it."""
    text = value.decode(errors="replace")
    try:
        record = {**json.loads(text)}
    except (ValueError, TypeError, RecursionError):
        record = {"message": text}
    labels = {name: str(record[name])[:255] for name in LABELS if record.get(name)}
    if not re.fullmatch(r"[!-~]+", labels.get("id", "")):
        labels["id"] = record_id
    written = record.get("@timestamp")
    return {"@timestamp": written if is_time(written) else received.isoformat(), **labels, "message": str(record.get("message", text))}


def is_time(text):
    try:
        return bool(TIME.fullmatch(text) and datetime.fromisoformat(text))
    except (ValueError, TypeError):
        return False


def tls_of(access):
    tls = ssl.create_default_context(cadata=access.get("ca"))
    # As lenient as other clients, whichever Python this is.
    tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
    if "cert" in access:
        # Python reads keys only from files.
        with open(os.memfd_create("key"), "w") as file:
            print(access["cert"], access["key"], sep="\n", file=file, flush=True)
            tls.load_cert_chain(f"/proc/self/fd/{file.fileno()}")
    return tls


class Store:
    """One for each thread."""

    def __init__(self, access, settings, index):
        self._name, self._days, self._most_bytes, self._index = settings["name"], settings["days"], settings["store_bytes"], index
        url = urlsplit(access["url"])
        self._prefix = url.path.rstrip("/")
        if url.scheme == "https":
            self._http = http.client.HTTPSConnection(url.netloc, timeout=45, context=tls_of(access))
        else:
            self._http = http.client.HTTPConnection(url.netloc, timeout=45)
        self._headers = {"Content-Type": "application/json"}
        if "user" in access:
            self._headers["Authorization"] = "Basic " + base64.b64encode(f"{access['user']}:{access['password']}".encode()).decode()
        self._has_template = False

    def write(self, documents):
        """Fails unless it has all of them afterwards, but for those that are too old to keep."""
        if not self._has_template:
            self._ask("PUT", f"/_index_template/{self._name}", [{"index_patterns": [f"{self._name}-2*"], "template": self._index}])
            self._has_template = True
        lines, oldest, now = [], self._oldest_index(), int(time.time() * 1000)
        for document in documents:
            index = self._index_of(datetime.fromisoformat(document["@timestamp"]))
            if index >= oldest:
                lines += [{"create": {"_index": index, "_id": document["id"]}}, {**document, "indexed": now}]
        if not lines:
            return
        for item in self._ask("POST", "/_bulk?timeout=20s&filter_path=items.*.status,items.*.error", lines)["items"]:
            # 409: it has that one already.
            if item["create"]["status"] not in (201, 409):
                raise StoreError(item["create"])

    def prune(self):
        """Deletes days that are too old, then the oldest until the rest fits; never today. Gives their names."""
        listed = self._ask("GET", f"/_cat/indices/{self._name}-2*?format=json&bytes=b&h=index,store.size")
        sizes = {one["index"]: int(one["store.size"] or 0) for one in listed if re.fullmatch(self._name + r"-\d{4}\.\d\d\.\d\d", one["index"])}
        deleted, today = [], self._index_of(datetime.now(UTC))
        for index in sorted(sizes):
            if index < self._oldest_index() or index < today and sum(sizes.values()) > self._most_bytes:
                self._ask("DELETE", f"/{index}?ignore_unavailable=true")
                deleted.append(index)
                del sizes[index]
        return deleted

    def _index_of(self, moment):
        return f"{self._name}-{moment.astimezone(UTC):%Y.%m.%d}"

    def _oldest_index(self):
        return self._index_of(datetime.now(UTC) - timedelta(days=self._days))

    def _ask(self, method, path, lines=()):
        body = "".join(json.dumps(line, ensure_ascii=False) + "\n" for line in lines).encode(errors="replace")
        try:
            self._http.request(method, self._prefix + path, body or None, self._headers)
            answer = self._http.getresponse()
            text = answer.read()
            if answer.status != 200:
                raise http.client.HTTPException(f"{answer.status} {text[:300]}")
            return json.loads(text)
        except (OSError, ValueError, http.client.HTTPException) as error:
            self._http.close()
            # It may come back with an empty disk.
            self._has_template = False
            raise StoreError(error) from error
