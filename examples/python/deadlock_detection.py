"""Strict two-phase locking, with range locks and a central deadlock detector on shard 0."""

from typing import NamedTuple

from interleave import GRANTED, Answer, Controller, Op, Txn, wait

DETECTOR = 0


class Lock(NamedTuple):
    tx: Txn
    keys: range
    exclusive: bool

    def conflicts(self, other: "Lock") -> bool:
        overlap = self.keys.start < other.keys.stop and other.keys.start < self.keys.stop
        return overlap and self.tx is not other.tx and (self.exclusive or other.exclusive)


class DeadlockDetection(Controller, reads="locked", writes="deferrable"):
    def __init__(self) -> None:
        self.spare_oldest = self.param("spare-oldest", True)
        self.held: list[Lock] = []
        self.queue: dict[Txn, Lock] = {}  # in order of arrival
        self.reported: dict[Txn, list[int]] = {}
        # At the detector: the age and the blockers of each waiter, by its id and shard.
        self.graph: dict[int, dict[int, list[int]]] = {}

    def access(self, tx: Txn, op: Op) -> Answer:
        return self.lock(Lock(tx, range(op.key, op.key + 1), op.exclusive))

    def scan(self, tx: Txn, keys: range) -> Answer:
        return self.lock(Lock(tx, keys, False))

    def lock(self, lock: Lock) -> Answer:
        tx = lock.tx
        own = [held for held in self.held if held.tx is tx]
        blockers = [held.tx for held in self.held if lock.conflicts(held)]
        for waiter, wanted in self.queue.items():
            if waiter is tx:
                break
            # An upgrade passes those that wait for its transaction.
            if lock.conflicts(wanted) and not any(wanted.conflicts(held) for held in own):
                blockers.append(waiter)
        if blockers:
            self.queue[tx] = lock
            self.report(tx, [other.id for other in blockers])
            return wait(blockers)
        self.stop_waiting(tx)
        self.held.append(lock)
        for waiter, wanted in self.queue.items():
            if wanted.conflicts(lock) and tx.id not in self.reported[waiter]:
                self.wake(waiter)  # It reports its new blocker.
        return GRANTED

    def stop_waiting(self, tx: Txn) -> None:
        if self.queue.pop(tx, None):
            self.report(tx, [])
            del self.reported[tx]

    def finish(self, tx: Txn, committed: bool) -> None:
        self.stop_waiting(tx)
        self.held = [held for held in self.held if held.tx is not tx]

    def recover(self, tx: Txn) -> None:
        self.held += [Lock(tx, range(key, key + 1), True) for key in tx.writes]

    # A message to the detector is a waiter's id, its age and its blockers. A
    # message from the detector is the id of a victim.

    def report(self, tx: Txn, blockers: list[int]) -> None:
        self.reported[tx] = blockers
        self.tell(DETECTOR, [tx.id, tx.first_ts, *blockers])

    def tell(self, shard: int, numbers: list[int]) -> None:
        if shard == self.shard:
            self.after(0, lambda: self.receive(shard, numbers))
        else:
            self.send(shard, numbers)

    def receive(self, shard: int, numbers: list[int]) -> None:
        waiter, *edges = numbers
        if not edges:
            if (victim := self.transactions.get(waiter)) and victim in self.queue:
                self.kill(victim, "deadlock")
        elif len(edges) == 1:
            self.graph.get(waiter, {}).pop(shard, None)
            if not self.graph.get(waiter):
                self.graph.pop(waiter, None)
        else:
            self.graph.setdefault(waiter, {})[shard] = edges
            while cycle := self.path(waiter, waiter, set()):
                choose = max if self.spare_oldest else min
                chosen = choose(cycle, key=lambda n: next(iter(self.graph[n].values()))[0])
                for place in self.graph.pop(chosen):
                    self.tell(place, [chosen])

    def path(self, start: int, goal: int, seen: set[int]) -> list[int]:
        """Return the waiters on a path from start to goal, or [] if there is none."""
        seen.add(start)
        for _, *blockers in self.graph.get(start, {}).values():
            if goal in blockers:
                return [start]
            for blocker in blockers:
                if blocker not in seen and (rest := self.path(blocker, goal, seen)):
                    return [start, *rest]
        return []

    def reset(self, shard: int) -> None:
        for waits in self.graph.values():
            waits.pop(shard, None)
        if shard == DETECTOR:
            for tx, blockers in self.reported.items():
                self.report(tx, blockers)
