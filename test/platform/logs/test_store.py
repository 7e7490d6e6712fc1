import json
import threading
import unittest
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer

from store import Store, StoreError, document_of

NOW = datetime.now(UTC)
DONE = 200, {}


def index(days_ago):
    return f"logs-{NOW - timedelta(days=days_ago):%Y.%m.%d}"


def items(*statuses):
    return 200, {"items": [{"create": {"status": status}} for status in statuses]}


class Answers(BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.asked.append((self.path, self.headers["Authorization"], body))
        status, answer = self.server.answers.pop(0)
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    do_PUT = do_POST = do_DELETE = do_GET


class Storing(unittest.TestCase):
    def store(self, *answers):
        self.server = self.enterContext(HTTPServer(("127.0.0.1", 0), Answers))
        self.server.answers, self.server.asked = list(answers), []
        threading.Thread(target=self.server.serve_forever, args=[0.01]).start()
        self.addCleanup(self.server.shutdown)
        access = {"url": f"http://127.0.0.1:{self.server.server_port}/search/", "user": "a", "password": "b"}
        return Store(access, {"name": "logs", "days": 3, "store_bytes": 100}, {})

    def test_only_what_it_has_is_done(self):
        store = self.store(DONE, items(201, 429), (503, {}), DONE, items(409, 201))
        documents = [document_of(b"text", name, NOW - timedelta(days=days)) for name, days in [("a", 0), ("b", 3), ("too old", 4)]]
        for status in ["429", "503"]:
            self.assertRaisesRegex(StoreError, status, store.write, documents)
        store.write(documents)
        self.assertEqual(self.server.asked[3][:2], ("/search/_index_template/logs", "Basic YTpi"))
        created = [json.loads(line)["create"] for line in self.server.asked[4][2].splitlines()[::2]]
        self.assertEqual(created, [{"_index": index(0), "_id": "a"}, {"_index": index(3), "_id": "b"}])

    def test_retention(self):
        for sizes, deleted in [
            ({index(4): 1, index(3): None, "logs-2001.01.01-kept": 500}, [index(4)]),
            ({index(0): 40, index(1): 40, index(2): 40}, [index(2)]),
            ({index(0): 500}, []),
        ]:
            self.assertEqual(self.store((200, [{"index": name, "store.size": size} for name, size in sizes.items()]), DONE).prune(), deleted)

    def test_any_record_is_a_document(self):
        for text in ["", "[1]", "null", "[" * 9999, '{"@timestamp": "2026-13-01T00:00:00Z"}', '{"@timestamp": 5, "id": "é", "more": {}}']:
            self.assertEqual(document_of(text.encode(), "0-1", NOW), {"@timestamp": NOW.isoformat(), "id": "0-1", "message": text})
