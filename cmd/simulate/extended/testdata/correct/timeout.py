from interleave import GRANTED, Controller, abort, wait

PATIENCE = 2.0


class Timeout(Controller, reads="locked", writes="immediate"):
    """Locks with a timeout."""

    def __init__(self):
        self.held = {}  # key -> {tx: exclusive}
        self.sleepers = {}  # tx -> (key, deadline, timer)

    def access(self, tx, op):
        held = self.held.setdefault(op.key, {})
        if not any(o is not tx and (x or op.exclusive) for o, x in held.items()):
            held[tx] = op.exclusive or held.get(tx, False)
            self.rise(tx)
            return GRANTED
        if tx not in self.sleepers:
            timer = self.after(PATIENCE, lambda: self.wake(tx))
            self.sleepers[tx] = (op.key, self.now + PATIENCE, timer)
        if self.now >= self.sleepers[tx][1] - 1e-6:
            return abort("lock-timeout")
        return wait()

    def rise(self, tx):
        if tx in self.sleepers:
            self.sleepers.pop(tx)[2].cancel()

    def finish(self, tx, committed):
        self.rise(tx)
        for key in tx.keys:
            self.held[key].pop(tx, None)
        for other, (key, _, _) in self.sleepers.items():
            if key in tx.keys:
                self.wake(other)
