"""Serves the text of an editor, in Pyodide. interpreter_js.go is the other side."""

from __future__ import annotations

import contextlib
import linecache
import os
import traceback
from collections.abc import Callable, Iterator
from typing import NoReturn

from interleave import _effects
from interleave_loader import Loader
from interleave_portable import check
from interleave_server import Server


class ExitError(BaseException):
    """Takes the place of the end of a process."""


class TextLoader(Loader):
    """A text has no modules of its own, and must leave the interpreter as it is."""

    def ignore_bytecode(self) -> None:
        pass

    def protect_imports(self) -> None:
        pass


class Session:
    """Is both a child and its channel. It runs only during a call of start or step."""

    def __init__(self, ask: Callable[[str], str]) -> None:
        self.ask = ask  # takes the lines up to a question, and returns the answer, or ""
        self.written: list[bytes] = []
        self.server = Server(self)

    def start(self, path: str, text: str) -> str:
        """Return the greeting and the declaration."""
        _effects.clear()
        os.environ["INTERLEAVE_DIRECTORY"] = os.getcwd()
        with open(path, "w", encoding="utf-8") as file:  # in memory
            file.write(text)
        linecache.clearcache()

        def declare() -> None:
            self.write(b"interleave 1\n")
            self.loader = TextLoader(path)
            check(path, text)
            self.server.declare(self.loader)

        return self.run(declare)

    def step(self, requests: str) -> str:
        """Return the reply to some lines."""
        return self.run(
            lambda: self.server.serve(self.loader, iter(requests.encode().splitlines()))
        )

    def run(self, work: Callable[[], None]) -> str:
        with contextlib.suppress(ExitError):
            try:
                work()
            except ExitError:
                raise
            except KeyboardInterrupt as error:  # from the worker, after a time limit
                text = "it has not returned in time: is this loop endless?"
                self.server.fail("hang", text, traceback.extract_tb(error.__traceback__))
            except BaseException as error:
                self.server.fail_with(error)
        return self.take()

    def take(self) -> str:
        text, self.written = b"".join(self.written).decode(errors="replace"), []
        return text

    def write(self, message: bytes) -> None:
        self.written.append(message)

    def lines(self) -> Iterator[bytes]:
        while answer := self.ask(self.take()):
            yield answer.encode()

    def exit(self, last: bytes) -> NoReturn:
        self.write(last)
        raise ExitError
