"""Reports what one call does: its prints, its lines and the fields of its controller."""

from __future__ import annotations

import enum
import io
import os
import sys
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from types import FrameType
from typing import Any

from interleave import Answer, Controller, Txn
from interleave_loader import STANDARD_LIBRARY

MAX_LINES, MAX_CHARACTERS = 50, 3000  # of a report; simulate shows fewer
MAX_ITEMS, MAX_DEPTH = 100, 8  # of a value
GIVEN_FIELDS = {*vars(Txn(0, 0, 0, 0)), *Controller.__annotations__, "random"}


def is_own(filename: str) -> bool:
    """Report whether a file is the user's."""
    return not filename.startswith(("<", STANDARD_LIBRARY))


class Named(int):
    """A key or the id of a transaction, which prints as it is called in the schedule."""

    name: str

    def __repr__(self) -> str:
        return getattr(self, "name", None) or int.__repr__(self)

    def __format__(self, spec: str) -> str:
        return format(int(self), spec) if spec else repr(self)


def named(number: bytes, name: str) -> Named:
    value = Named(number)
    value.name = name
    return value


class Prints(io.StringIO):
    """Keeps the beginning of what is printed, even by an endless loop."""

    def write(self, text: str) -> int:
        super().write(text[: max(0, MAX_LINES * MAX_CHARACTERS - self.tell())])
        return len(text)


class Tracer:
    """Traces one call, from its construction until end."""

    def __init__(self, main: str, controller: Controller | None, names: list[bytes]) -> None:
        self.main = main  # the file of the protocol
        self.tx: Txn | None = None  # of the call
        self.keys: dict[bytes, Named] = {}
        for kind, number, name in zip(names[::3], names[1::3], names[2::3]):
            if kind == b"key":
                self.keys[number] = named(number, name.decode())
            elif controller:
                self.tx = controller._interleave.open[int(number)]
                self.tx.id = named(number, name[1:].decode())
        self.executed: set[int] = set()
        self.place: tuple[int, str] | None = None  # of the answer
        self.returned: tuple[int, str] | None = None  # the latest return of any value
        self.passes_on: tuple[FrameType, int, Answer] | None = None  # the line that got it
        self.streams = sys.stdout, sys.stderr
        self.prints = sys.stdout = sys.stderr = Prints()
        sys.settrace(self.step)

    def key(self, number: bytes) -> int:
        return self.keys[number] if number in self.keys else int(number)

    def step(self, frame: FrameType, event: str, value: object) -> Callable[..., Any] | None:
        filename, line = frame.f_code.co_filename, frame.f_lineno
        if not is_own(filename):
            return None
        if event == "return":
            self.returned = line, filename
        if event == "line" and filename == self.main:
            self.executed.add(line)
        elif event == "return" and isinstance(value, Answer) and frame.f_back:
            # In "return self.read(tx)", it is read that has decided.
            if self.passes_on != (frame, line, value):
                self.place = line, filename
            self.passes_on = frame.f_back, frame.f_back.f_lineno, value
        return self.step

    def end(self, controller: Controller | None) -> bytes:
        """Return the lines of the report."""
        sys.settrace(None)
        lines = [f"print {text}" for text in self.prints.getvalue().splitlines()[:MAX_LINES]]
        if controller:
            lines += [f"state {text}" for text in state_of(controller)[:MAX_LINES]]
        if tx := self.tx:
            given = [f"{n}={describe(getattr(tx, n), ())}" for n in ("first_ts", "reads", "writes")]
            lines.append(f"state tx = {tx} (ts={tx.ts}, {', '.join(given)})")
        sys.stdout, sys.stderr = self.streams
        if self.place:
            lines.append(f"at {self.place[0]} {os.path.basename(self.place[1])}")
        lines = [line[:MAX_CHARACTERS] for line in lines]
        lines.append(" ".join(["executed", *map(str, sorted(self.executed))]))
        return "".join(line + "\n" for line in lines).encode(errors="backslashreplace")


def state_of(controller: Controller) -> list[str]:
    """Return a line for each field that the user has given to it or to a transaction."""
    shared = vars(type(controller)).items()
    fields = {n: v for n, v in shared if isinstance(v, (dict, list, set)) and n[:2] != "__"}
    fields.update(vars(controller))
    fields = {name: value for name, value in fields.items() if name not in GIVEN_FIELDS}
    for tx in list(controller._interleave.open.values()):
        fields.update({f"{tx}.{n}": v for n, v in vars(tx).items() if n not in GIVEN_FIELDS})
    lines = []
    for name, value in fields.items():
        try:
            text = " ".join(describe(value, (id(controller),)).splitlines())
        except Exception as error:  # The user's __repr__ may fail.
            text = f"({type(error).__name__})"
        lines.append(f"{name} = {text}")
    return lines


def describe(value: object, outer: tuple[int, ...]) -> str:
    """Is like repr, but shows the fields of an object, and no address. outer has its owners."""
    if id(value) in outer or len(outer) > MAX_DEPTH:
        return "…"
    outer = (*outer, id(value))

    def join(texts: list[str]) -> str:
        return ", ".join(texts[:MAX_ITEMS] + ["…"] * (len(texts) > MAX_ITEMS))

    def items(values: Iterable[object]) -> list[str]:
        return [describe(item, outer) for item, _ in zip(values, range(MAX_ITEMS + 1))]

    def pairs(mapping: Mapping[Any, Any]) -> list[tuple[str, str]]:
        return list(zip(items(mapping), items(mapping.values())))

    if isinstance(value, Mapping):
        return "{" + join([f"{key}: {item}" for key, item in pairs(value)]) + "}"
    if isinstance(value, (set, frozenset)):
        return "{" + join(sorted(items(value))) + "}"
    if isinstance(value, (list, deque)):
        return "[" + join(items(value)) + "]"
    if type(value) is tuple:
        return "(" + join(items(value)) + ")"
    if isinstance(value, enum.Enum):
        return str(value.name)
    if callable(value):
        return str(getattr(value, "__name__", type(value).__name__))
    kind: Any = type(value)
    if kind.__repr__ is not object.__repr__ and not hasattr(kind, "__dataclass_fields__"):
        return repr(value)
    names = [*getattr(kind, "__slots__", ()), *getattr(value, "__dict__", ())]
    if kind.__module__ == "interleave":  # A timer refers to the library's own state.
        names = []
    fields = [f"{n}={describe(getattr(value, n), outer)}" for n in names if hasattr(value, n)]
    return f"{kind.__name__}({join(fields)})"
