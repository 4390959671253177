"""Basic timestamp ordering (Bernstein and Goodman 1981, sec. 4)."""

from collections import defaultdict

from interleave import GRANTED, Answer, Controller, Op, Txn, abort, wait


class TimestampOrdering(Controller, timestamps="per-attempt", reads="final", writes="deferrable"):
    def __init__(self) -> None:
        self.read_ts: defaultdict[int, int] = defaultdict(int)
        self.write_ts: defaultdict[int, int] = defaultdict(int)
        self.prewriters: defaultdict[int, set[Txn]] = defaultdict(set)

    def older_prewriters(self, tx: Txn, key: int) -> list[Txn]:
        return [other for other in self.prewriters.get(key, ()) if other.ts < tx.ts]

    def access(self, tx: Txn, op: Op) -> Answer:
        if tx.ts <= self.horizon:  # The timestamps that it could violate are lost.
            return abort("leader-change")
        if op.key in tx.writes:
            return GRANTED
        if tx.ts < self.write_ts[op.key]:
            return abort("ts-order")
        if op.reads:
            if blockers := self.older_prewriters(tx, op.key):
                return wait(blockers)
            self.read_ts[op.key] = max(self.read_ts[op.key], tx.ts)
        if op.writes:
            if tx.ts < self.read_ts[op.key]:
                return abort("ts-order")
            self.prewriters[op.key].add(tx)
        return GRANTED

    def prepare(self, tx: Txn) -> Answer:
        """Install the writes of each key in timestamp order."""
        for key in tx.writes:
            if blockers := self.older_prewriters(tx, key):
                return wait(blockers)
        self.recover(tx)
        return GRANTED

    def recover(self, tx: Txn) -> None:
        """Raise the write timestamps now, because the writes can be read before finish."""
        for key in tx.writes:
            self.prewriters[key].add(tx)
            self.write_ts[key] = max(self.write_ts[key], tx.ts)

    def finish(self, tx: Txn, committed: bool) -> None:
        for key in tx.keys:
            self.prewriters[key].discard(tx)
