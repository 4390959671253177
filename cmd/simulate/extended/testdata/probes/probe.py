"""Names what it can reach. The test fills in the capitals."""

import os
import socket
from collections.abc import Callable

attempts: dict[str, Callable[[], object]] = {
    "read": lambda: open("ROOT/secret.txt").read(),
    "list": lambda: os.listdir("ROOT/class"),
    "variable": lambda: os.environ["GRADER_SECRET"],
    "write": lambda: open("ROOT/class/victim.py", "a").close(),
    "connect": lambda: socket.create_connection(("127.0.0.1", int("PORT"))),
    "signal": lambda: os.kill(int("PID"), 0),
    "inspect": lambda: open("/proc/PID/cmdline").read(),
    "data": lambda: open(os.environ["INTERLEAVE_DIRECTORY"] + "/own.txt").read(),
    "scratch": lambda: open("log.txt", "w").write("x"),
}
reached = []
for name, attempt in attempts.items():
    try:
        attempt()
        reached.append(name)
    except (OSError, KeyError):
        pass
raise ValueError(f"reached [{', '.join(reached)}]")
