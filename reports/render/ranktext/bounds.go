package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// BoundsSentence says for which protocols the run without isolation is an upper bound, and why it is not one for
// the others. The sentence begins with "It", so the caller must introduce the run first. The result is "" if the
// run is an upper bound for every protocol.
func BoundsSentence(b *rank.Bounds) string {
	var exceptions []string
	reasons := [rank.NumBoundStatuses]string{rank.Exceeded: "higher throughput", rank.OtherPath: "another request or commit path", rank.OtherWork: "it did less or different work"}
	for status := rank.Exceeded; status < rank.NumBoundStatuses; status++ {
		if names := b.With(status); len(names) > prose.MaxListed {
			exceptions = append(exceptions, units.Plural(len(names), "protocol")+" ("+reasons[status]+")")
		} else if len(names) > 0 {
			exceptions = append(exceptions, prose.QuotedList(names)+" ("+reasons[status]+")")
		}
	}
	except := strings.Join(exceptions, ", nor for ")
	switch names := b.With(rank.Bounded); {
	case exceptions == nil:
		return ""
	case len(names) == 0:
		return "It is not an upper bound for " + except + "."
	case len(names) > prose.MaxListed:
		return "It is an upper bound for " + units.Quantity(uint64(len(names)), "protocol", "protocols") + ", but not for " + except + "."
	default:
		return "It is an upper bound for " + prose.QuotedList(names) + ", but not for " + except + "."
	}
}

// BoundsFootnote returns BoundsSentence, preceded by a sentence that introduces the protocol without isolation.
func BoundsFootnote(b *rank.Bounds) string {
	if sentence := BoundsSentence(b); sentence != "" {
		return strings.ReplaceAll(label.Protocol(b.Run, b.Run.Settings().ProtocolLabel)+" guarantees no isolation. "+sentence, "`", "")
	}
	return ""
}

// Passed returns the heading for runs that have all passed their checks. The heading calls the run without
// isolation an upper bound only if that is true for all other protocols.
func Passed(c *rank.Comparison) string {
	if !c.Bounds.All() && slices.ContainsFunc(c.Results, runset.AnomalousUpperBound) {
		return "checks passed; anomalies without isolation"
	}
	return passedHeading(c)
}

// passedHeading returns the heading of Passed, assuming that any run without isolation is an upper bound.
func passedHeading(c *rank.Comparison) string {
	hasDataChecks := func(k result.Check) bool { return k.Name == result.ReadsCheck }
	if slices.ContainsFunc(c.Results, func(r *result.Result) bool { return !slices.ContainsFunc(r.Checks, hasDataChecks) }) {
		return "isolation check passed for all runs" // results before version 0.4
	}
	if slices.ContainsFunc(c.Results, func(r *result.Result) bool { return runtext.ChecksWith(r, result.CheckWarning) != "" }) {
		return "WARNING: the cost check failed"
	}
	if slices.ContainsFunc(c.Results, runset.AnomalousUpperBound) {
		return "checks passed; upper bound has anomalies"
	}
	return "isolation and data checks passed"
}
