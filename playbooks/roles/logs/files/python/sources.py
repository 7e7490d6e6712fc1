"""A node's logs as records. A line has the same id however often it is read, so the store has it once."""

import glob
import gzip
import hashlib
import json
import os
import re
import subprocess
import time
import zlib
from dataclasses import dataclass
from datetime import UTC, datetime

# Read of one source before the next has its turn.
TURN_BYTES = 256 << 10
# As JSON a character takes six bytes at most, and Kafka takes a megabyte.
RECORD_CHARACTERS = 128 << 10
# A line without an end is sent as it is when it has this size, or has not grown for this time.
UNFINISHED_BYTES = 1 << 20
UNFINISHED_SECONDS = 10
CRI_LINE = re.compile(rb"(\d{4}-[\w:.+-]+) (stdout|stderr) ([FP])\S* ?(.*)\n")


def digest(data):
    return hashlib.sha256(data).hexdigest()[:20]


def records_of(line_id, fields, message):
    text = message.decode(errors="replace")
    starts = range(0, len(text) or 1, RECORD_CHARACTERS)
    return [{"id": f"{line_id}-{n:02x}", **fields, "message": text[at : at + RECORD_CHARACTERS]} for n, at in enumerate(starts)]


def parse(line):
    """Time, stream, text, and whether that ends a line; of containerd's format or Docker's. Anything else is text without a time."""
    line = line.lstrip(b"\0")  # What a power cut leaves.
    if found := CRI_LINE.fullmatch(line):
        return found[1].decode(), found[2].decode(), found[4], found[3] == b"F"
    try:
        entry = json.loads(line)
        text = entry["log"].encode(errors="replace")
        return str(entry["time"]), str(entry["stream"]), text.removesuffix(b"\n"), text.endswith(b"\n")
    except (ValueError, KeyError, TypeError, AttributeError):
        return None, "unknown", line.removesuffix(b"\n"), True


@dataclass
class Line:
    offset: int
    time: str
    text: bytes = b""


class LogFile:
    """Known by its folder and its first line, which stay when it is renamed or compressed. It is kept open, so it may be deleted too."""

    def __init__(self, path, describe):
        self.folder = os.path.dirname(path)
        self.describe, self.fields = describe, None
        self._is_packed = path.endswith(".gz")
        self._file = (gzip.open if self._is_packed else open)(path, "rb")
        self.inode = os.fstat(self._file.fileno()).st_ino
        self.head = self._next_line()
        self.name = digest(os.fsencode(self.folder) + self.head)
        self.offset = 0
        self._unfinished = {}
        self._grown = time.monotonic()

    def resume(self, offset):
        # A power cut may have taken the file's end, and other lines be there now.
        self._file.seek(max(offset - 1, 0))
        self.offset = offset if self._file.read(1) == b"\n" else 0

    def position(self):
        return min([self.offset, *(line.offset for line in self._unfinished.values())])

    def is_truncated(self):
        return not self._is_packed and os.pread(self._file.fileno(), len(self.head), 0) != self.head

    def is_deleted(self):
        return os.fstat(self._file.fileno()).st_nlink == 0

    def read(self):
        records, end = [], self.offset + TURN_BYTES
        self._file.seek(self.offset)
        while self.offset < end and (raw := self._next_line()):
            written, stream, text, is_whole = parse(raw)
            line = self._unfinished.setdefault(stream, Line(self.offset, written))
            line.text += text
            self.offset += len(raw)
            self._grown = time.monotonic()
            if is_whole or len(line.text) >= UNFINISHED_BYTES:
                records += self._finish(stream)
        return records + (self.rest() if time.monotonic() - self._grown > UNFINISHED_SECONDS else [])

    def rest(self):
        return [record for stream in list(self._unfinished) for record in self._finish(stream)]

    def _next_line(self):
        raw = self._file.readline(UNFINISHED_BYTES)
        return raw if raw.endswith(b"\n") or len(raw) == UNFINISHED_BYTES else b""

    def _finish(self, stream):
        line = self._unfinished.pop(stream)
        line_id = f"{self.name}-{line.offset:010x}-{zlib.crc32(line.text):08x}"
        return records_of(line_id, {"@timestamp": line.time, **self.fields, "stream": stream}, line.text)


class LogFiles:
    """All files that match patterns. Each pattern has a function that gives a folder's fields: None if it cannot yet, nothing to leave it out."""

    def __init__(self, patterns, spool, say):
        self._patterns, self._spool, self._say = patterns, spool, say
        self._open = {}

    def names(self):
        return list(self._open)

    def find(self):
        known = {(file.folder, file.inode) for file in self._open.values()}
        for pattern, describe in self._patterns.items():
            for path in glob.glob(pattern):
                try:
                    if not path.endswith(".tmp") and (os.path.dirname(path), os.stat(path).st_ino) not in known:
                        self._take(LogFile(path, describe))
                except FileNotFoundError:
                    continue  # Rotated: the next look finds its new name.
                except (OSError, EOFError, zlib.error) as error:
                    self._say(path, error)
        for file in self._open.values():
            if file.fields is None:
                file.fields = file.describe(file.folder)

    def read(self):
        """Gives each file a turn. True if one has more."""
        has_more = False
        for file in [file for file in self._open.values() if file.fields is not None]:
            try:
                has_more |= self._turn(file)
            except (OSError, EOFError, zlib.error) as error:
                self._say(file.folder, error)
                file.fields = {}
        return has_more

    def drop_deleted(self):
        """For when nothing is read: kept open, they would fill the disk."""
        self._open = {name: file for name, file in self._open.items() if not file.is_deleted()}

    def _take(self, file):
        if file.head and file.name not in self._open:
            file.resume(self._spool.position(file.name) or 0)
            self._open[file.name] = file

    def _turn(self, file):
        before, is_truncated, is_deleted = file.offset, file.is_truncated(), file.is_deleted()
        records = file.read() if file.fields and not is_truncated else []
        if is_truncated or is_deleted and file.offset == before:
            records += self._open.pop(file.name).rest()
        if records:
            self._spool.add(file.name, file.position(), records)
        return file.offset - before >= TURN_BYTES


class Journal:
    NAME = "journal"

    def __init__(self, host, days, spool):
        self._host, self._spool, self._rest = host, spool, b""
        cursor = spool.position(self.NAME)
        start = f"--after-cursor={cursor}" if cursor else f"--since=-{days}d"
        output = ["--output=json", "--all", "--output-fields=MESSAGE,UNIT,_SYSTEMD_UNIT,SYSLOG_IDENTIFIER,CONTAINER_NAME"]
        self._process = subprocess.Popen(["journalctl", "--merge", "--follow", "--no-tail", start, *output], stdout=subprocess.PIPE, pipesize=TURN_BYTES)
        os.set_blocking(self._process.stdout.fileno(), False)

    def read(self):
        """True if it may have more."""
        data = self._process.stdout.read(TURN_BYTES)
        if data is None:
            return False
        if not data:
            raise ChildProcessError(f"journalctl ended with {self._process.wait()}")
        *lines, self._rest = (self._rest + data).split(b"\n")
        if entries := [json.loads(line) for line in lines]:
            self._spool.add(self.NAME, entries[-1]["__CURSOR"], [record for entry in entries for record in self._records(entry)])
        return len(data) > TURN_BYTES // 4

    def _records(self, entry):
        # UNIT: what systemd says of one.
        units = [field_bytes(entry.get(name)) for name in ["UNIT", "_SYSTEMD_UNIT"]]
        services = [unit.removesuffix(b".service") for unit in units if unit.endswith(b".service")]
        app = next(filter(None, [field_bytes(entry.get("CONTAINER_NAME")), *services, field_bytes(entry.get("SYSLOG_IDENTIFIER")), b"journal"]))
        written = datetime.fromtimestamp(int(entry["__REALTIME_TIMESTAMP"]) / 1e6, UTC).isoformat()
        fields = {"@timestamp": written, "host": self._host, "app": app[:255].decode(errors="replace"), "stream": "journal"}
        return records_of(digest(entry["__CURSOR"].encode()), fields, field_bytes(entry.get("MESSAGE")))


def field_bytes(value):
    """journalctl(1), json: text, bytes as numbers, or a list of those where an entry has a field more than once."""
    if isinstance(value, str):
        return value.encode(errors="replace")
    return b" ".join(map(field_bytes, value)) if value and not isinstance(value[0], int) else bytes(value or [])
