//go:build slow

package extended_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/webclient"
)

func TestWorkersRunNoTextOfThePage(t *testing.T) {
	p := withStarter(t)
	address, mark := p.serve("./mine.py"), filepath.Join(p.dir, "ran")
	for _, query := range []string{"", "?tests"} {
		for _, c := range []struct {
			method string
			params map[string]any
			want   string
		}{
			{"protocol.test", map[string]any{"code": fmt.Sprintf("open(%q, 'w')", mark)}, "only the browser's sandbox"},
			{"protocol.test", map[string]any{"file": "./mine.py"}, "is not loaded"},
			{"protocol.test", map[string]any{"file": "mine", "assignment": "run: {script: mine.py}"}, "only the editor"},
			{"protocol.compare", map[string]any{"file": "mine"}, "only the editor"},
		} {
			if _, problem := webclient.ConnectWith(t, address, query).Call(c.method, c.params); !strings.Contains(problem, c.want) {
				t.Errorf("%s%s %v: got %q, want %q", c.method, query, c.params, problem, c.want)
			}
		}
	}
	if _, problem := webclient.ConnectWith(t, address, "?tests").Call("watch.plan", map[string]any{}); !strings.Contains(problem, "does not exist") {
		t.Errorf("a worker that is not confined accepts a link: %s", problem)
	}
	if _, err := os.Stat(mark); err == nil {
		t.Error("the code has run")
	}
}

func TestExplainNamesWhatTheScheduleDoes(t *testing.T) {
	p := withStarter(t, "        blockers = []", `        print("at", tx, f"{op.key}", tx.id, f"{op.key:02d}", self.version(op.key))
        tx.seen = Seen(op.key)
        assert len(self.queues) < 3
        blockers = []`, "class WaitDie", "class Seen:\n    def __init__(self, key):\n        self.keys = {key}\n        self.me = self\n\nclass WaitDie")
	p.wantExplained("./mine.py", "at T7 y 7 01 0 | queues = {y: [(T7, True)]} | T7.seen = Seen(keys={y}, me=…)")
	p.run(1, words("schedule --explain --protocol ./mine.py", "w1(x) w1(y) w1(z)"), "AssertionError", "access(T1, update z) → fails, at mine.py:28", "prints: at T1 z")
	p.run(0, words("schedule --explain --retry --protocol ./mine.py", "w1(x) w2(x) c1"), "queues = {x: [(T2', True)]}")

	p.edit("mine.py", rightLine, wrongLine)
	p.run(1, words("schedule --explain --protocol ./mine.py", "cluster(2): r1(k1) w2(k1) w1(k1) c2 c1"),
		"s2 access(T2, update k1) → granted, at mine.py:37 ^^ wrong: T1 has read key 1", "s2 access(T1, update k1) again → granted", "lost update")
	p.run(2, words("schedule --explain --protocol 2pl", "cluster(2): r1(k1)"), "explain: does not apply")
}
