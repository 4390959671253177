"""Looks for the harm of a protocol on the real engine, without the explorer of simulate test."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

# A run that takes this many seconds has hung. The long ones take about five.
LIMIT = 600

SHORT = "--replication quorum --distribution uniform --warmup 0s --extend none "
QUORUM = SHORT + "--requests 800 "
MIXED = "--ops 3 --read 0.5 --update 0.3 --rmw 0.2 --clients 8 "
SLOW = "--workload-param op-think=exp:3ms "
# Locks are taken in the order of their keys and never upgraded, so no deadlock is possible.
# A timeout then shows a lost wakeup, unless it is shorter than a queue takes.
ORDERED = QUORUM + "--keys 12 --ops 3 --clients 12 --workload-param order=by-key"
STEADY = [
    QUORUM + MIXED + "--keys 6",
    QUORUM + MIXED + SLOW + "--keys 9 --pipeline --network exp:1ms",
    QUORUM + "--keys 30 --ops 4 --read 0.5 --update 0.5 --clients 8",
    QUORUM + SLOW + "--keys 6 --ops 2 --read 0.5 --update 0.3 --clients 8 "
    "--workload-param read-for-update=0.2",
    SHORT + "--requests 200 --keys 1 --ops 1 --read 0.3 --update 0.7 --clients 48 --shards 1",
    # Some transactions stall while many others commit.
    QUORUM + "--keys 3 --clients 6 --classes a:1:ops=3,read=0.7,update=0.3,op-think=exp:100ms;"
    "b:30:ops=1,update=1",
    QUORUM + "--keys 4 --ops 2 --read 0.4 --update 0.4 --rmw 0.2 --clients 8 "
    "--attempt-timeout 8ms --loss 0.02 --loss-recovery timeout",
    ORDERED,
]
# Thresholds, leaks and clean-ups need many requests and keys. These runs share neither their
# workloads nor their seeds with those of simulate test, and each controller sees more requests.
LONG = "--replication quorum --distribution zipfian --warmup 0s --extend none --shards 1 "
LONG += "--seed 7 --requests 15000 "
LONG_ROWS = LONG + "--ops 4 --clients 24"
LONG_SCANS = LONG + SLOW + "--keys 1000 --theta 0.5 --ops 3 --clients 32 "
LONG_SCANS += "--read 0.2 --scan 0.3 --update 0.5 --workload-param scan-length-max=4"
KILLS = ",".join(f"kill:leader{i % 3}@{60 + 110 * i}ms+40ms" for i in range(18))
LEADER_CHANGES = (
    "--distribution uniform --keys 8 --ops 2 --read 0.5 --update 0.1 --rmw 0.4 --clients 8 "
    "--election-timeout 10ms --rpc-timeout 20ms --backoff-max 3ms --warmup 10ms --duration 2100ms "
    f"--extend none --fault {KILLS}"
)
FUZZ_CASES = 8
REFUSED = 2  # the exit code of a run that cannot start


def harm(simulate: str, protocol: Path) -> str:
    """Return the command of the first simulation that shows harm, or ""."""
    source = protocol.read_text()
    faulty = [LEADER_CHANGES] if "def recover" in source else []
    runs = STEADY + faulty
    if "writes=" in source:
        runs += [run + " --write-path buffered" for run in STEADY[:3] + faulty]
    runs += [LONG_ROWS, LONG_SCANS] if "def scan" in source else [LONG_ROWS]
    commands = [f"run --format json {run}" for run in runs]
    for command in [*commands, f"fuzz --seed 2 --runs {FUZZ_CASES}"]:
        args = [simulate, *command.split(), "--jobs", "1", "--protocol", str(protocol)]
        try:
            done = subprocess.run(args, capture_output=True, timeout=LIMIT)
        except subprocess.TimeoutExpired:
            return command
        if done.returncode == REFUSED:
            raise RuntimeError(f"{protocol}: {done.stderr.decode()}")
        if done.returncode:
            return command
        if command.endswith(ORDERED):
            run = json.loads(done.stdout)["runs"][0]
            if run["deadlocks"] or (run.get("aborts") or {}).get("lock-timeout"):
                return command
    return ""
