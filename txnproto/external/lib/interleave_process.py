"""Serves a file as a child process of simulate."""

from __future__ import annotations

import os
import select
import sys
import threading
import time
import traceback
from typing import Any, NoReturn

from interleave_channel import Channel
from interleave_loader import Loader
from interleave_server import Server

NO_DEBUGGER = (
    "a debugger cannot run here, because a protocol has no standard input: "
    "use print, and replay the case with simulate schedule"
)
# A call that uses less CPU time than this in a second is not waiting for a CPU.
ASLEEP = 0.001


def watch(server: Server, thread: int, call_limit: int, start_limit: int) -> NoReturn:
    """Report a call that does not return. Only its own time counts, not the machine's load."""
    seen, seconds = server.request, 0.0
    while seconds < (limit := call_limit if seen else start_limit):
        before = time.process_time()
        time.sleep(1)
        frame, used = sys._current_frames()[thread], time.process_time() - before
        if server.request is not seen:
            seen, seconds = server.request, 0
        elif frame.f_code is not Channel.lines.__code__ and not is_output_blocked():
            seconds += used if used > ASLEEP else 1
    text = f"it has not returned for {limit}s: is this loop endless?"
    if seen and any(f.f_code is Loader.load.__code__ for f, _ in traceback.walk_stack(frame)):
        text = (
            f"the file and its modules run again for each shard, and took over {limit}s: "
            "do less work at their top level"
        )
    server.fail("hang", text, traceback.extract_stack(frame))


def is_output_blocked() -> bool:
    """Report whether the reader of the prints has stopped, as a pager does."""
    return os.name == "posix" and not select.select([], [2], [], 0.1)[1]


def main(path: str, call_limit: int, start_limit: int) -> None:
    """Serve a file. The limits are in seconds."""
    server = Server(Channel())

    def audit(event: str, args: tuple[Any, ...]) -> None:
        if event == "open":
            loader.notice(args)
        elif event == "pdb.Pdb" and sys.stdin is sys.__stdin__:
            caller = sys._getframe(1)
            if caller.f_locals.get("stdin") is None:  # A remote debugger has its own input.
                server.fail("error", NO_DEBUGGER, traceback.extract_stack(caller))

    limits = [server, threading.get_ident(), call_limit, start_limit]
    threading.Thread(target=watch, args=limits, daemon=True).start()
    try:
        server.write(b"interleave 1\n")
        loader = Loader(path)
        sys.addaudithook(audit)
        server.declare(loader)
        server.serve(loader, server.lines)
    except BaseException as error:  # sys.exit is an error too.
        server.fail_with(error)
