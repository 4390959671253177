"""Strict two-phase locking with wait-die. interleave.py documents the methods."""

from interleave import GRANTED, Answer, Controller, Op, Txn, abort, wait


# The declarations make comparisons fair. Remove reads and writes if your
# protocol does not hold every lock until finish.
class WaitDie(Controller, timestamps="per-request", reads="locked", writes="deferrable"):
    def __init__(self) -> None:
        # The lock requests of each key, as (transaction, exclusive), oldest first.
        # A request holds the lock if no earlier one conflicts with it.
        self.queues: dict[int, list[tuple[Txn, bool]]] = {}

    def access(self, tx: Txn, op: Op) -> Answer:
        """Called before each operation, and again if a blocker finishes while it waits."""
        queue = self.queues.setdefault(op.key, [])
        exclusive = op.exclusive or (tx, True) in queue  # A write lock covers reads.
        if (tx, exclusive) not in queue:
            queue.append((tx, exclusive))

        blockers = []
        for other, other_exclusive in queue:
            if other is tx and other_exclusive == exclusive:
                break
            if other is not tx and (exclusive or other_exclusive):
                blockers.append(other)

        if not blockers:
            return GRANTED
        if any(other.first_ts < tx.first_ts for other in blockers):
            return abort("wait-die")  # Only an older transaction may wait.
        return wait(blockers)

    def finish(self, tx: Txn, committed: bool) -> None:
        """Called after a commit or an abort."""
        for key in tx.keys:
            queue = [request for request in self.queues.pop(key) if request[0] is not tx]
            if queue:
                self.queues[key] = queue
