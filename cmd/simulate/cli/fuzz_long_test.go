//go:build long

package cli

import (
	"strings"
	"testing"
)

// TestFuzzBatch has other cases than TestFuzzEveryProtocol.
func TestFuzzBatch(t *testing.T) {
	out, errs, code := command(nil, "", "fuzz", "--seed", "2", "--runs", "500", "--jobs", "2")
	if code != exitOK || !strings.HasPrefix(out, "seed 2 · 500 runs · 0 failures\n") {
		t.Errorf("exit %d: %s", code, errs)
	}
	t.Log("\n" + out)
}
