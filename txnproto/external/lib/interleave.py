"""Write a concurrency control protocol for Interleave: subclass Controller.

simulate runs its own copy of this library. A copy beside your protocol only
serves you, your editor and your type checker.
"""

from __future__ import annotations

import functools
import os
import random
from collections.abc import Callable, Iterable, Sequence
from typing import ClassVar, Literal, TypeVar

__all__ = ["GRANTED", "Answer", "Controller", "Op", "Timer", "Txn", "abort", "wait"]

_Value = TypeVar("_Value", bool, int, float, str)


class Txn:
    """One attempt of a transaction, on this shard. A retry is another Txn."""

    def __init__(self, number: int, ts: int, first_ts: int, attempt: int) -> None:
        self.id = number  # the same on all shards
        self.ts = ts  # when this attempt began; a smaller timestamp is older
        self.first_ts = first_ts  # when the first attempt began; retries keep it
        self.attempt = attempt  # counts from 1
        self.commit_ts = 0  # set before finish, under versions="by-commit"
        self.keys: set[int] = set()  # passed to access or recover, granted or not
        self.reads: set[int] = set()  # the keys of its granted reads
        self.writes: set[int] = set()  # the keys of its granted writes

    def __hash__(self) -> int:
        return self.id  # An address would give sets another order in each run.

    def __repr__(self) -> str:
        return f"T{self.id}"


class Op:
    """An operation on one key. It can both read and write, as rmw does."""

    __slots__ = ("exclusive", "key", "kind", "reads", "writes")

    def __init__(self, kind: str, key: int) -> None:
        self.kind = kind  # read, read-for-update, update, rmw, insert or delete
        self.key = key
        self.reads = kind != "update" and kind != "delete"
        self.writes = kind != "read" and kind != "read-for-update"
        self.exclusive = kind != "read"  # it writes, or announces a write

    def __repr__(self) -> str:
        return f"{self.kind} {self.key}"


class Answer:
    """What access, scan and prepare return: GRANTED, wait(...) or abort(...)."""

    def __init__(self, line: str) -> None:
        self._line = f"{line}\n".encode()

    def __repr__(self) -> str:
        return self._line.decode().strip()


GRANTED = Answer("granted")


def wait(blockers: Txn | Iterable[Txn] = ()) -> Answer:
    """Wait. The call is repeated when any of the blockers finishes, or on wake."""
    if isinstance(blockers, Txn):
        blockers = [blockers]
    return Answer(" ".join(["wait", *[_id(tx) for tx in blockers]]))


def abort(reason: str) -> Answer:
    """Abort the attempt, whose finish follows. The reasons, also for kill, are:

    deadlock, wait-die, wounded, no-wait, lock-timeout, cannot-lock, ts-order,
    validation, forward-validation, pending, write-conflict, ssi-pivot, cascade
    and leader-change. Controller.declare_reason adds one of your own.
    """
    return Answer(f"abort {_word(reason)}")


class Timer:
    """A callback that Controller.after has scheduled."""

    def __init__(self, shard: _Shard, number: int) -> None:
        self._shard, self._number = shard, number

    def cancel(self) -> None:
        """Cancel the callback, unless it has run."""
        if self._shard.timers.pop(self._number, None):
            _effect("cancel", self._number)


class Controller:
    """The concurrency control of one shard. Each shard has its own instance.

    Define access and finish. Class keywords are optional declarations, which
    the guide explains: class Mine(Controller, timestamps="per-request").
    """

    shard: int  # this shard, from 0
    shards: int
    now: float  # the virtual time, in seconds
    horizon: int  # timestamps up to this one were drawn under an earlier leader
    transactions: dict[int, Txn]  # those that are open on this shard, by id

    _declared: ClassVar[dict[str, str]] = {}
    _interleave: _Shard

    def __init_subclass__(
        cls,
        isolation: str | None = None,
        timestamps: Literal["none", "per-request", "per-attempt"] | None = None,
        versions: Literal["latest", "by-start", "by-commit"] | None = None,
        reads: Literal["asked", "locked", "final", "validated"] | None = None,
        writes: Literal["immediate", "deferrable", "at-prepare"] | None = None,
        latches: Literal["none", "install", "access", "release"] | None = None,
    ) -> None:
        names = ["isolation", "timestamps", "versions", "reads", "writes", "latches"]
        given = zip(names, [isolation, timestamps, versions, reads, writes, latches])
        cls._declared = cls._declared | {n: v for n, v in given if v is not None}

    # Methods to define.

    def access(self, tx: Txn, op: Op) -> Answer:
        """Decide whether tx may execute op now."""
        raise NotImplementedError("your class has no method access")

    def finish(self, tx: Txn, committed: bool) -> None:
        """Release all that tx holds or waits for. It has committed or aborted."""
        raise NotImplementedError("your class has no method finish")

    def prepare(self, tx: Txn) -> Answer:
        """Optional: validate tx at its commit.

        After GRANTED, tx can still abort on another shard, and others may read
        its writes at any time, even before finish.
        """
        return GRANTED

    def scan(self, tx: Txn, keys: range) -> Answer:
        """Optional: decide whether tx may read all keys of a range, which can be huge."""
        raise NotImplementedError

    def recover(self, tx: Txn) -> None:
        """Optional: on a new leader, protect tx.writes of a prepared tx again."""

    def receive(self, shard: int, numbers: list[int]) -> None:
        """Optional: handle a message from send. Those of one shard are in order."""

    def reset(self, shard: int) -> None:
        """Optional: another shard has a new leader, which has lost all state."""

    # Methods to call.

    def kill(self, tx: Txn, reason: str) -> bool:
        """Abort a transaction, whose finish then follows this call.

        Return False if it has prepared or finished. Under buffered writes, its
        coordinator is then asked to abort it, so wound-wait can be deferrable.
        """
        return self._interleave.ask("kill", _id(tx), _word(reason)) == 1

    def wake(self, tx: Txn) -> None:
        """Have the call of a waiting transaction repeated, after this one."""
        _effect("wake", _id(tx))

    def after(self, seconds: float, callback: Callable[[], object]) -> Timer:
        """Call callback after a delay in virtual time."""
        shard = self._interleave
        shard.last_timer += 1
        shard.timers[shard.last_timer] = callback
        _effect("after", shard.last_timer, round(seconds * 1e9))
        return Timer(shard, shard.last_timer)

    def send(self, shard: int, numbers: Iterable[int]) -> None:
        """Send non-negative integers to the controller of another shard."""
        _effect("send", shard, *numbers)

    def version(self, key: int) -> int:
        """Return the latest committed version of a key, or 0 for its initial state.

        It counts the writes, or is the writer's timestamp if you declare versions.
        """
        return self._interleave.ask("version", key)

    def oldest_ts(self) -> int:
        """Return the oldest timestamp that a running transaction may have."""
        return self._interleave.ask("oldest")

    def count(self, checks: int = 0, steps: int = 0) -> None:
        """Charge CPU time for work, instead of the default cost of this call."""
        _effect("work", checks, steps)

    @functools.cached_property
    def random(self) -> random.Random:
        """Random numbers that follow from the seed of the run."""
        return random.Random(self._interleave.seed)

    def param(self, name: str, default: _Value, allowed: Sequence[_Value] = ()) -> _Value:
        """In __init__, declare a parameter for --param, and return its value.

        allowed has the lowest and the highest number, or all choices of a str:
        self.limit = self.param("limit", 3, (0, 100))
        """
        given = self._interleave.params
        if given is None:
            kinds = {bool: "bool", int: "int", float: "float", str: "choice"}
            kind = kinds[type(default)]
            _effect("param", _word(name), kind, *[_word(v) for v in (default, *allowed)])
            return default
        if name not in given:
            raise ValueError(f"parameter {name} must be declared in every __init__")
        if isinstance(default, bool):
            return given[name] == "true"
        return type(default)(given[name])

    def declare_reason(self, name: str, definition: str) -> None:
        """In __init__, declare an abort reason of your own."""
        if self._interleave.params is None:
            _effect("reason", _word(name), *definition.split())

    def data_file(self, name: str) -> str:
        """In __init__, declare a file beside the protocol, and return its path.

        An edit of the file then counts as an edit of the protocol. A file that
        you open at the top or in __init__ needs no declaration.
        """
        path = os.path.join(os.environ["INTERLEAVE_DIRECTORY"], name)
        open(path, "rb").close()  # The library notices every file that is opened.
        return path


# The rest of this file speaks the line protocol, and is of no concern to a protocol.

_effects: list[bytes] = []


def _id(tx: Txn) -> str:
    if not isinstance(tx, Txn):
        raise TypeError(f"got {tx!r}: want a transaction")
    return f"{tx.id:d}"


def _word(value: object) -> str:
    text = str(value).lower() if isinstance(value, bool) else str(value)
    if text.split() != [text]:
        raise ValueError(f"got {text!r}: want one word")
    return text


def _effect(*words: object) -> None:
    # In a replay, str gives a key or an id its name in the schedule.
    texts = [f"{word:d}" if isinstance(word, int) else str(word) for word in words]
    _effects.append(" ".join(texts).encode() + b"\n")


class _Shard:
    """What the library keeps for a controller."""

    def __init__(self, seed: int, params: dict[str, str] | None, reply: Callable[[], int]) -> None:
        self.seed = seed
        self.params = params  # None for the instance that only makes the declarations
        self.reply = reply  # sends the effects, and returns the reply to the last
        self.open: dict[int, Txn] = {}
        self.timers: dict[int, Callable[[], object]] = {}
        self.last_timer = 0

    def ask(self, *words: object) -> int:
        if self.params is None:
            return 0
        _effect(*words)
        return self.reply()
