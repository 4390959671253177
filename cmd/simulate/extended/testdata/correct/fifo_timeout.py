from interleave import GRANTED, Controller, abort, wait


class Fifo(Controller, reads="locked", writes="immediate"):
    def __init__(self):
        self.held = {}   # key -> {tx: exclusive}
        self.line = {}   # key -> [(tx, exclusive)]
        self.timers = {}

    def free(self, tx, key, exclusive):
        held = self.held.get(key, {})
        if any(o is not tx and (exclusive or x) for o, x in held.items()):
            return False
        if tx in held:
            return True
        for o, x in self.line.get(key, []):
            if o is tx:
                break
            if exclusive or x:
                return False
        return True

    def access(self, tx, op):
        line = self.line.setdefault(op.key, [])
        if self.free(tx, op.key, op.exclusive):
            line[:] = [r for r in line if r[0] is not tx]
            held = self.held.setdefault(op.key, {})
            held[tx] = op.exclusive or held.get(tx, False)
            if tx in self.timers:
                self.timers.pop(tx).cancel()
            return GRANTED
        if (tx, op.exclusive) not in line:
            line.append((tx, op.exclusive))
            self.timers[tx] = self.after(0.05, lambda: self.kill(tx, "lock-timeout"))
        return wait()

    def finish(self, tx, committed):
        if tx in self.timers:
            self.timers.pop(tx).cancel()
        for key in sorted(tx.keys):
            self.held.get(key, {}).pop(tx, None)
            line = self.line[key] = [r for r in self.line.get(key, []) if r[0] is not tx]
            for o, x in line:
                if self.free(o, key, x):
                    self.wake(o)
