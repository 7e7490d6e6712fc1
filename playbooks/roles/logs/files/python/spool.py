"""Records that Kafka does not have yet, and how far each source was read. The two change together or not at all."""

import json
import sqlite3
import zlib

BATCH_BYTES = 4 << 20


class Spool:
    """One for each thread."""

    def __init__(self, path):
        self._db = sqlite3.connect(path, timeout=300, check_same_thread=False)
        self._db.executescript("""
            pragma auto_vacuum = full;
            pragma journal_mode = wal;
            pragma synchronous = normal;
            pragma temp_store = memory;
            create table if not exists batches (id integer primary key autoincrement, records blob);
            create table if not exists positions (source text primary key, position);
        """)

    def position(self, source):
        row = self._db.execute("select position from positions where source = ?", [source]).fetchone()
        return row and row[0]

    def add(self, source, position, records):
        text = "\n".join(json.dumps(record, ensure_ascii=False) for record in records)
        with self._db:
            self._db.execute("replace into positions values (?, ?)", [source, position])
            if records:
                self._db.execute("insert into batches (records) values (?)", [zlib.compress(text.encode(errors="replace"), 1)])

    def forget_all_but(self, sources):
        with self._db:
            self._db.execute("delete from positions where source not in (select value from json_each(?))", [json.dumps(sources)])

    def oldest(self):
        """Some records as JSON, and the number to remove them by."""
        records, last, size = [], 0, 0
        for last, packed in self._db.execute("select id, records from batches order by id"):
            text = zlib.decompress(packed)
            records += text.split(b"\n")
            size += len(text)
            if size >= BATCH_BYTES:
                break
        return records, last

    def remove(self, last):
        with self._db:
            self._db.execute("delete from batches where id <= ?", [last])

    def size(self):
        return self._db.execute("select page_count * page_size from pragma_page_count, pragma_page_size").fetchone()[0]
