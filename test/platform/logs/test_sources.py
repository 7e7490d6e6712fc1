import gzip
import json
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import sources
from spool import Spool


def cri(text, tag=b"F", stream=b"stdout"):
    return b"2026-05-01T03:00:00.5+02:00 %s %s %s\n" % (stream, tag, text)


class Collecting(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.log, self.fields, self.said = self.folder / "0.log", {"app": "shop"}, []
        self.start()

    def start(self, spool="spool"):
        self.spool = Spool(self.folder / spool)
        self.files = sources.LogFiles({f"{self.folder}/*.log*": lambda _: self.fields}, self.spool, lambda *words: self.said.append(words))

    def write(self, *lines):
        with self.log.open("ab") as file:
            file.writelines(lines)

    def collect(self, field="message"):
        for _ in range(2):
            self.files.find()
            while self.files.read():
                pass
        records, last = self.spool.oldest()
        self.spool.remove(last)
        self.assertLess(max(map(len, records), default=0), 1_000_000)
        return [json.loads(record)[field] for record in records]

    def test_odd_lines(self):
        self.write(cri(b""), cri(b' "\\\x1b\0\xff\r'), b"no format\n", b"[]\n", b"\0\0" + cri(b"after a power cut"))
        self.assertEqual(self.collect(), ["", ' "\\\x1b\0\ufffd\r', "no format", "[]", "after a power cut"])

    def test_pieces_are_joined_across_a_restart_and_the_other_stream(self):
        self.write(cri(b"first"), cri(b"caf\xc3", b"P"))
        self.assertEqual(self.collect(), ["first"])
        self.start()
        self.write(cri(b"between", stream=b"stderr"), cri(b"\xa9"), cri(b"half written")[:-3])
        self.assertEqual(self.collect(), ["between", "café"])

    def test_a_line_that_never_ends(self):
        self.write(cri(b"last words", b"P"))
        with mock.patch("sources.UNFINISHED_SECONDS", -1):
            self.assertEqual(self.collect(), ["last words"])

    def test_a_line_too_long_for_kafka(self):
        self.write(*[cri(b"\1" * 16384, b"P")] * 20, cri(b"end"))
        self.assertEqual("".join(self.collect()), "\1" * 16384 * 20 + "end")

    def test_dockers_format(self):
        self.write(*(b'{"log":"%s","stream":"stderr","time":"2026-05-01T03:00:00Z"}\n' % text for text in [b"a", rb"\u003cb\n"]))
        self.assertEqual(self.collect(), ["a<b"])

    def test_rotated_and_compressed_while_it_was_away(self):
        self.write(cri(b"1"))
        self.collect()
        (self.folder / "0.log.1.gz").write_bytes(gzip.compress(cri(b"1") + cri(b"2")))
        (self.folder / "0.log.2.gz").write_bytes(b"damaged")
        (self.folder / "0.log.3").write_bytes(cri(b"3"))
        self.log.write_bytes(cri(b"4"))
        self.start()
        self.assertEqual(sorted(self.collect()), ["2", "3", "4"])
        self.assertIn("0.log.2.gz", self.said[0][0])

    def test_truncated_and_longer_than_before(self):
        self.write(cri(b"1"))
        self.collect()
        self.log.write_bytes(cri(b"2") + cri(b"3"))
        self.assertEqual(self.collect(), ["2", "3"])

    def test_deleted_while_the_api_was_away(self):
        self.fields = None
        self.write(cri(b"1"))
        self.assertEqual(self.collect(), [])
        self.log.unlink()
        self.fields = {"app": "late"}
        self.assertEqual([self.collect("app"), self.files.names()], [["late"], []])

    def test_equal_lines_have_ids_of_their_own_that_stay(self):
        self.write(cri(b"same"), cri(b"same"))
        ids = self.collect("id")
        self.start("another spool")
        self.assertEqual([len(set(ids)), self.collect("id")], [2, ids])
