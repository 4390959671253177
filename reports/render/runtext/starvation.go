package runtext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tally"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/txnproto"
)

// StarvedCell returns the cell of a table for the starvation of a class, or a dash if that is undefined in the runs.
func StarvedCell(cell, class string, runs ...*result.Result) string {
	hasRequests := func(r *result.Result) bool { return r.Requests() > 0 }
	if runset.StarvedUndefined(class, runs...) || !slices.ContainsFunc(runs, hasRequests) {
		return "–"
	}
	return cell
}

// StarvedShare returns the StarvedCell with the metric starved.
func StarvedShare(class string, runs ...*result.Result) string {
	m := result.StarvedMetric.Metric
	m.Class = class
	return StarvedCell(ShareCell(m, runs...), class, runs...)
}

// ShareCell returns the cell of a table for the mean of a share, or a dash if that is undefined in the runs.
func ShareCell(m metric.Metric, runs ...*result.Result) string {
	share, defined := metric.Mean(m, runs)
	if !defined {
		return "–"
	}
	return units.Share(share)
}

// UndefinedStarvation says why the starved share of a class, or of metric.All, is undefined. It describes the first
// run in which it is, and returns nil if there is none. It also says if the shares of the runs are not comparable.
func UndefinedStarvation(class string, runs []*result.Result) []string {
	if runset.MixedRules(runs) {
		return []string{"The runs count starvation by different rules, so their starved shares are not comparable; compare the metric late"}
	}
	for _, r := range runs {
		if !runset.StarvedUndefined(class, r) {
			continue
		}
		candidates := append([]result.Class{*r.MeasuredClass(class)}, r.Classes...)
		for _, k := range candidates {
			if s := k.Starvation; s != nil && s.Censored && s.Threshold != nil {
				name := r.Settings().ProtocolLabel
				if r.Row != nil {
					name = r.Row.Name
				}
				if len(r.Classes) > 1 {
					name += ", class " + k.Name
				}
				if slices.ContainsFunc(runs, func(o *result.Result) bool { return o.Protocol() != r.Protocol() && runset.StarvedUndefined(class, o) }) {
					name += ", among others"
				}
				return []string{"Starvation is undefined for " + name + ": " + whyCensored(r.WarmupNS+r.WindowNS, &k)}
			}
		}
	}
	return nil
}

func whyCensored(lengthNS int64, k *result.Class) string {
	if k.Abandoned() > 0 {
		return "requests reach their deadline before they can starve"
	}
	t := k.Starvation.Threshold
	text := "a run of " + units.Time(lengthNS) + " is too short"
	if needed := metric.ThresholdsPerRun * t.AfterNS; lengthNS < needed {
		return text + "; a threshold of " + units.Time(t.AfterNS) + " needs " + units.Time(needed)
	}
	return text + " to show whether its unfinished requests are passed over"
}

// Hidden says why runs meet no upper bound on a metric, or returns "" if its value decides.
func Hidden(m metric.Metric, runs ...*result.Result) string {
	for _, r := range runs {
		if by := r.CensoredBy(m); by != 0 {
			return Biased(m, r, by)
		}
	}
	return ""
}

// Biased words the symptom that makes a metric look better than a run is.
func Biased(m metric.Metric, r *result.Result, by outcome.Outcome) string {
	late := func(class string) string {
		share := units.Share(result.LateMetric.Value(r, class)) + " late"
		if class == metric.All && r.HasClasses() {
			share = units.Share(result.LateOverallMetric.Value(r, class)) + " late overall"
		}
		return "overloaded " + prose.Unbroken("("+share+")")
	}
	switch {
	case by.Has(outcome.NoProgress):
		return string(r.Verdict)
	case by.Has(outcome.ShutOut|outcome.GrowingBacklog) && r.Outcome().Has(outcome.ShutOut):
		clients, _ := r.Measure(metric.All, metric.ShutOut)
		return units.Count(uint64(clients)) + " of " + units.Plural(r.MostClients(), "client") + " shut out"
	case by.Has(outcome.MostlyLate):
		return late(metric.All)
	case by.Has(outcome.LateClass):
		classes := r.LateClasses()
		k := classes[max(0, slices.Index(classes, r.MeasuredClass(m.Class)))]
		return "class " + k.Name + " is " + late(k.Name)
	case by.Has(outcome.FailedRequests):
		share, _ := r.Measure(m.Class, metric.Failed)
		return units.Share(share) + " of the requests failed"
	case by.Has(outcome.TooShort | outcome.NoRecovery):
		_, stuck := r.MeasuredClass(m.Class).LateRequests()
		return by.Kind() + ", with " + units.Quantity(stuck, "late request", "late requests") + " unfinished"
	default:
		return by.Kind()
	}
}

// StarvationRule completes the sentence "A request is starved if it ...". thresholds names the thresholds of the run's classes.
func StarvationRule(r *result.Result, thresholds string) string {
	text := "is given up"
	if result.HasDeadlines(r) {
		text += " before its deadline"
	}
	text += ", or takes longer than " + thresholds
	if r.StarvationRule() == result.RuleOvertaken {
		text += " while many later requests overtake it"
	}
	return text
}

// starvedCount says how many requests of the class starved, and by which criterion.
func starvedCount(r *result.Result, k *result.Class) string {
	text := units.Count(k.Starved) + " of " + units.Quantity(k.Requests(), "request", "requests")
	s := k.Starvation
	switch {
	case s == nil || s.Threshold == nil:
		return text + " took more than " + AttemptLimit(r) + " or did not finish"
	case runset.StarvedOverThreshold(k) == 0:
		return text + " reached the retry limit"
	}
	if r.StarvationRule() == result.RuleOvertaken {
		text += " were passed over and"
	}
	text += " took over " + units.Time(s.Threshold.AfterNS)
	switch {
	case r.Settings().StarvationAfter > 0:
	case s.Threshold.UncontendedNS == 0:
		text += " (the slowest class's threshold; this class is too rare to calibrate)"
	default:
		text += " (" + strconv.FormatInt(s.Threshold.AfterNS/s.Threshold.UncontendedNS, 10) + "× uncontended latency)"
	}
	if k.GivenUp > k.Abandoned() {
		text += " or reached the retry limit"
	}
	return text
}

// AttemptLimit formats the run's setting starvation-attempts.
func AttemptLimit(r *result.Result) string {
	if n := r.Settings().StarvationAttempts; n > 0 {
		return prose.Counted(strconv.Itoa(n), "attempt")
	}
	return "the attempt limit"
}

// StarvingReason is the most frequent abort reason of the class's starved requests, or "" if
// aborts are not why they starved.
func StarvingReason(k *result.Class) string {
	reasons := tally.NamesByCount(k.StarvedAborts)
	if len(reasons) == 0 || k.Starvation != nil && runset.StarvationCause(k) != result.CauseRestarts {
		return ""
	}
	return reasons[0]
}

// starvedCause names the main cause of the class's starvation, or "" if it is unknown.
func starvedCause(k *result.Class, r *result.Result) string {
	if reason := StarvingReason(k); reason != "" {
		return "repeated aborts (" + reason + ": " + r.DescribeReason(reason) + ")"
	}
	s := k.Starvation
	switch cause := runset.StarvationCause(k); {
	case cause == "" || r.Measured != nil:
		return ""
	case cause == result.CauseBlocking:
		return "lock waits (" + StarvationShare(s, s.BlockingNS) + " of their latency)"
	case cause == result.CauseRestarts:
		return "repeated aborts"
	default:
		return "queueing or service time (" + StarvationShare(s, s.OtherNS) + " of their latency)"
	}
}

// StarvationShare formats a time as a share of the total response time of the starved requests.
func StarvationShare(s *result.Starvation, ns int64) string {
	return units.Share(stats.Ratio(ns, s.BlockingNS+s.RestartsNS+s.OtherNS))
}

// StarvationHints returns sentences that point to the settings that contribute to the class's starvation.
func StarvationHints(r *result.Result, k *result.Class) (hints []message.Message) {
	reason := StarvingReason(k)
	if reason == txnproto.Deadlock.String() {
		if mpl := runset.DeadlockLimit(r, k); mpl > 0 {
			limit := message.SettingValue("mpl", strconv.Itoa(mpl))
			hints = append(hints, message.Sprintf("Limiting concurrency (%v) reduces deadlocks.", limit))
		}
		if policy := r.Setting(r.Settings().ProtocolLabel + ".victim"); slices.Contains([]string{"oldest", "fewest-locks", "least-work"}, policy) {
			youngest := message.SettingValue("param", r.Settings().ProtocolLabel+".victim=youngest")
			hints = append(hints, message.Sprintf("The policy victim=%s can abort the same request repeatedly; try %v.", policy, youngest))
		}
	}
	if groups := r.ClientGroups; reason == txnproto.TSOrder.String() && len(groups) > 1 && !ClocksMove(r) {
		if slow, fast := groups[0].AbortRatio, groups[len(groups)-1].AbortRatio; slow > fast {
			hints = append(hints, message.Sprintf("Clock skew: the abort rate is %s with the slowest clocks and %s with the fastest.", units.Share(slow), units.Share(fast)))
		}
	}
	if reason != "" && runset.MostlyBacksOff(k) && r.Setting("retry") == "exponential" {
		hints = append(hints, message.Sprintf("Exponential backoff (%v) is over half of the mean latency.", message.SettingValue("backoff-max", units.Duration(r.Settings().BackoffMax))))
	}
	return hints
}

// Explain returns a line for each class of the run in which requests starved, and a last line on
// the slowest starved request. It returns nil if none starved.
func Explain(r *result.Result) []string {
	return (&Writer{Set: runset.New([]*result.Result{r})}).Explain(r)
}

// Explain returns a line for each class of r in which requests starved, and a last line on the slowest starved
// request. Unlike the function Explain, it names the run by the settings that vary in the set.
func (w *Writer) Explain(r *result.Result) []string {
	if r.StarvedCount == 0 {
		return nil
	}
	var lines []string
	for i := range r.Classes {
		if k := &r.Classes[i]; k.Starved > 0 {
			lines = append(lines, w.explainClass(r, k))
		}
	}
	if len(r.StarvedBy) == 0 {
		return lines
	}
	s := &r.StarvedBy[0]
	line := "Slowest request: " + StarvedRequest(s) + ", " + s.Ended + " after " + units.Quantity(uint64(s.Attempts), "attempt", "attempts") + " in " + units.Time(s.AgeNS) + "."
	if command := w.TraceCommand(r, s); command != "" {
		line += " Trace: " + command
	}
	return append(lines, line)
}

// explainClass says how many requests of a class starved, and why.
func (w *Writer) explainClass(r *result.Result, k *result.Class) string {
	parts := []string{w.ClassName(r, k) + ": " + starvedCount(r, k) + "."}
	if r.Outcome().Has(outcome.MostlyLate) {
		parts = append(parts, "The system is overloaded.")
	}
	if cause := starvedCause(k, r); cause != "" {
		parts = append(parts, "Cause: "+cause+".")
	}
	return strings.Join(append(parts, w.Wording.RenderAll(StarvationHints(r, k))...), " ")
}

// StarvedRequest identifies a starved request by its number, or as a queued arrival.
func StarvedRequest(s *result.Starved) string {
	if s.Client < 0 {
		return "queued arrival"
	}
	return strconv.FormatUint(s.Request, 10)
}

// TraceCommand is the command that traces the request, or "" if it was never simulated.
func (w *Writer) TraceCommand(r *result.Result, s *result.Starved) string {
	if s.Client < 0 || r.Command == "" || r.Measured != nil {
		return ""
	}
	return w.Suggest.Repeat(r) + " --follow " + strconv.FormatUint(s.Request, 10)
}

// ClocksMove reports whether the clients' clock offsets change during the run.
func ClocksMove(r *result.Result) bool {
	return r.Settings().ClockCatchUp || r.Settings().ClockDrift > 0
}
