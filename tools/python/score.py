"""Measures how many mutants of correct protocols simulate test finds; see scripts/mutation-score.

Each mutant that passes also runs in hostile simulations. The exit code is 1 if these show that
one is harmful. The directory of --out keeps the mutants and their verdicts, and so resumes.
"""

from __future__ import annotations

import argparse
import hashlib
import random
import subprocess
import sys
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from hostile import harm
from mutants import Mutant, mutants

LAST_PROPERTY = b"fuzz"  # What follows it cannot fail the test.


def first_failure(simulate: str, protocol: Path) -> str:
    """Return the line of the first property that fails, or ""."""
    args = [simulate, "test", str(protocol)]
    with subprocess.Popen(args, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as test:
        assert test.stdout
        for line in test.stdout:
            failed = line.startswith(b"FAILED")
            if failed or line.split()[1:2] == [LAST_PROPERTY]:
                test.terminate()
                return str(line, "utf-8").strip() if failed else ""
    raise RuntimeError(f"{' '.join(args)} has exited with {test.returncode}")


def cached(verdict: Path, find: Callable[[], str]) -> str:
    if not verdict.exists():
        partial = verdict.with_suffix(".partial")
        partial.write_text(find())
        partial.replace(verdict)
    return verdict.read_text()


def digest(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()[:10]


class Scorer:
    def __init__(self, simulate: str, out: Path) -> None:
        self.simulate, self.out = simulate, out
        self.build = digest(Path(simulate).read_bytes())

    def judge(self, name: str, mutant: Mutant) -> str:
        """Return failed, harmful or passed."""
        path = self.out / f"{name}_{digest(mutant.source.encode())}.py"
        path.write_text(mutant.source)
        path.with_suffix(".change").write_text(f"{mutant.place}, {mutant.change}\n")
        verdict = path.with_suffix(f".{self.build}.test")
        if cached(verdict, lambda: first_failure(self.simulate, path)):
            return "failed"
        # These do not depend on simulate test, so they stay valid while you improve it.
        command = cached(path.with_suffix(".harm"), lambda: harm(self.simulate, path))
        if command:
            print(f"{path} passes, but {mutant.change} breaks\n  simulate {command}", flush=True)
        return "harmful" if command else "passed"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--simulate", required=True, help="the executable")
    parser.add_argument("--out", type=Path, required=True)
    parser.add_argument("--sample", type=int, default=10**9, help="the most mutants of a protocol")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("protocols", nargs="+", type=Path)
    args = parser.parse_args()
    args.out.mkdir(parents=True, exist_ok=True)
    scorer = Scorer(args.simulate, args.out)

    originals = [(path.stem, Mutant("", "nothing", path.read_text())) for path in args.protocols]
    drawn = [(name, m) for name, original in originals for m in mutants(original.source)]
    total = len(drawn)
    random.Random(1).shuffle(drawn)
    drawn = [
        (name, mutant)
        for i, (name, mutant) in enumerate(drawn)
        if sum(other == name for other, _ in drawn[:i]) < args.sample
    ]
    with ThreadPoolExecutor(args.jobs) as pool:
        for path, verdict in zip(args.protocols, pool.map(lambda j: scorer.judge(*j), originals)):
            if verdict != "passed":
                parser.error(f"{path} is not allowed: want a protocol that passes everything")
        counts = Counter(pool.map(lambda job: (job[0], scorer.judge(*job)), drawn))

    print(f"{len(drawn)} of {total} mutants\n{'':24}{'fail':>8}{'pass':>8}{'harmful':>9}")
    for name in [path.stem for path in args.protocols]:
        failed, passed, harmful = (counts[name, v] for v in ("failed", "passed", "harmful"))
        print(f"{name:24}{failed:8}{passed + harmful:8}{harmful:9}")
    return int(any(verdict == "harmful" for _, verdict in counts))


if __name__ == "__main__":
    sys.exit(main())
