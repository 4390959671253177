package sim

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/base/registry"
	"interleave/internal/base/units"
	"interleave/internal/sql/innodbserver"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// noteRunLength adds a note for each setting that was too small for the run's requests, such as the warm-up, the
// length of the measurement window or the maximum backoff. It also decides whether the run is reported as unsteady
// (not in a steady state).
func (r *run) noteRunLength(open []client.OpenRequest) {
	mean := units.ThreeDigits(time.Duration(r.result.Latency.MeanNS))
	longerHelps := len(r.result.NeverCommitted()) == 0
	advisor := r.length.advisor(r.result, open)
	switch res := r.result; {
	case res.Verdict == reports.VerdictCutShort:
	case res.Verdict.Failed():
		res.MarkUnsteady("the run ended with the verdict " + string(res.Verdict))
		res.Overloaded = res.Overloaded && res.Committed > 0
	case r.driver.total > 0, r.driver.allDone(), len(r.faults.injector.Log()) > 0, res.Resources.LeaderlessNS > 0, res.Resources.Elections > 0:
		// These runs are unsteady by design, because of a finite workload, a fault or a failover, so do not flag
		// them.
		res.Unsteady, res.Unstable = "", false
	case fallingBehind(r) != nil:
		res.MarkUnsteady(r.text(message.Sprintf("unstable: background writes fall ever further behind, so the %v cannot sustain this throughput", fallingBehind(r))))
		res.Unstable = true
		r.note(note.Unsteady, note.Args{Detail: res.Unsteady})
	case res.Unsteady != "":
		r.length.noteUnsteady(&r.reporter, advisor)
		r.length.noteBeforeStart(&r.reporter, advisor)
	case res.Committed > 0 && res.WindowNS > 0 && longerHelps:
		r.length.noteTooShort(&r.reporter, advisor)
		if !r.length.warmupTooShort(advisor.age) { // otherwise the run already has a note with the same advice
			r.length.noteBeforeStart(&r.reporter, advisor)
		}
	}
	if res := r.result; res.Verdict == reports.VerdictOK && res.WindowNS > 0 && r.collector.Ended() == 0 && longerHelps {
		r.note(note.NothingCommitted, note.Args{Changes: advisor.firstCommits(r.slowestUncontended)})
	}
	if n := r.result.TurnedAway; n > 0 {
		r.note(note.ArrivalsRejected, note.Args{
			Count: n, Share: float64(n) / float64(n+r.collector.Ended()), Setting: "max-open", Value: strconv.Itoa(r.spec.MaxOpen),
		})
	}
	if r.slowestUncontended == 0 && r.spec.StarvationAfter == 0 && r.result.Latency.MaxNS > 0 {
		typical := time.Duration(cmp.Or(r.result.Latency.P50NS, r.result.Latency.MeanNS, r.result.Latency.MaxNS))
		r.note(note.NoStarvationThreshold, note.Args{Changes: note.Changes{}.Set("starvation-after", oneDigit(metric.StarvationFactor*typical))})
	}
	if p := r.spec.Precision; p > 0 && longerHelps && !r.collector.Precise(r.loop.Now(), p) {
		args := note.Args{Share: p}
		// Advise a longer run only if this run was steady. For an unsteady run, noteUnsteady has already advised a
		// length, and that advice takes precedence.
		if r.result.Unsteady == "" {
			args.Changes = advisor.precise(r.result)
		}
		r.note(note.PrecisionMissed, args)
	}
	if most := r.spec.BackoffMax; r.spec.Retry == client.RetryAdaptive && most < mean && r.result.AbortedAttempts > 0 {
		r.note(note.BackoffCapped, note.Args{Duration: time.Duration(r.result.Latency.MeanNS), Limit: most})
	}
}

// noteServer adds a note that names the modelled database server, if the protocol can model several servers.
func (r *run) noteServer() {
	server := r.text(innodbserver.Describe(r.protocol, r.params))
	if w, ok := r.workload.(sqlWorkload); ok {
		server = w.Server()
	}
	if server != "" {
		r.note(note.ModelledServer, note.Args{Detail: server})
	}
}

// noteWorkload adds the workload's notes on the final state. A workload provides typed notes through its method
// Notes, or only their text through the older method Left. The text from Left takes precedence, because a workload
// in another module may embed a built-in workload and override only Left.
func (r *run) noteWorkload() {
	var notes []note.Note
	if w, ok := r.workload.(interface {
		Notes(final txnproto.View) []note.Note
	}); ok {
		notes = w.Notes(r.cluster.View())
	}
	if w, ok := r.workload.(interface {
		Left(final txnproto.View) string
	}); ok {
		var texts []string
		for line := range strings.Lines(w.Left(r.cluster.View())) {
			texts = append(texts, strings.TrimSpace(line))
		}
		notes = note.Match(texts, notes, r.spec.Protocol)
	}
	if w, ok := r.workload.(interface{ Messages() message.Catalog }); ok {
		for _, m := range w.Messages() { // order: each message has its own key
			r.result.Messages().Add(m)
		}
	}
	r.result.AddNotes(notes...)
}

// noteUnused adds notes on the settings that had no effect on the run.
func (r *run) noteUnused() {
	p := r.protocol
	r.result.FixedSettings = r.spec.FixedSettings()
	if n := r.result.FixedSettings["shards"]; n != "" {
		r.note(note.FixedSetting, note.Args{Protocol: p.Name, Setting: "shards", Value: n})
	}
	if !p.WaitClauses {
		if w := r.spec.WaitClause(); w != "" {
			r.note(note.WaitClauseIgnored, note.Args{Protocol: p.Name, Value: w})
		}
	}
	if r.priorities != nil && !p.Priorities {
		r.note(note.PrioritiesIgnored, note.Args{})
	}
	r.result.AddNotes(ignoredSettings(r)...)
}

// replacementNotes returns a note for each extension, such as a protocol or a workload, that the run uses and that
// another module has registered in place of a built-in one.
func replacementNotes(s *spec.Run) (notes []note.Note) {
	for _, e := range registry.Selected(s.Get) {
		if e.Replaces {
			notes = append(notes, e.Note())
		}
	}
	return notes
}
