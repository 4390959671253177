package collect

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/result"
)

// flow is the time series of the arrivals and the backlog of an open loop. It is separate from the batches, because an
// arrival could make those merge sooner, and so change when a run stops. It has twice as many steps, so that a step is
// never longer than that of result.OverTime.
type flow struct {
	start   event.Time
	step    time.Duration
	initial int64 // the backlog at the start
	steps   [2 * maxBatches]flowStep
}

type flowStep struct{ arrivals, growth int64 }

func sumOf(steps []flowStep) (sum flowStep) {
	for _, s := range steps {
		sum.arrivals += s.arrivals
		sum.growth += s.growth
	}
	return sum
}

// restart begins a new window, which inherits the backlog.
func (f *flow) restart(now event.Time) {
	*f = flow{start: now, step: firstBatchNS, initial: f.initial + sumOf(f.steps[:]).growth}
}

func (f *flow) add(now event.Time, change flowStep) {
	for now.Sub(f.start)/f.step >= time.Duration(len(f.steps)) {
		f.merge()
	}
	s := &f.steps[now.Sub(f.start)/f.step]
	s.arrivals += change.arrivals
	s.growth += change.growth
}

func (f *flow) merge() {
	for i := range maxBatches {
		f.steps[i] = sumOf(f.steps[2*i : 2*i+2])
	}
	clear(f.steps[maxBatches:])
	f.step *= 2
}

// extend appends its steps to o, until o has as many of them as of commits.
func (f flow) extend(o *result.OverTime) {
	for int64(f.step) < o.StepNS {
		f.merge()
	}
	backlog := f.initial
	for _, s := range f.steps[:len(o.Commits)-len(o.Arrivals)] {
		backlog += s.growth
		o.Arrivals = append(o.Arrivals, uint64(s.arrivals))
		o.Backlog = append(o.Backlog, uint64(max(backlog, 0))) // A caller need not report its arrivals.
	}
}
