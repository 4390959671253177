package stepwise

import (
	"strings"
	"testing"

	"interleave/txnproto/schedule"
)

// T2 requests k while T1 holds it and the younger T3 waits for it.
func TestWoundWaitWoundsOnlyHolders(t *testing.T) {
	s, err := schedule.Parse("k=0; b1 b2 b3 w1(k=1) w3(k=3) w2(k=2) c1 c2 c3")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		params          map[string]string
		executed, final string
	}{
		{nil, "w1(k=1) c1 w2(k=2) c2 w3(k=3) c3", "k=3"},
		{map[string]string{"queue": "fifo"}, "w1(k=1) a3 c1 w2(k=2) c2", "k=2"},
	} {
		r, err := Run("2pl-woundwait", c.params, s, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if report := r.Report(); !strings.Contains(report, c.executed+"\n") || !strings.Contains(report, "final values  "+c.final) {
			t.Errorf("%v: want %s and %s:\n%s", c.params, c.executed, c.final, report)
		}
	}
}
