package sessions

import (
	"strings"
	"testing"
)

// PostgreSQL 15 grants B's lock first with the waits 20 or 100 ms apart, and A's with 400 or 1200 ms.
func TestSoftDeadlockTimingIsNoted(t *testing.T) {
	const begin = "create table u (id int); A: begin; B: begin; C: begin; D: begin; A: table t; B: table u; C: lock t; "
	const end = "A: commit; B: commit; C: commit; D: commit"
	if got := outcomeOf(t, "postgres", begin+"D: lock u; A: table u; B: table t; "+end); !strings.Contains(got, "A's wait ends before B's") {
		t.Errorf("two soft edges: got %q", got)
	}
	if got := outcomeOf(t, "postgres", begin+"A: lock u; B: table t; B: commit; "+end); got != "[] " {
		t.Errorf("one soft edge: got %q, want no note", got)
	}
}

// The expected codes are PostgreSQL 15's.
func TestTimeoutValues(t *testing.T) {
	for want, values := range map[string][]string{
		"[] ":      {"1", "1.5", "'1.5s'", "' 2 s '", "'1 d'", "'1500us'", "'0x10'", "'1e3'", "'.5s'", "'2min'", "default"},
		"22023[] ": {"0", "-1", "0.4", "'500us'", "'30d'", "2147483648", "'1m'", "'1h30min'", "'1S'", "'100ns'", "'08'", "'1_000'", "''", "on", "1, 2"},
	} {
		for _, v := range values {
			if got := outcomeOf(t, "postgres", "A: set deadlock_timeout = "+v); got != want {
				t.Errorf("%s: got %q, want %q", v, got, want)
			}
		}
	}
}
