package laws

import (
	"context"
	"fmt"
	"math"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

// A trial is one application of a law. Its methods end it early by panicking with an exemption or a violation.
type trial struct{ random *rng.Stream }

type (
	exemption string
	violation string
)

// try returns an exemption, a violation, or nil if the law holds.
func try(random *rng.Stream, law func(*trial)) (outcome any) {
	defer func() {
		switch outcome = recover(); outcome.(type) {
		case nil, exemption, violation:
		default:
			panic(outcome)
		}
	}()
	law(&trial{random})
	return nil
}

func (*trial) exempt(condition bool, reason string) {
	if condition {
		panic(exemption(reason))
	}
}

func (*trial) fail(message string, runs ...spec.Run) {
	for i := range runs {
		message += "\n" + runs[i].Command()
	}
	panic(violation(message))
}

func pick[T any](t *trial, from ...T) T { return from[t.random.Uint64n(uint64(len(from)))] }

// execute returns the result of a run that passes its checks, or else is livelocked or out of time.
func (t *trial) execute(r spec.Run, opt sim.Options) *result.Result {
	opt.RaftModel = true
	res, err := sim.Run(context.Background(), r, opt)
	switch {
	case err != nil:
		t.fail(err.Error(), r)
	case res.Verdict == result.VerdictStalled && onlyQueued(r, res):
		t.exempt(true, "the queues of saturated hardware are longer than the run")
	case res.Verdict.Failed() && res.Verdict != result.VerdictLivelocked && res.Verdict != result.VerdictVirtualTimeBound:
		t.fail(fmt.Sprintf("%s: %s", res.Verdict, res.Why), r)
	}
	return res
}

// onlyQueued reports whether a stalled run had saturated hardware, and passes if it is longer.
func onlyQueued(r spec.Run, res *result.Result) bool {
	if r.Duration == 0 || runset.HighestUtilization(res) < runset.SaturatedUtilization {
		return false
	}
	r.Duration *= 20
	longer, err := sim.Run(context.Background(), r, sim.Options{RaftModel: true})
	return err == nil && !longer.Verdict.Failed()
}

// measure returns the result of a run that others can be compared with.
func (t *trial) measure(r spec.Run) *result.Result {
	res := t.execute(r, sim.Options{})
	t.exempt(res.Verdict.Failed() || res.Committed < 20, "contention or slow hardware leaves too few commits to measure")
	return res
}

const (
	// tolerance is the relative gap that counts as a difference.
	tolerance = 0.03
	// seedsToConfirm must all show a gap in one direction. Under contention, a change of one nanosecond gives another
	// sample path. However noisy the runs are, that confirms a gap with a probability of at most 2^-13.
	seedsToConfirm = 14
)

// confirmed reports whether gap, a function of an offset to the seed, is systematically beyond the tolerance.
func confirmed(tolerance float64, gap func(rng.Seed) float64) bool {
	first := gap(0)
	if math.Abs(first) <= tolerance {
		return false
	}
	sum := first
	for i := 1; i < seedsToConfirm; i++ {
		next := gap(rng.Seed(i))
		sum += next
		if next*first <= 0 || math.Abs(sum) <= tolerance*float64(i+1) {
			return false
		}
	}
	return true
}

// agree requires that b is as fast as a, once its times are divided by scale.
func (t *trial) agree(what string, a, b spec.Run, scale float64) {
	var first string
	gap := func(offset rng.Seed) float64 {
		x, y := t.measure(reseeded(a, offset)), t.execute(reseeded(b, offset), sim.Options{})
		throughput := y.Throughput*scale/x.Throughput - 1
		latency := float64(y.Latency.MeanNS)/scale/float64(x.Latency.MeanNS) - 1
		if offset == 0 {
			first = fmt.Sprintf("%s changes throughput by %+.1f%% and mean latency by %+.1f%%", what, 100*throughput, 100*latency)
		}
		// Arrivals or think times can fix the throughput.
		if a.Rate > 0 || !a.Think.IsZero() {
			return latency
		}
		return throughput
	}
	if confirmed(tolerance, gap) {
		t.fail(first, a, b)
	}
}

func reseeded(r spec.Run, offset rng.Seed) spec.Run {
	r.Seed += offset
	return r
}

func TestConfirmation(t *testing.T) {
	for _, c := range []struct {
		gaps []float64 // the last one repeats
		want bool
	}{
		{[]float64{0.02}, false},
		{[]float64{0.04}, true},
		{[]float64{-0.04}, true},
		{[]float64{0.1, 0.001}, false},
		{[]float64{0.5, 0.5, 0.5, 0.5, -0.1, 0.5}, false},
	} {
		if got := confirmed(tolerance, func(i rng.Seed) float64 { return c.gaps[min(int(i), len(c.gaps)-1)] }); got != c.want {
			t.Errorf("gaps %v: confirmed is %v, want %v", c.gaps, got, c.want)
		}
	}
}

// Each comparison reports a pair of runs for which its law is false.
func TestComparisonsCanFail(t *testing.T) {
	base := command{"protocol=2pl", "distribution=uniform", "replication=none", "clients=1", "ops=2", "requests=30", "warmup=0s"}
	for name, compare := range map[string]func(t *trial, a, b spec.Run){
		"agree":   func(t *trial, a, b spec.Run) { t.agree("a slower CPU", a, b, 1) },
		"restate": func(t *trial, a, b spec.Run) { t.same("a slower CPU", a, b) },
		"idle":    func(t *trial, _, b spec.Run) { t.chargedAtMost(b, "CPU time", unitCost) },
		"starved": func(t *trial, _, b spec.Run) { t.starvesNobody(t.vary(b, "starvation-after=1ms")) },
		"device":  func(t *trial, a, b spec.Run) { t.raisesOnly(a, b, devices[0].parts) },
		"trace": func(t *trial, a, b spec.Run) {
			_, trace := t.traced(a)
			t.matchesTrace(b, t.measure(b), trace)
		},
	} {
		outcome := try(nil, func(t *trial) {
			a := t.runs(base)[0]
			compare(t, a, t.vary(a, "cpu-op=1ms"))
		})
		if v, _ := outcome.(violation); !strings.Contains(string(v), "--cpu-op 1ms") {
			t.Errorf("%s: got %v, want a violation with the command", name, outcome)
		}
	}
}
