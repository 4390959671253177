"""Snapshot isolation in which the first committer wins, and readers wait for prepared writers."""

from interleave import GRANTED, Answer, Controller, Op, Txn, abort, wait


class Snapshot(
    Controller,
    isolation="snapshot",
    versions="by-commit",
    timestamps="per-attempt",
    writes="at-prepare",
):
    def __init__(self) -> None:
        self.prepared: dict[int, Txn] = {}  # the prepared writer of each key

    def access(self, tx: Txn, op: Op) -> Answer:
        if op.reads and op.key in self.prepared:
            return self.read_after(tx, {self.prepared[op.key]})
        return GRANTED

    def scan(self, tx: Txn, keys: range) -> Answer:
        return self.read_after(tx, {t for key, t in self.prepared.items() if key in keys})

    def read_after(self, tx: Txn, writers: set[Txn]) -> Answer:
        # A writer that began after tx also commits after it began, outside its snapshot.
        earlier = {writer for writer in writers if writer.ts < tx.ts}
        return wait(earlier) if earlier else GRANTED

    def prepare(self, tx: Txn) -> Answer:
        for key in tx.writes:
            if self.version(key) > tx.ts:
                return abort("write-conflict")
            if key in self.prepared:
                return abort("pending")  # Waiting here could deadlock across shards.
        self.protect(tx)
        return GRANTED

    def recover(self, tx: Txn) -> None:
        self.protect(tx)

    def protect(self, tx: Txn) -> None:
        for key in tx.writes:
            self.prepared[key] = tx

    def finish(self, tx: Txn, committed: bool) -> None:
        for key in tx.keys:
            if self.prepared.get(key) is tx:
                del self.prepared[key]
