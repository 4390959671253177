//go:build slow

package external

import (
	"path/filepath"
	"testing"

	"interleave/internal/testutil/platform"
)

// generatedClasses fails to load if it sees what another shard has done to its classes.
const generatedClasses = `
from dataclasses import dataclass, field
from typing import NamedTuple
from interleave import Controller

class Pair(NamedTuple):
    key: int
    seen: list[int] = []

@dataclass(frozen=True, order=True)
class Lock:
    key: int
    holders: list[int] = field(default_factory=lambda: shared)

shared = []

class Mine(Controller):
    def __init__(self):
        assert Lock(1) < Lock(2) and Lock(1) == Lock(1, []), Lock(1)
        assert Pair(1) == (1, []) and isinstance(Pair(1), Pair), Pair(1)
        Lock(1).holders.append(1)
        Pair(1).seen.append(1)
        assert shared == [1]
`

// threeShards fails if anything is compiled after the first shard has started.
const threeShards = `
import sys
from interleave_browser import Session
session = Session(lambda lines: "")
said = session.start(sys.argv[1], """` + generatedClasses + `""")
assert said.endswith("ready\n"), said
compiled = []
for shard in range(3):
    said = session.step(f"new {shard} 0 {shard} 3 0 1")
    assert said == "ok\n", said
    sys.addaudithook(lambda event, args: event == "compile" and compiled.append(args[0]))
assert not compiled, compiled
`

func TestShardsShareOnlyTheCodeOfGeneratedClasses(t *testing.T) {
	for _, command := range []string{"python3.9", "python3", "python3.14"} {
		t.Run(command, func(t *testing.T) {
			if ok, said := accepts(platform.Python(t, command), threeShards, filepath.Join(t.TempDir(), "mine.py")); !ok {
				t.Error(said)
			}
		})
	}
}
