//go:build slow

package webprotocol

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/platform"
	"interleave/txnproto"
	"interleave/txnproto/engine/calltrace"
	"interleave/txnproto/external"
)

func TestReplayOpensAtTheContradiction(t *testing.T) {
	platform.Python(t, "python3")
	optimistic, err := os.ReadFile("../../../examples/python/optimistic.py")
	if err != nil {
		t.Fatal(err)
	}
	killer := strings.Replace(external.PythonStarter(), "        if not blockers:", "        blockers = [b for b in blockers if not self.kill(b, 'wounded')]\n        if not blockers:", 1)
	for name, code := range map[string]string{"dies": external.PythonStarter(), "validates": string(optimistic), "kills": killer} {
		path := filepath.Join(t.TempDir(), name+".py")
		if err := os.WriteFile(path, []byte(code), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := external.Load([]string{path}, os.Stderr); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ protocol, schedule, expect, want string }{
		{"dies", "b1 b2 w1(x) r2(y) w2(x) c1 c2", "T2 waits", "access(T2, update x)"},
		{"dies", "b1 b2 w2(x) r1(y) w1(x) c2 c1", "nobody waits", "access(T1, update x)"},
		{"dies", "w1(x) c1 r2(y) r2(x) w2(z) c2", "T2 reads the initial x", "access(T2, read x)"},
		{"dies", "b1 b2 w1(x) r2(x) w1(y) c1 c2", "T2 reads x from T1", "access(T2, read x)"},
		{"dies", "w1(x) c1 w2(x) c2 w3(x) c3", "T2 or T1 aborts", "finish(T2, committed)"},
		{"validates", "r1(y) w1(x) r2(y) r2(x) w2(z) c1 c2", "T2 waits", "access(T2, read x)"},
		{"validates", "r1(x) w2(x) c2 w1(y) c1 w3(z) c3", "T1 commits", "prepare(T1)"},
		{"validates", "w1(x) w2(y) c1 c2", "T1 aborts", "prepare(T1)"},
		{"kills", "w1(x) w2(x) w2(y) c2 c1", "T1 commits", "access(T2, update x)"},
		{"dies", "w1(x) c1", "T1 commits", ""},
	} {
		replay, err := executeTextbook(txnproto.MustProtocol(c.protocol), replayParams{
			Schedule: c.schedule, Property: "schedule-1", Assignment: fmt.Sprintf("schedules: [{schedule: %q, expect: %q}]", c.schedule, c.expect),
		})
		if err != nil {
			t.Fatal(err)
		}
		calls, got := replay.Steps[0].Trace, ""
		if i := slices.IndexFunc(calls, func(c *calltrace.Call) bool { return c.Wrong != "" }); i >= 0 {
			got = calls[i].Request()
		}
		if got != c.want {
			t.Errorf("%v: got %q", c, got)
		}
	}
}
