package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/units"
)

// boundsSentence says for which protocols "it" is an upper bound, and why not for the others. It is "" if
// there is no exception.
func boundsSentence(b *bounds) string {
	var exceptions []string
	reasons := [numBoundStatuses]string{exceeded: "higher throughput", otherPath: "another request or commit path", otherWork: "it did less or different work"}
	for status := exceeded; status < numBoundStatuses; status++ {
		if names := b.with(status); len(names) > 0 {
			exceptions = append(exceptions, both(names)+" ("+reasons[status]+")")
		}
	}
	except := strings.Join(exceptions, ", nor for ")
	switch names := b.with(bounded); {
	case exceptions == nil:
		return ""
	case len(names) == 0:
		return "It is not an upper bound for " + except + "."
	case len(names) > maxListed:
		return "It is an upper bound for " + units.Quantity(uint64(len(names)), "protocol", "protocols") + ", but not for " + except + "."
	default:
		return "It is an upper bound for " + both(names) + ", but not for " + except + "."
	}
}

// boundsFootnote is sentence for where nothing else introduces the protocol.
func boundsFootnote(b *bounds) string {
	if sentence := boundsSentence(b); sentence != "" {
		return strings.ReplaceAll(protocolLabel(b.run, b.run.Setting("protocol"))+" guarantees no isolation. "+sentence, "`", "")
	}
	return ""
}

// passedText is passedHeading, which speaks of an upper bound only where there is one.
func passedText(a *answer) string {
	if !a.bounds.all() && slices.ContainsFunc(a.results, anomalousUpperBound) {
		return "checks passed; anomalies without isolation"
	}
	return passedHeading(a)
}

// passedHeading is the heading of runs that have all passed their checks.
func passedHeading(a *answer) string {
	hasDataChecks := func(k Check) bool { return k.Name == ReadsCheck }
	if slices.ContainsFunc(a.results, func(r *Result) bool { return !slices.ContainsFunc(r.Checks, hasDataChecks) }) {
		return "isolation check passed for all runs" // results before version 0.4
	}
	if slices.ContainsFunc(a.results, func(r *Result) bool { return checksWith(r, CheckWarning) != "" }) {
		return "WARNING: the cost check failed"
	}
	if slices.ContainsFunc(a.results, anomalousUpperBound) {
		return "checks passed; upper bound has anomalies"
	}
	return "isolation and data checks passed"
}
