"""Optimistic concurrency control with scans, whose log of commits is swept periodically."""

from interleave import GRANTED, Answer, Controller, Op, Txn, abort

SWEEP_EVERY = 1500


class SweptLog(Controller, reads="validated", writes="at-prepare"):
    def __init__(self) -> None:
        self.log: list[set[int]] = []  # the write sets of the commits from number base on
        self.base = 0
        self.finishes = 0
        self.began: dict[Txn, int] = {}
        self.scans: dict[int, list[range]] = {}  # by id; only a sweep removes them
        self.prepared: list[Txn] = []

    def access(self, tx: Txn, op: Op) -> Answer:
        self.began.setdefault(tx, self.base + len(self.log))
        return GRANTED

    def scan(self, tx: Txn, keys: range) -> Answer:
        self.began.setdefault(tx, self.base + len(self.log))
        self.scans.setdefault(tx.id, []).append(keys)
        return GRANTED

    def has_read(self, tx: Txn, keys: set[int]) -> bool:
        ranges = self.scans.get(tx.id, [])
        return bool(keys & tx.reads) or any(key in r for r in ranges for key in keys)

    def prepare(self, tx: Txn) -> Answer:
        if any(self.has_read(tx, keys) for keys in self.log[self.began[tx] - self.base :]):
            return abort("validation")
        for other in self.prepared:
            crossed = self.has_read(tx, other.writes) or self.has_read(other, tx.writes)
            if crossed or tx.writes & other.writes:
                return abort("pending")
        self.prepared.append(tx)
        return GRANTED

    def finish(self, tx: Txn, committed: bool) -> None:
        self.began.pop(tx, None)
        if tx in self.prepared:
            self.prepared.remove(tx)
        if committed and tx.writes:
            self.log.append(tx.writes)
        self.finishes += 1
        if self.finishes % SWEEP_EVERY == 0:
            self.sweep()

    def sweep(self) -> None:
        needed = min(self.began.values(), default=self.base + len(self.log))
        del self.log[: needed - self.base]
        self.base = needed
        self.scans = {n: ranges for n, ranges in self.scans.items() if n in self.transactions}
