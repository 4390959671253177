//go:build slow

package cli

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/txnproto"
)

// TestFuzzEveryProtocol is the fixed-seed batch of CI.
func TestFuzzEveryProtocol(t *testing.T) {
	const each = 3
	runs := fmt.Sprint(each * len(txnproto.AllProtocols()))
	out, errs, code := command(nil, "", "fuzz", "--runs", runs, "--jobs", "2")
	if code != exitOK || !strings.HasPrefix(out, "seed 1 · "+runs+" runs · 0 failures\n") {
		t.Fatalf("exit %d: %s%s", code, errs, out)
	}
	for _, p := range txnproto.AllProtocols() {
		if !strings.Contains(out, fmt.Sprint(" ", p.Name, " ", each)) {
			t.Errorf("%s is missing from\n%s", p.Name, out)
		}
	}
	for line := range strings.Lines(out) {
		if layout.Width(strings.TrimSuffix(line, "\n")) > layout.ScreenWidth {
			t.Errorf("too wide: %s", line)
		}
	}
}

func TestFuzzFaultKinds(t *testing.T) {
	for kinds, want := range map[string]string{"none": "none 3\n", "pause": "pause 3\n", "pause,none": "none 1, pause 2\n"} {
		out, errs, code := command(nil, "", "fuzz", "--protocol", "occ", "--runs", "3", "--fault-kinds", kinds, "--jobs", "1")
		if code != exitOK || !strings.Contains(out, "by fault kind   "+want) {
			t.Errorf("--fault-kinds %s: exit %d: %s%s", kinds, code, errs, out)
		}
	}
}
