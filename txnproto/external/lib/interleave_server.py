"""Answers the requests of simulate with the controllers of a file."""

from __future__ import annotations

import os
import traceback
from collections.abc import Callable, Iterator, Sequence
from typing import NoReturn, Protocol

from interleave import GRANTED, Answer, Controller, Op, Txn, _effect, _effects, _Shard
from interleave_loader import Loader, reuse_generated_code
from interleave_tracer import Tracer, is_own

OPTIONAL = ["prepare", "scan", "recover", "receive", "reset"]


class Connection(Protocol):
    def lines(self) -> Iterator[bytes]: ...
    def write(self, message: bytes) -> None: ...
    def exit(self, last: bytes) -> NoReturn: ...


class Server:
    def __init__(self, channel: Connection) -> None:
        self.channel = channel
        self.lines = channel.lines()
        self.controllers: dict[bytes, Controller] = {}
        self.request: list[bytes] = []  # the one in progress
        self.tracer: Tracer | None = None  # of that request

    def write(self, last: bytes) -> None:
        if self.tracer and last:
            last = self.end_trace() + last
        if _effects:
            last = b"".join(_effects) + last
            _effects.clear()
        self.channel.write(last)

    def end_trace(self) -> bytes:
        tracer, self.tracer = self.tracer, None
        return tracer.end(self.controllers.get(self.request[1])) if tracer else b""

    def await_number(self) -> int:
        self.write(b"")
        return int(next(self.lines, None) or self.channel.exit(b""))

    def create(self, cls: type[Controller], setup: list[bytes] | None) -> Controller:
        """setup is None for the instance that only makes the declarations."""
        words = [word.decode() for word in setup or b"0 0 1 0 0".split()]
        params = dict(zip(words[5::2], words[6::2])) if setup else None
        c = cls.__new__(cls)
        now, c.shard, c.shards, c.horizon, seed = map(int, words[:5])
        c.now = now / 1e9
        c._interleave = _Shard(seed, params, self.await_number)
        c.transactions = c._interleave.open
        cls.__init__(c)
        return c

    def declare(self, loader: Loader) -> None:
        cls = loader.load()
        reuse_generated_code()
        self.create(cls, None)  # Its constructor declares the parameters and the reasons.
        _effects[:] = [line for line in _effects if line.startswith((b"param ", b"reason "))]
        for name, value in cls._declared.items():
            _effect(name, *str(value).split())
        for name in OPTIONAL:
            if getattr(cls, name) is not getattr(Controller, name):
                _effect("method", name)
        _effect("method", "trace")
        loader.declare_files()
        self.write(b"ready\n")

    def serve(
        self, loader: Loader, requests: Iterator[bytes], key: Callable[[bytes], int] = int
    ) -> None:
        controllers = self.controllers
        for line in requests:
            words = self.request = line.split()
            name = words[0]
            if name == b"access":  # the most frequent call
                c = controllers[words[1]]
                tx = c._interleave.open[int(words[3])]
                op = Op(words[4].decode(), key(words[5]))
                c.now = int(words[2]) / 1e9
                tx.keys.add(op.key)
                answer = c.access(tx, op)
                self.write(line_of(answer, c.access) if answer is not GRANTED else b"granted\n")
                if answer is GRANTED:
                    if op.reads:
                        tx.reads.add(op.key)
                    if op.writes:
                        tx.writes.add(op.key)
            elif name == b"begin":
                tx = Txn(*map(int, words[2:]))
                controllers[words[1]]._interleave.open[tx.id] = tx
            elif name == b"new":
                controllers[words[1]] = self.create(loader.load(), words[2:])
                self.write(b"ok\n")
            elif name == b"drop":
                del controllers[words[1]]
            elif name == b"trace":
                request = next(requests)
                self.tracer = Tracer(loader.code.co_filename, controllers.get(words[1]), words[2:])
                self.serve(loader, iter([request]), self.tracer.key)
            else:
                c = controllers[words[1]]
                c.now = int(words[2]) / 1e9
                self.write(call(c, name, int(words[3]), words[4:], key))

    def fail_with(self, error: BaseException) -> NoReturn:
        lines = traceback.format_exception_only(type(error), error)
        if isinstance(error, SyntaxError):  # The first line must say what is wrong.
            lines.insert(0, lines.pop())
        self.fail("error", "".join(lines).strip(), traceback.extract_tb(error.__traceback__))

    def fail(self, word: str, text: str, stack: Sequence[traceback.FrameSummary]) -> NoReturn:
        """Report an error with the innermost lines of the user's code, and exit."""
        own = [f for f in stack if is_own(f.filename)]
        for f in own[:-4:-1]:
            text += f"\n{os.path.basename(f.filename)}:{f.lineno} in {f.name}: {f.line}"
        if self.tracer:  # Without a line of the user's, the error is in what a method has returned.
            raised = (own[-1].lineno or 0, own[-1].filename) if own else None
            self.tracer.place = raised or self.tracer.returned
        self.channel.exit(self.end_trace() + f"{word} {text}\n".encode(errors="replace"))


def call(
    c: Controller, name: bytes, number: int, args: list[bytes], key: Callable[[bytes], int]
) -> bytes:
    """Make any call but access, and return the last line of its reply."""
    shard = c._interleave
    if name == b"finish":
        tx = shard.open.pop(number)
        tx.commit_ts, tx.writes = int(args[1]), set(map(key, args[2:]))
        c.finish(tx, args[0] == b"committed")
    elif name == b"prepare":
        tx = shard.open[number]
        tx.writes = set(map(key, args))
        return line_of(c.prepare(tx), c.prepare)
    elif name == b"scan":
        return line_of(c.scan(shard.open[number], range(*map(int, args))), c.scan)
    elif name == b"recover":
        tx = shard.open[number]
        tx.keys, tx.writes = set(map(key, args)), set(map(key, args))
        c.recover(tx)
    elif name == b"timer":
        shard.timers.pop(number)()
    elif name == b"receive":
        c.receive(number, [int(word) for word in args])
    else:
        c.reset(number)
    return b"ok\n"


def line_of(answer: object, method: Callable[..., object]) -> bytes:
    if isinstance(answer, Answer):
        return answer._line
    code = method.__code__
    hint = "is a return missing?" if answer is None else "see the returns of this method"
    raise TypeError(
        f"{code.co_name} returned {answer!r}: want GRANTED, wait(...) or abort(...)\n"
        f"{os.path.basename(code.co_filename)}:{code.co_firstlineno}: {hint}"
    )
