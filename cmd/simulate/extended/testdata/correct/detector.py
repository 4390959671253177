from interleave import GRANTED, Controller, abort, wait


class Detect(Controller, reads="locked"):
    def __init__(self):
        self.held = {}    # key -> {tx: exclusive}
        self.wants = {}   # tx -> op, in order of arrival
        self.armed = False

    def edges(self, tx):
        op = self.wants.get(tx)
        if not op:
            return []
        held = self.held.get(op.key, {})
        out = [o for o, x in held.items() if o is not tx and (x or op.exclusive)]
        if tx not in held:
            for o, w in self.wants.items():
                if o is tx:
                    break
                if w.key == op.key and (w.exclusive or op.exclusive):
                    out.append(o)
        return out

    def cycle(self, start):
        stack, seen = [[start]], set()
        while stack:
            path = stack.pop()
            for o in self.edges(path[-1]):
                if o is start:
                    return path
                if o not in seen:
                    seen.add(o)
                    stack.append(path + [o])
        return None

    def sweep(self):
        self.armed = False
        for tx in list(self.wants):
            while tx in self.wants and (found := self.cycle(tx)):
                victim = max(found, key=lambda t: t.first_ts)
                del self.wants[victim]
                self.kill(victim, "deadlock")

    def access(self, tx, op):
        self.wants[tx] = op
        if blockers := self.edges(tx):
            if not self.armed:
                self.armed = True
                self.after(0.05, self.sweep)
            return wait(blockers)
        del self.wants[tx]
        held = self.held.setdefault(op.key, {})
        held[tx] = op.exclusive or held.get(tx, False)
        return GRANTED

    def finish(self, tx, committed):
        self.wants.pop(tx, None)
        for key in tx.keys:
            self.held.get(key, {}).pop(tx, None)
