"""Carries lines through the pipes, or through shared memory. channel.go has the rules."""

from __future__ import annotations

import mmap
import os
import sys
import time
from collections.abc import Iterator
from typing import NoReturn

LENGTH, HOST_BLOCKED, CHILD_BLOCKED, ACCEPTED = range(4)
DATA, BYTES = 16, 4096
POLL_SECONDS = 200e-6


def map_buffer() -> mmap.mmap:
    """Return the shared buffer, or else a private one, in which no request ever arrives."""
    path = os.environ.pop("INTERLEAVE_BUFFER_1", "")
    # Python has no memory barriers, so it relies on the order that x86 guarantees.
    if path.startswith(f"/proc/{os.getppid()}/") and os.uname().machine == "x86_64":
        try:
            with open(path, "r+b") as file:
                return mmap.mmap(file.fileno(), BYTES)
        except OSError:
            pass
    return mmap.mmap(-1, BYTES)


class Channel:
    """Takes over the standard streams: the protocol gets no input, and prints to stderr."""

    def __init__(self) -> None:
        self.requests = open(os.dup(0), "rb")
        self.replies = open(os.dup(1), "wb", buffering=0)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        sys.stdout.reconfigure(line_buffering=True, errors="backslashreplace")  # type: ignore[union-attr]
        self.buffer = map_buffer()
        self.header = memoryview(self.buffer).cast("i")
        self.header[ACCEPTED] = 1
        self.shared = False  # whether the latest message was in the buffer
        if os.name == "posix":
            os.register_at_fork(after_in_child=self.leave)

    def leave(self) -> None:
        """Keep a forked process from replying, and from holding the pipes open."""
        self.shared, self.header = False, memoryview(bytearray(DATA)).cast("i")
        with open(os.devnull, "r+b") as nothing:
            for pipe in (self.requests, self.replies):
                os.dup2(nothing.fileno(), pipe.fileno(), inheritable=False)

    def write(self, message: bytes) -> None:
        end = DATA + len(message)
        if self.shared and end <= BYTES:
            self.buffer[DATA:end] = message
            self.header[LENGTH] = DATA - end
            if self.header[HOST_BLOCKED]:
                self.replies.write(b"\n")
        else:
            self.shared = False
            self.write_to_pipe(message)

    def write_to_pipe(self, message: bytes) -> None:
        while message:
            message = message[self.replies.write(message) :]

    def exit(self, last: bytes) -> NoReturn:
        try:
            self.write_to_pipe(last)
        finally:
            os._exit(1 if last else 0)

    def lines(self) -> Iterator[bytes]:
        header, buffer, clock = self.header, self.buffer, time.monotonic
        while True:
            length = header[LENGTH]
            if length <= 0 and self.shared:
                deadline = clock() + POLL_SECONDS
                while (length := header[LENGTH]) <= 0 and clock() < deadline:
                    os.sched_yield()
                if length < 0:
                    self.replies.write(b"\n")
            self.shared = length > 0
            if length > 0:
                message = buffer[DATA : DATA + length]
                header[LENGTH] = 0
                yield from message.splitlines()
                continue
            header[CHILD_BLOCKED] = 1
            line = self.requests.readline()
            header[CHILD_BLOCKED] = 0
            if not line:
                return
            if line != b"\n":
                yield line
