package cli

import (
	"strings"
	"testing"
)

// TestUpperBoundDoesNotFailSessions: every script runs under none unless --protocol is given.
func TestUpperBoundDoesNotFailSessions(t *testing.T) {
	const race = `create table t (id int primary key, n int unique);
		A: begin; B: begin; A: insert into t values (1, 7); B: insert into t values (2, 7); A: commit; B: commit`
	if out, errs, code := command(brief, "", "schedule", race); code != 0 {
		t.Errorf("exit code %d:\n%s%s", code, out, errs)
	}
	if out, errs, code := command(brief, "", "schedule", race, "--protocol", "none"); code != 0 || !strings.Contains(out, "violates unique constraint") {
		t.Errorf("exit code %d, want 0 and the violation:\n%s%s", code, out, errs)
	}
}
