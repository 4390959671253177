//go:build slow

package extended_test

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"interleave/internal/testutil/webclient"
)

// The child is in a loop that ignores its input, and that keeps the library from running.
func TestNoChildOutlivesTheCommand(t *testing.T) {
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGKILL} {
		p := withStarter(t, "        if not blockers:", `        import os
        open(f"pid-{os.getpid()}", "w").close()
        sum(range(10**14))
        if not blockers:`)
		c := p.command(words("run --protocol ./mine.py --distribution uniform"))
		if err := c.Start(); err != nil {
			t.Fatal(err)
		}
		var marks []string
		eventually(t, "a call", func() bool { marks, _ = filepath.Glob(filepath.Join(p.dir, "pid-*")); return marks != nil })
		_ = c.Process.Signal(signal)
		_ = c.Wait()
		eventually(t, "the end of the child after "+signal.String(), func() bool {
			status, err := os.ReadFile("/proc/" + strings.TrimPrefix(filepath.Base(marks[0]), "pid-") + "/status")
			return err != nil || strings.Contains(string(status), "zombie")
		})
	}
}

func TestServe(t *testing.T) {
	p := withStarter(t, "        if not blockers:", "        assert tx.id < 3\n        if not blockers:")
	address := p.serve("./mine.py")
	for _, c := range []struct{ protocol, schedule, want string }{
		{"mine", "w1(x) w2(x)", "--protocol ./mine.py"},
		{"mine", "w2(y) r1(x)", "queues = {y: [(T2, True)], x: [(T1, False)]}"},
		{"./other.py", "w1(x)", "--protocol 2pl"}, // The view shows its default for any unknown protocol.
		{"mine", "w1(x) w2(y) w3(z)", "mine.py:28 in access"},
	} {
		result, problem := webclient.Connect(t, address).Call("schedule.run", map[string]any{"text": c.schedule, "protocol": c.protocol})
		if got := string(result) + problem; !strings.Contains(got, c.want) || strings.Contains(got, "goroutine") {
			t.Errorf("%s under %s: got …%s, want %q", c.schedule, c.protocol, got[max(0, len(got)-400):], c.want)
		}
	}
}
