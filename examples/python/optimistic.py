"""Optimistic concurrency control with backward validation (Kung and Robinson 1981)."""

from interleave import GRANTED, Answer, Controller, Op, Txn, abort, wait


class Optimistic(Controller, reads="validated", writes="at-prepare"):
    def __init__(self) -> None:
        self.commits = 0
        self.written_at: dict[int, int] = {}  # the value of commits after a key's last write
        self.began_at: dict[Txn, int] = {}  # that at a transaction's first operation
        self.prepared: set[Txn] = set()

    def access(self, tx: Txn, op: Op) -> Answer:
        self.began_at.setdefault(tx, self.commits)
        return GRANTED

    def prepare(self, tx: Txn) -> Answer:
        if any(self.written_at.get(key, 0) > self.began_at[tx] for key in tx.reads):
            return abort("validation")
        # A prepared transaction may be serialized at any moment until it finishes.
        if any(other.writes & tx.reads for other in self.prepared):
            return abort("pending")
        blockers = [other for other in self.prepared if tx.writes & other.keys]
        if any(other.first_ts < tx.first_ts for other in blockers):
            return abort("pending")  # Wait-die prevents deadlocks between shards.
        if blockers:
            return wait(blockers)
        self.prepared.add(tx)
        return GRANTED

    def recover(self, tx: Txn) -> None:
        self.prepared.add(tx)

    def finish(self, tx: Txn, committed: bool) -> None:
        self.began_at.pop(tx, None)
        self.prepared.discard(tx)
        if committed:
            self.commits += 1
            self.written_at.update(dict.fromkeys(tx.writes, self.commits))
