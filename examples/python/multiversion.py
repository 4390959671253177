"""Multiversion timestamp ordering (Reed 1983). The simulator stores the versions."""

from collections import defaultdict
from typing import Optional

from interleave import GRANTED, Answer, Controller, Op, Txn, abort, wait


class Version:
    def __init__(self, ts: int, writer: Optional[Txn]) -> None:
        self.ts, self.read_ts = ts, ts
        self.writer = writer  # None once it is committed


class Multiversion(Controller, versions="by-start", reads="final", writes="deferrable"):
    def __init__(self) -> None:
        self.versions: defaultdict[int, list[Version]] = defaultdict(lambda: [Version(0, None)])

    def access(self, tx: Txn, op: Op) -> Answer:
        if tx.ts <= self.horizon:
            return abort("leader-change")
        versions = self.versions[op.key]
        visible = max((v for v in versions if v.ts <= tx.ts), key=lambda v: v.ts)
        if visible.writer is tx:
            return GRANTED
        if op.reads:
            if visible.writer:
                return wait(visible.writer)
            visible.read_ts = max(visible.read_ts, tx.ts)
        if op.writes:
            if tx.ts < visible.read_ts:  # A younger reader should have seen this write.
                return abort("ts-order")
            versions.append(Version(tx.ts, tx))
        return GRANTED

    def recover(self, tx: Txn) -> None:
        for key in tx.writes:
            self.versions[key].append(Version(tx.ts, tx))

    def finish(self, tx: Txn, committed: bool) -> None:
        for key in tx.keys:
            versions = self.versions[key]
            for own in [v for v in versions if v.writer is tx]:
                own.writer = None
                if not committed or key not in tx.writes:
                    versions.remove(own)
            if len(versions) > 16:
                self.collect_garbage(versions)

    def collect_garbage(self, versions: list[Version]) -> None:
        oldest = self.oldest_ts()
        needed = max(v.ts for v in versions if v.ts < oldest and not v.writer)
        versions[:] = [v for v in versions if v.ts >= needed or v.writer]
