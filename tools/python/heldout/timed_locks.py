"""Two-phase locking with a lock timeout, explicit wakeups and a lazy removal of unused locks."""

from interleave import GRANTED, Answer, Controller, Op, Timer, Txn, wait

TIMEOUT = 0.25
MAX_LOCKS = 2000


class Lock:
    def __init__(self) -> None:
        self.holders: dict[Txn, bool] = {}  # whether each is exclusive
        self.queue: dict[Txn, bool] = {}  # the same for the waiters, in order of arrival

    def admits(self, tx: Txn) -> bool:
        exclusive = self.queue[tx]
        if any(other is not tx and (held or exclusive) for other, held in self.holders.items()):
            return False
        return tx in self.holders or next(iter(self.queue)) is tx


class TimedLocks(Controller, reads="locked", writes="deferrable"):
    def __init__(self) -> None:
        self.locks: dict[int, Lock] = {}
        self.timers: dict[Txn, Timer] = {}

    def access(self, tx: Txn, op: Op) -> Answer:
        lock = self.locks.setdefault(op.key, Lock())
        lock.queue[tx] = op.exclusive
        if not lock.admits(tx):
            if tx not in self.timers:
                self.timers[tx] = self.after(TIMEOUT, lambda: self.kill(tx, "lock-timeout"))
            return wait()
        lock.holders[tx] = lock.queue.pop(tx) or lock.holders.get(tx, False)
        self.disarm(tx)
        self.wake_admitted(lock)
        return GRANTED

    def disarm(self, tx: Txn) -> None:
        if tx in self.timers:
            self.timers.pop(tx).cancel()

    def wake_admitted(self, lock: Lock) -> None:
        for waiter in lock.queue:
            if lock.admits(waiter):
                self.wake(waiter)

    def finish(self, tx: Txn, committed: bool) -> None:
        self.disarm(tx)
        for key in sorted(tx.keys):
            if lock := self.locks.get(key):
                lock.holders.pop(tx, None)
                lock.queue.pop(tx, None)
                self.wake_admitted(lock)
        if len(self.locks) > MAX_LOCKS:
            self.locks = {key: it for key, it in self.locks.items() if it.holders or it.queue}
