package reports

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// worstStarvation returns the run with the largest starved share and its class with the most
// starved requests, or nil. Runs with faults are left out: an outage starves every open request.
func (a *answer) worstStarvation() (*Result, *Class) {
	var worst *Result
	for _, r := range a.results {
		if r.StarvedCount > 0 && !r.Faulted() && (worst == nil || r.Starved > worst.Starved) {
			worst = r
		}
	}
	if worst == nil || len(a.scenes) == 0 {
		return nil, nil
	}
	k := slices.MaxFunc(worst.Classes, func(x, y Class) int { return cmp.Compare(x.Starved, y.Starved) })
	return worst, &k
}

// starvation is the summary's block on the worst run.
func (a *answer) starvation(brief bool) string {
	r, k := a.worstStarvation()
	if r == nil {
		return ""
	}
	title := "Worst starvation: "
	if r.Overloaded {
		title = "Overloaded (most requests starved): "
	}
	title += a.className(r, k)
	if brief {
		return a.wrap(title + "; " + unbroken(formatShare(stats.Ratio(k.Starved, k.requests()))+" starved"))
	}
	row := func(label, value string) string {
		if value == "" {
			return ""
		}
		lead := layout.Pad("  "+label, len("  starved  "))
		return lead + wrap(value, a.width-len(lead), layout.Pad("", len(lead))) + "\n"
	}
	if r.Measured == nil {
		title += "; " + unbroken("trace with --follow worst")
	}
	return a.wrap(title) + row("starved", r.starvedCount(k)) + row("cause", k.starvedCause(r))
}

// className names a run, and the class if the run has several.
func (c *comparison) className(r *Result, k *Class) string {
	if len(r.Classes) > 1 {
		return c.name(r) + ", class " + k.Name
	}
	return c.name(r)
}

// starvedCount says how many requests of the class starved, and by which criterion.
func (r *Result) starvedCount(k *Class) string {
	text := formatCount(k.Starved) + " of " + plural(k.requests(), "request", "requests")
	s := k.Starvation
	switch {
	case s == nil || s.Threshold == nil:
		return text + " took more than " + r.attemptLimit() + " or did not finish"
	case s.OverThreshold == 0:
		return text + " reached the retry limit"
	}
	text += " took over " + formatTime(s.Threshold.AfterNS)
	switch {
	case r.Setting("starvation-after") != "":
	case s.Threshold.UncontendedNS == 0:
		text += " (the slowest class's threshold; this class is too rare to calibrate)"
	default:
		text += " (" + itoa(s.Threshold.AfterNS/s.Threshold.UncontendedNS) + "× uncontended latency)"
	}
	if k.GivenUp > 0 {
		text += " or reached the retry limit"
	}
	return text
}

func (r *Result) attemptLimit() string {
	return cmp.Or(counted(r.Setting("starvation-attempts"), "attempt"), "the attempt limit")
}

// starvingReason is the most frequent abort reason of the class's starved requests, or "" if
// aborts are not why they starved.
func (k *Class) starvingReason() string {
	reasons := reasonsByCount(k.StarvedAborts)
	if len(reasons) == 0 || k.Starvation != nil && k.Starvation.Cause != causeRestarts {
		return ""
	}
	return reasons[0]
}

// starvedCause names the main cause of the class's starvation, or "" if it is unknown.
func (k *Class) starvedCause(r *Result) string {
	if reason := k.starvingReason(); reason != "" {
		return "repeated aborts (" + reason + ": " + r.reasonHelp(reason) + ")"
	}
	switch s := k.Starvation; {
	case s == nil || s.Cause == "" || r.Measured != nil:
		return ""
	case s.Cause == causeBlocking:
		return "lock waits (" + s.share(s.BlockingNS) + " of their latency)"
	case s.Cause == causeRestarts:
		return "repeated aborts"
	default:
		return "queueing or service time (" + s.share(s.OtherNS) + " of their latency)"
	}
}

func (s *Starvation) share(ns int64) string {
	return formatShare(stats.Ratio(ns, s.BlockingNS+s.RestartsNS+s.OtherNS))
}

// starvationHints names the settings that contribute to the class's starvation.
func (r *Result) starvationHints(k *Class) (hints []string) {
	reason := k.starvingReason()
	if reason == txnproto.Deadlock.String() {
		if m := r.Setting("mpl"); m == "" || m == "0" {
			hints = append(hints, "Limiting concurrency (--mpl) reduces deadlocks.")
		}
		if policy := r.Setting(r.Setting("protocol") + ".victim"); slices.Contains([]string{"oldest", "fewest-locks", "least-work"}, policy) {
			hints = append(hints, "The policy victim="+policy+" can abort the same request repeatedly; try youngest or spare-hit.")
		}
	}
	if groups := r.ClientGroups; reason == txnproto.TSOrder.String() && len(groups) > 1 && !r.clocksMove() {
		if slow, fast := groups[0].AbortRatio, groups[len(groups)-1].AbortRatio; slow > fast {
			hints = append(hints, "Clock skew: the abort rate is "+formatShare(slow)+" with the slowest clocks and "+formatShare(fast)+" with the fastest.")
		}
	}
	if reason != "" && k.Breakdown.Share(wire.PartBackoff) > 0.5 && r.Setting("retry") == "exponential" {
		hints = append(hints, "Exponential backoff (--backoff-max "+r.Setting("backoff-max")+") is over half of the mean latency.")
	}
	return hints
}

// manyAttempts reports the attempt-based count, to a user who has set its limit.
func (a *answer) manyAttempts() string {
	var worst *Result
	for _, r := range a.results {
		if r.Starvation != nil && strings.Contains(r.Command, " --starvation-attempts ") &&
			(worst == nil || stats.Ratio(r.Starvation.ByAttempts, r.requests()) > stats.Ratio(worst.Starvation.ByAttempts, worst.requests())) {
			worst = r
		}
	}
	if worst == nil {
		return ""
	}
	return "More than " + worst.attemptLimit() + ": " + formatCount(worst.Starvation.ByAttempts) + " of " +
		plural(worst.requests(), "request", "requests") + " with " + a.name(worst)
}

// Explain returns a line for each class of the run in which requests starved, and a last line on
// the slowest starved request. It returns nil if none starved.
func Explain(r *Result) []string { return newComparison([]*Result{r}).explain(r) }

func (c *comparison) explain(r *Result) []string {
	if r.StarvedCount == 0 {
		return nil
	}
	var lines []string
	for i := range r.Classes {
		if k := &r.Classes[i]; k.Starved > 0 {
			lines = append(lines, c.explainClass(r, k))
		}
	}
	if len(r.StarvedBy) == 0 {
		return lines
	}
	s := &r.StarvedBy[0]
	line := "Slowest request: " + s.label() + ", " + s.Ended + " after " + plural(uint64(s.Attempts), "attempt", "attempts") + " in " + formatTime(s.AgeNS) + "."
	if command := r.traceCommand(s); command != "" {
		line += " Trace: " + command
	}
	return append(lines, line)
}

func (c *comparison) explainClass(r *Result, k *Class) string {
	parts := []string{c.className(r, k) + ": " + r.starvedCount(k) + "."}
	if r.Overloaded {
		parts = append(parts, "The system is overloaded.")
	}
	if cause := k.starvedCause(r); cause != "" {
		parts = append(parts, "Cause: "+cause+".")
	}
	return strings.Join(append(parts, r.starvationHints(k)...), " ")
}

func (s *Starved) label() string {
	if s.Client < 0 {
		return "queued arrival"
	}
	return utoa(s.Request)
}

// traceCommand is the command that traces the request, or "" if it was never simulated.
func (r *Result) traceCommand(s *Starved) string {
	if s.Client < 0 || r.Command == "" || r.Measured != nil {
		return ""
	}
	return r.Command + " --follow " + utoa(s.Request)
}
