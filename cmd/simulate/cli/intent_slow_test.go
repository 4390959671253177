//go:build slow

package cli

import (
	"slices"
	"testing"
)

// The commands that answer a first command run to completion.
func TestIntendedCommandsWork(t *testing.T) {
	writeFirstFiles(t)
	for _, c := range firstCommands {
		args := words(t, c.meant)
		if slices.Contains([]string{"run", "tune", "verify"}, args[0]) { // to save time
			args = append(args, "--requests", "20", "--warmup", "0s")
		}
		if args[0] == "tune" {
			args = append(args, "--vary", "backoff", "--budget", "40")
		}
		if _, errs, code := command(shared, "", args...); code == exitBadInput {
			t.Errorf("%s: %s", c.meant, errs)
		}
	}
}
