package tune

import (
	"testing"
	"time"

	"interleave/reports/result/fake"
	"interleave/sim/spec"
)

func TestGoalWithDeadline(t *testing.T) {
	g, err := newGoal(&Options{}, spec.Run{Deadline: "1s"})
	if err != nil || g.metrics[0].Name != "goodput" {
		t.Fatal(g, err)
	}
	// The safeguard on lost requests sees the dropped class, and not the total.
	values := g.sample(fake.WithDeadline("2pl", time.Second, 10_000, 2000), false).Values
	if values[0] != 1200 || values[1] != 0.4 || values[len(values)-1] != 0.8 {
		t.Error(values)
	}
}
