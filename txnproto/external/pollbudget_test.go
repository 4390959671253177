package external

import (
	"testing"
	"time"
)

func TestPollBudget(t *testing.T) {
	const messages, quick, slice = 500_000, 5 * time.Microsecond, 3 * time.Millisecond
	b := newPollBudget() // The phases follow each other.
	for _, phase := range []struct {
		name        string
		wait        time.Duration
		every       int // of the messages, which otherwise are quick
		least, most float64
	}{
		{"a quick child", quick, 1, 1, 1},
		{"long, rare pauses", time.Second, 1000, 1, 1},
		{"a slow child", 150 * time.Microsecond, 1, 0, 0.01},
		{"a busy machine", slice, 10, 0, 0.01},
		{"idle again", quick, 1, 0.9, 1},
	} {
		polled := 0
		for i := range messages {
			if !b.allows() {
				continue
			}
			if polled++; i%phase.every == 0 {
				b.charge(phase.wait, bufferAllowance)
			} else {
				b.charge(quick, bufferAllowance)
			}
		}
		if share := float64(polled) / messages; share < phase.least || share > phase.most {
			t.Errorf("%s: it polls for %v of the replies, want %v to %v", phase.name, share, phase.least, phase.most)
		}
	}
}
