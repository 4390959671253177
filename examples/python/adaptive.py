"""Lock the keys that had a recent conflict, with wound-wait, and validate all the others."""

from interleave import GRANTED, Answer, Controller, Op, Txn, abort, wait


class Adaptive(Controller, timestamps="per-request", reads="validated", writes="deferrable"):
    def __init__(self) -> None:
        self.lock = self.param("lock", "hot", ("hot", "all", "none"))  # the keys to lock
        self.cooling = self.param("cooling", 0.1, (0.0, 3600.0))  # in seconds
        self.hot_until: dict[int, float] = {}
        self.holders: dict[int, dict[Txn, bool]] = {}  # whether each lock is exclusive
        self.waiters: dict[Txn, Op] = {}
        self.versions: dict[int, int] = {}  # the committed writes of each key
        self.seen: dict[Txn, dict[int, int]] = {}  # the version at each first read

    def access(self, tx: Txn, op: Op) -> Answer:
        self.waiters.pop(tx, None)
        hot = self.now < self.hot_until.get(op.key, 0)
        if self.lock == "all" or (self.lock == "hot" and hot):
            if blockers := self.blockers(tx, op):
                self.heat([op.key])
                self.waiters[tx] = op
                for other in blockers:
                    if tx.first_ts < other.first_ts:
                        self.kill(other, "wounded")
                return wait(blockers)
            self.hold(tx, op.key, op.exclusive)
        if op.reads:
            self.seen.setdefault(tx, {}).setdefault(op.key, self.versions.get(op.key, 0))
        return GRANTED

    def prepare(self, tx: Txn) -> Answer:
        """Validate and lock every key, so that a key can change its mode at any time."""
        seen = self.seen.get(tx, {})
        if stale := [key for key in seen if seen[key] != self.versions.get(key, 0)]:
            self.heat(stale)
            return abort("validation")
        keys = tx.reads | tx.writes
        if locked := [key for key in keys if self.conflicts(tx, key, key in tx.writes)]:
            self.heat(locked)
            return abort("pending")  # Waiting here could deadlock with another shard.
        for key in keys:
            self.hold(tx, key, key in tx.writes)
        return GRANTED

    def recover(self, tx: Txn) -> None:
        for key in tx.writes:
            self.hold(tx, key, True)

    def finish(self, tx: Txn, committed: bool) -> None:
        self.waiters.pop(tx, None)
        self.seen.pop(tx, None)
        for key in tx.keys:
            self.holders.get(key, {}).pop(tx, None)
            if committed and key in tx.writes:
                self.versions[key] = self.versions.get(key, 0) + 1

    def heat(self, keys: list[int]) -> None:
        self.hot_until.update(dict.fromkeys(keys, self.now + self.cooling))

    def hold(self, tx: Txn, key: int, exclusive: bool) -> None:
        holders = self.holders.setdefault(key, {})
        holders[tx] = exclusive or holders.get(tx, False)

    def conflicts(self, tx: Txn, key: int, exclusive: bool) -> list[Txn]:
        holders = self.holders.get(key, {})
        return [other for other in holders if other is not tx and (exclusive or holders[other])]

    def blockers(self, tx: Txn, op: Op) -> list[Txn]:
        """Return the conflicting holders, and the conflicting waiters that are older."""
        blockers = self.conflicts(tx, op.key, op.exclusive)
        if tx not in self.holders.get(op.key, {}):  # The waiters may be waiting for a holder.
            for other, wanted in self.waiters.items():
                conflict = wanted.key == op.key and (wanted.exclusive or op.exclusive)
                if conflict and other.first_ts < tx.first_ts:
                    blockers.append(other)
        return blockers
