"""Strict two-phase locking with wound-wait, shared and exclusive locks, and range locks."""

from interleave import GRANTED, Answer, Controller, Op, Txn, wait


class WoundWait(Controller, timestamps="per-request", reads="locked", writes="deferrable"):
    def __init__(self) -> None:
        self.shared: dict[int, set[Txn]] = {}
        self.exclusive: dict[int, Txn] = {}
        self.ranges: dict[Txn, list[range]] = {}  # shared locks, which also cover absent keys

    def access(self, tx: Txn, op: Op) -> Answer:
        holders: set[Txn] = set()
        if op.key in self.exclusive:
            holders.add(self.exclusive[op.key])
        if op.exclusive:
            holders.update(self.shared.get(op.key, ()))
            holders.update(t for t, held in self.ranges.items() if any(op.key in r for r in held))
        holders.discard(tx)
        if holders:
            return self.wound_and_wait(tx, holders)
        if op.exclusive:
            self.exclusive[op.key] = tx
        else:
            self.shared.setdefault(op.key, set()).add(tx)
        return GRANTED

    def scan(self, tx: Txn, keys: range) -> Answer:
        holders = {t for key, t in self.exclusive.items() if key in keys and t is not tx}
        if holders:
            return self.wound_and_wait(tx, holders)
        self.ranges.setdefault(tx, []).append(keys)
        return GRANTED

    def wound_and_wait(self, tx: Txn, holders: set[Txn]) -> Answer:
        # A holder that survives the wound has prepared, and needs no further locks.
        for holder in holders:
            if holder.first_ts > tx.first_ts:
                self.kill(holder, "wounded")
        return wait(holders)

    def recover(self, tx: Txn) -> None:
        for key in tx.writes:
            self.exclusive[key] = tx

    def finish(self, tx: Txn, committed: bool) -> None:
        self.ranges.pop(tx, None)
        for key in tx.keys:
            if self.exclusive.get(key) is tx:
                del self.exclusive[key]
            if key in self.shared:
                self.shared[key].discard(tx)
                if not self.shared[key]:
                    del self.shared[key]
