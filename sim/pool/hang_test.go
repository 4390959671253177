package pool

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

func TestWaitingForACPUDoesNotCountAsAHang(t *testing.T) {
	for name, c := range map[string]struct {
		now  activity
		want time.Duration
	}{
		"without a CPU":      {activity{}, 0},
		"with 1% of a CPU":   {activity{cpu: 10 * time.Millisecond}, 10 * time.Millisecond},
		"in an endless loop": {activity{cpu: time.Second}, time.Second},
		"beside other work":  {activity{cpu: 8 * time.Second}, time.Second},
		"in a deadlock":      {activity{blocked: true}, time.Second},
	} {
		if got := c.now.since(activity{}, time.Second); got != c.want {
			t.Errorf("a second %s counts as %v, want %v", name, got, c.want)
		}
	}
}

func TestHangsAreReported(t *testing.T) {
	for _, spins := range []bool{false, true} {
		var over atomic.Bool
		engine := Engine(func(context.Context, spec.Run, sim.Options) (*reports.Result, error) {
			for spins && !over.Load() {
			}
			<-t.Context().Done()
			return &reports.Result{}, nil
		})
		if _, err := engine.Execute(t.Context(), Job{Limit: 5 * time.Millisecond}, nil); !errors.Is(err, ErrHang) {
			t.Errorf("spinning %v: got %v, want %v", spins, err, ErrHang)
		}
		if spins && sampleActivity().blocked && sampleActivity().blocked { // A single sample is approximate.
			t.Error("a process that computes counts as blocked")
		}
		over.Store(true)
	}
}
