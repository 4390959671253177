"""Strict timestamp ordering, whose table drops its older rows when it is full."""

from __future__ import annotations

from interleave import GRANTED, Answer, Controller, Op, Txn, abort, wait

CAPACITY = 1000


class Row:
    def __init__(self, floor: int) -> None:
        self.read_ts, self.write_ts = floor, floor
        self.writer: Txn | None = None


class BoundedStamps(Controller, timestamps="per-attempt", reads="final", writes="deferrable"):
    def __init__(self) -> None:
        self.rows: dict[int, Row] = {}
        self.floor = 0  # no dropped row had a higher timestamp

    def access(self, tx: Txn, op: Op) -> Answer:
        if len(self.rows) > CAPACITY:
            self.evict()
        row = self.rows.setdefault(op.key, Row(self.floor))
        if tx.ts < row.write_ts or op.writes and tx.ts < row.read_ts:
            return abort("ts-order")
        if row.writer and row.writer is not tx:
            return wait(row.writer)
        if op.reads:
            row.read_ts = max(row.read_ts, tx.ts)
        if op.writes:
            row.write_ts, row.writer = tx.ts, tx
        return GRANTED

    def evict(self) -> None:
        stamps = {key: max(row.read_ts, row.write_ts) for key, row in self.rows.items()}
        median = sorted(stamps.values())[len(stamps) // 2]
        for key, stamp in stamps.items():
            if stamp <= median and not self.rows[key].writer:
                self.floor = max(self.floor, stamp)
                del self.rows[key]

    def finish(self, tx: Txn, committed: bool) -> None:
        for key in tx.keys:
            if key in self.rows and self.rows[key].writer is tx:
                self.rows[key].writer = None
