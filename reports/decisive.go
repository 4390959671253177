package reports

import (
	"slices"

	"interleave/internal/base/note"
)

// isDecisive reports whether a note names a saturated resource, a setting that distorts the result
// or the modelled server. Unlike other notes, a summary shows them all.
func isDecisive(n Note) bool {
	return n.Category == note.Bottleneck || n.Category == note.Bias || n.Category == note.Ignored || namesProtocol(n)
}

// namesProtocol reports whether a note says itself which protocol it is about.
func namesProtocol(n Note) bool {
	return n.Category == note.Server || n.Category == note.Departure || n.Category == note.Warning
}

// decisiveNotes has each such note once, with the runs that it applies to.
func (c *comparison) decisiveNotes() []Note {
	results, _ := Finished(c.results)
	var distinct, notes []Note
	runs := map[string][]*Result{}
	for _, r := range results {
		for _, n := range r.TypedNotes() {
			if !isDecisive(n) {
				continue
			}
			if runs[n.Text] == nil {
				distinct = append(distinct, n)
			}
			runs[n.Text] = append(runs[n.Text], r)
		}
	}
	// Departures come last, by protocol.
	protocols := protocolsOf(results)
	place := func(n Note) int {
		if n.Category != note.Departure {
			return -1
		}
		return slices.Index(protocols, runs[n.Text][0].Setting("protocol"))
	}
	slices.SortStableFunc(distinct, func(a, b Note) int { return place(a) - place(b) })
	// A run without commits, or on real servers, has no such note, whether or not its protocol draws timestamps.
	// An upper bound is not ranked, so no bias for or against it matters.
	ranked := slices.DeleteFunc(slices.Clone(results), func(r *Result) bool { return r.Committed == 0 || r.Measured != nil || r.UpperBound() })
	for _, n := range distinct {
		affected := protocolsOf(slices.DeleteFunc(slices.Clone(runs[n.Text]), (*Result).UpperBound))
		unfair := len(affected) > 0 && len(affected) < len(protocolsOf(ranked))
		switch {
		case namesProtocol(n):
			notes = append(notes, n)
		case n.Kind == note.FreeTimestamps || n.Kind == note.CoordinatorLog:
			// Beside systems alone, two-phase commit would be no fairer: they have their own commit protocols.
			twoPhaseRival := func(r *Result) bool { return r.ownSettings()["commit"] == "" && !slices.Contains(runs[n.Text], r) }
			if unfair && (n.Kind == note.FreeTimestamps || slices.ContainsFunc(ranked, twoPhaseRival)) {
				n.Text = n.For(nameProtocols(affected))
				notes = append(notes, n)
			}
		case n.Kind == note.ImmediateWrites:
			if unfair && !slices.ContainsFunc(results, func(r *Result) bool { return r.Setting("write-path") == "buffered" }) {
				n.Text = n.For(joinAnd(affected))
				notes = append(notes, n)
			}
		default:
			n.Text += c.among(runs[n.Text], results)
			notes = append(notes, n)
		}
	}
	return notes
}

// among says which of all the runs are meant, and is "" for all of them.
func (c *comparison) among(some, all []*Result) string {
	protocols := protocolsOf(some)
	other := func(r *Result) bool { return !slices.Contains(protocols, r.Setting("protocol")) }
	switch {
	case len(some) == len(all):
		return ""
	case len(some) == len(slices.DeleteFunc(slices.Clone(all), other)) && len(protocols) <= maxListed:
		return " for " + nameProtocols(protocols)
	case len(some) == 1:
		return " for " + c.name(some[0])
	default:
		return " in " + ofAll(len(some), len(all), "runs") + ", such as " + c.name(some[0])
	}
}

func protocolsOf(results []*Result) (names []string) {
	for _, r := range results {
		if name := r.Setting("protocol"); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// nameProtocols keeps a name such as "to" from reading as a word of the sentence.
func nameProtocols(names []string) string {
	if len(names) == 1 {
		return "protocol " + names[0]
	}
	return "protocols " + joinAnd(names)
}
