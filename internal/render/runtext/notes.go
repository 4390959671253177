package runtext

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/internal/analysis/steady"
	"interleave/internal/analysis/tally"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/render/label"
	"interleave/reports/result"
)

// isDecisive reports whether a note is needed to interpret the result: it names a saturated resource, a setting
// that distorts the result or was ignored, a default choice of zones, the modelled server, a departure from the
// published design, or a warning. A summary shows all such notes, but may omit others.
func isDecisive(n result.Note) bool {
	return slices.Contains([]note.Category{note.Bottleneck, note.Bias, note.Ignored, note.Placement, note.Replication}, n.Category) || namesProtocol(n)
}

// namesProtocol reports whether the text of a note already names the protocol to which it applies.
func namesProtocol(n result.Note) bool {
	return n.Category == note.Server || n.Category == note.Departure || n.Category == note.Warning
}

// notesOf returns the notes of one run, in the writer's wording.
func (w *Writer) notesOf(r *result.Result) []result.Note {
	notes := r.TypedNotes()
	for i, n := range notes {
		notes[i].Text = w.Wording.Render(note.Message(n, *r.Messages()))
	}
	return notes
}

// DecisiveNotes returns the notes that are needed to interpret the results (see isDecisive). Each appears once,
// and its text names the runs to which it applies.
func (w *Writer) DecisiveNotes() []result.Note {
	results, _ := result.Finished(w.Results)
	var distinct, notes []result.Note
	runs := map[string][]*result.Result{}
	for _, r := range results {
		for _, n := range w.notesOf(r) {
			if !isDecisive(n) || n.Kind == note.ClientsSaturated { // caveat.ClientLimit says that first
				continue
			}
			if runs[n.Text] == nil {
				distinct = append(distinct, n)
			}
			runs[n.Text] = append(runs[n.Text], r)
		}
	}
	// Notes on departures from a published design come last, ordered by protocol.
	protocols := runset.Protocols(results)
	place := func(n result.Note) int {
		if n.Category != note.Departure {
			return -1
		}
		return slices.Index(protocols, runs[n.Text][0].Settings().ProtocolLabel)
	}
	slices.SortStableFunc(distinct, func(a, b result.Note) int { return place(a) - place(b) })
	for _, n := range distinct {
		switch scopeOf, retired := retiredNotes[n.Kind]; {
		case namesProtocol(n):
			notes = append(notes, n)
		case retired:
			if scope := scopeOf(runs[n.Text], results); scope != "" {
				n.Text = n.For(scope)
				notes = append(notes, n)
			}
		default:
			n.Text += w.among(runs[n.Text], results)
			notes = append(notes, n)
		}
	}
	return slices.Concat(runset.RegionLossNotes(results), notes, runset.LibraryShare(results))
}

// Notes returns all notes. Those that invalidate the measurements come first.
func (w *Writer) Notes() []result.Note {
	serious, others := w.runNotes(nil)
	return slices.Concat(serious, w.DecisiveNotes(), others)
}

// Caveats returns the notes on features that the workload accepts but does not model. A summary shows them all.
func (w *Writer) Caveats() []string {
	_, others := w.runNotes(nil)
	return note.Texts(slices.DeleteFunc(others, func(n result.Note) bool { return n.Category != note.Caveat }))
}

// OptionalNotes returns the notes that a summary may leave out: neither caveats nor decisive ones. A summary shows the
// state of a set of seeds, so they do not include the doubts about one run of a set that is steady. Nor do they
// describe the state of a set with a kind of caveat that the caller has stated.
func (w *Writer) OptionalNotes(stated ...caveat.Kind) []result.Note {
	stateKnown := map[*result.Result]bool{}
	for _, g := range w.SeedGroups() {
		if runs := g.Results(); steady.Of(runs...).Kind == steady.Steady || caveat.Of(caveat.Side{Runs: runs}).Has(stated...) {
			for _, r := range runs {
				stateKnown[r] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Concat(w.runNotes(stateKnown)), func(n result.Note) bool { return n.Category == note.Caveat })
}

// runNotes returns the notes for which isDecisive is false, each once. serious holds those that invalidate the
// measurements. A note about a single run begins with the run's name. Those on the state of the runs in stateKnown are left out.
func (w *Writer) runNotes(stateKnown map[*result.Result]bool) (serious, others []result.Note) {
	seen := map[string]bool{}
	add := func(list *[]result.Note, n result.Note) {
		if !seen[n.Text] {
			seen[n.Text], *list = true, append(*list, n)
		}
	}
	remark := func(text string) result.Note { return note.Other.With(note.Args{Detail: text}) }
	results, _ := result.Finished(w.Results)
	slices.SortStableFunc(results, func(x, y *result.Result) int { return cmp.Compare(unfinishedShare(y), unfinishedShare(x)) })
	for _, r := range results {
		if n := r.Isolation.Note; n != "" {
			add(&others, remark(w.Wording.Render(r.Messages().Lookup(n))))
		}
		_, noted := note.Find(r.TypedNotes(), note.NothingCommitted)
		if r.Verdict == result.VerdictOK && r.Committed == 0 && !caveat.Of(caveat.Side{Runs: []*result.Result{r}}).Has(caveat.MissingClass, caveat.GivenUp) && !noted {
			why := note.NothingCommitted.Note().Text
			if tally.Sum(r.Aborts) > 0 {
				why += "; " + mainReason(r, r.Aborts)
			}
			if r.WindowNS == 0 {
				why = "the workload finished during the warm-up, so nothing was measured"
			}
			others = append(others, remark(w.Name(r)+": "+why))
		}
		if n := allowedAnomaly(r); n != nil {
			serious = append(serious, remark(w.Wording.Sprintf("%s: %v", w.Name(r), n)))
		}
		for _, n := range slices.DeleteFunc(w.notesOf(r), isDecisive) {
			if stateKnown[r] && slices.Contains(steady.NoteKinds, n.Kind) {
				continue
			}
			if n.Category != note.Caveat && n.Category != note.ProtocolRemark {
				n.Text = w.Name(r) + ": " + n.Text
			}
			if n.Kind == note.Unsteady {
				add(&serious, n)
			} else {
				add(&others, n)
			}
		}
	}
	return serious, others
}

// NoteLines returns a paragraph for each note.
func (w *Writer) NoteLines(notes []result.Note) string {
	var b strings.Builder
	for _, n := range notes {
		if !isDecisive(n) { // the text of a decisive note already begins with a label
			n.Text = "note: " + n.Text
		}
		b.WriteString(w.Wrap(n.Text))
	}
	return b.String()
}

// allowedAnomaly describes a lost update or write skew that occurred in the user's SQL transactions,
// and that the isolation level allows. It returns nil if there is none.
func allowedAnomaly(r *result.Result) message.Message {
	if r.Verdict != result.VerdictOK || r.Settings().SQL == "" || r.UpperBound() {
		return nil
	}
	for _, a := range r.Isolation.Anomalies {
		if a.Name == "lost-update" || a.Name == "G2-item" {
			return message.Sprintf("%s × %s, which %s allows%v",
				a.Name, label.AnomalyCount(&a), r.Isolation.Promised, message.CommandLineOnly("; --fixes shows an example and compares fixes"))
		}
	}
	return nil
}

// unfinishedShare measures how far a run is from steady state, by the share of its requests that are
// unfinished. It is 0 for a run in steady state.
func unfinishedShare(r *result.Result) float64 {
	if !steady.Of(r).NotSteady() {
		return 0
	}
	return stats.Ratio(r.Unfinished, r.Unfinished+r.Committed)
}

// mainReason names and defines the most frequent of some abort reasons.
func mainReason(r *result.Result, aborts map[string]uint64) string {
	reason := tally.NamesByCount(aborts)[0]
	return "main abort reason: " + reason + " (" + r.DescribeReason(reason) + ")"
}
