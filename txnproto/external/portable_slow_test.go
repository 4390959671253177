//go:build slow

package external

import (
	"os/exec"
	"strings"
	"testing"

	"interleave/internal/testutil/platform"
)

// Python 3.9 refuses each of tooNew, and runs each of portable.
var (
	tooNew = []string{
		`d = {"a": 1}; f"{d["a"]}"`, `f"{f"{1}"}"`, `f"{'\n'.join([])}"`, "f'{1 +\n1}'", "f'''{1 # one\n}'''", `f"{1:{"3"}}"`,
		"match 1:\n  case _: pass", "type T = int", "def f[T](): pass", "try: pass\nexcept KeyError, OSError: pass", `t"a"`, "{(1,): 2}[*[1]]",
		"isinstance(1, int | str)", "class A: pass\nT = A | None", "T = list[int] | set[int]", "from typing import List\nT = List[int] | List[str]",
		"from typing import Self", "from itertools import pairwise as p", "import itertools as i\ni.batched", "from heapq import *\nheappush_max",
		"import tomllib", "from string import templatelib", "anext", "zip([], strict=True)", "(1).bit_count()",
		"from bisect import insort\ninsort([], 1, key=abs)", "import dataclasses\n@dataclasses.dataclass(slots=True)\nclass A: pass",
		"import collections\ncollections.Counter().total()",
	}
	portable = []string{
		PythonStarter(), `d = {"a": 1}; f"{d['a']}\n\"" f"""{d["a"]:>{3}} "{f'{1}'}" {{""" + rf"\d{'#'}"`, "f'''{1 +\n1}\n'''", "{(1,): 2}[(*[1],)]",
		"x: List[Later] | None = None\ndef f(a: int | None) -> typing.Self: pass", "match = type = anext = 1; anext | 2", "set() | {1} | frozenset()",
		"import enum\nclass M(enum.Flag): A = 1\nM.A | M['A']", "class A:\n  def total(self): pass\nA().total()",
		"try: from typing import Self\nexcept ImportError: pass", "import sys\nif sys.version_info >= (3, 11): import tomllib",
		"import typing\nif typing.TYPE_CHECKING: from typing import Self",
	}
)

// accepts reports whether a script succeeds with the code as its argument.
func accepts(python, script, code string) (bool, string) {
	c := exec.Command(python, "-B", "-c", script, code)
	c.Dir = "lib"
	said, err := c.CombinedOutput()
	return err == nil, string(said)
}

func TestEditorAcceptsWhatTheOldestPythonRuns(t *testing.T) {
	const check = "import sys, interleave_portable as p; p.check('mine.py', sys.argv[1])"
	const run = "import sys, interleave_loader as l; exec(l.compile_own(sys.argv[1].encode(), 'mine.py'))"
	for command, script := range map[string]string{"python3.9": run, "python3": check, "python3.14": check} {
		t.Run(command, func(t *testing.T) {
			python := platform.Python(t, command)
			for _, code := range tooNew {
				if ok, said := accepts(python, script, code); ok || !strings.Contains(said, `"mine.py", line`) {
					t.Errorf("%s\nis not refused with its line: %s", code, said)
				}
			}
			for _, code := range portable {
				if ok, said := accepts(python, script, code); !ok {
					t.Errorf("%s\nis refused: %s", code, said)
				}
			}
		})
	}
}
