package sim

import (
	"strconv"
	"time"

	"interleave/internal/base/registry"
	"interleave/internal/base/units"
	"interleave/internal/runnote"
	"interleave/internal/sql/innodbserver"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto/client"
)

// noteOutgrown says which settings are too short for how long requests took.
func (r *run) noteOutgrown(open []client.OpenRequest) {
	mean := threeDigits(time.Duration(r.result.Latency.MeanNS))
	longerHelps := len(r.result.NeverCommitted()) == 0
	switch res := r.result; {
	case res.Verdict == reports.VerdictCutShort:
	case res.Verdict.Failed():
		res.MarkUnsteady("the run ended with the verdict " + string(res.Verdict))
		res.Overloaded = res.Overloaded && res.Committed > 0
	case r.driver.total > 0, len(r.faults.injector.Log()) > 0, res.Resources.LeaderlessNS > 0, res.Resources.Elections > 0:
		res.Unsteady, res.Unstable = "", false // finite work, faults and failovers are transients by design
	case fallingBehind(r) != "":
		res.MarkUnsteady("unstable: background writes fall ever further behind, so the " + fallingBehind(r) + " cannot sustain this throughput")
		res.Unstable = true
		r.note("%s", res.Unsteady)
	case res.Unsteady != "":
		r.note("%s", res.Unsteady)
	case res.Committed > 0 && res.WindowNS > 0 && longerHelps:
		r.length.noteTooShort(&r.reporter, open)
	}
	if n := r.result.TurnedAway; n > 0 {
		r.note("%s of the arrivals were rejected at --max-open %d, and are not counted in latency or starvation",
			reports.FormatShare(float64(n)/float64(n+r.collector.Ended())), r.spec.MaxOpen)
	}
	if r.slowestUncontended == 0 && r.spec.StarvationAfter == 0 && r.result.Latency.MaxNS > 0 {
		r.note("no starvation threshold, since the uncontended latency is zero or could not be measured: set --starvation-after")
	}
	if p := r.spec.Precision; p > 0 && longerHelps && !r.collector.Precise(r.loop.Now(), p) {
		r.note("the 95%% confidence interval of throughput did not narrow to ±%s%%: use a longer run (--requests, --duration)", strconv.FormatFloat(float64(100*p), 'g', 3, 64))
	}
	if most := r.spec.BackoffMax; r.spec.Retry == client.RetryAdaptive && most < mean && r.result.AbortedAttempts > 0 {
		r.note("adaptive backoff is capped: the mean latency of %s exceeds --backoff-max %s",
			units.Duration(mean), units.Duration(most))
	}
}

// threeDigits rounds d for reading.
func threeDigits(d time.Duration) time.Duration {
	step := time.Duration(1)
	for d/step >= 1000 {
		step *= 10
	}
	return d.Round(step)
}

// noteServer says which server the protocol models, if it has several.
func (r *run) noteServer() {
	server := innodbserver.Describe(r.protocol, r.params)
	if w, ok := r.workload.(sqlWorkload); ok {
		server = w.Server()
	}
	if server != "" {
		r.note("%s%s", runnote.Server, server)
	}
}

// noteUnused says which settings made no difference to the run.
func (r *run) noteUnused() {
	p := r.protocol
	r.result.FixedSettings = r.spec.FixedSettings()
	if n := r.result.FixedSettings["shards"]; n != "" {
		r.note("%s always runs with --shards %s", p.Name, n)
	}
	if !p.WaitClauses {
		if w := r.spec.WaitClause(); w != "" {
			r.note("wait clauses have no effect: %s treats wait=%s as wait=block", p.Name, w)
		}
	}
	if r.priorities != nil && !p.Priorities {
		r.note("%spriorities have no effect", runnote.Bias)
	}
	r.result.Notes = append(r.result.Notes, ignoredSettings(r)...)
}

// replacementNotes names the parts of a run that would otherwise be mistaken for built-in ones.
func replacementNotes(s *spec.Run) (notes []string) {
	for _, e := range registry.Selected(s.Get) {
		if e.Replaces {
			notes = append(notes, e.Note())
		}
	}
	return notes
}
