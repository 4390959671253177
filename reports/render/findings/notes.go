package findings

import (
	"slices"

	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/tally"
	"interleave/reports/render/caveattext"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// isRemark reports whether the text of a note may differ from run to run, so that one of its kind stands for the others.
func isRemark(n note.Note) bool {
	return n.Category == note.Remark || n.Category == note.ProtocolRemark
}

// ofNotes returns a finding for each distinct note of the runs.
func ofNotes(w *runtext.Writer, caveats caveat.List) (all List) {
	results, _ := result.Finished(w.Results)
	distinct, runs := runset.RegionLossNotes(results), map[string][]*result.Result{}
	for _, r := range results {
		for _, n := range notesOf(w, r) {
			if runs[n.Text] == nil {
				distinct = append(distinct, n)
			}
			runs[n.Text] = append(runs[n.Text], r)
		}
	}
	// Notes on departures from a published design come last, ordered by protocol.
	protocols := runset.Protocols(results)
	place := func(n note.Note) int {
		if n.Category != note.Departure {
			return -1
		}
		return slices.Index(protocols, runs[n.Text][0].Settings().ProtocolLabel)
	}
	slices.SortStableFunc(distinct, func(a, b note.Note) int { return place(a) - place(b) })

	stated := map[note.Kind]bool{}
	for _, n := range append(distinct, runset.LibraryShare(results)...) {
		some := runs[n.Text]
		switch scopeOf, retired := retiredNotes[n.Kind]; {
		case retired && scopeOf(some, results) == "":
			continue
		case retired:
			n.Text = n.For(scopeOf(some, results))
		case slices.Contains([]note.Category{note.Bottleneck, note.Bias, note.Ignored, note.Placement}, n.Category):
			n.Text += w.Among(some, results)
		}
		f := Finding{Kind: string(n.Kind), Severity: note.SeverityOf(n), Scope: runset.Protocols(some), Remedy: n.Args.Changes, Text: n.Text, Note: n}
		if caveattext.Restates(caveats, n.Kind) || isRemark(n) && stated[n.Kind] {
			f.Severity = note.SeverityDetail
		}
		if n.Kind == note.DesignDeparture && n.Args.Detail != "" { // The reader of a page may not know the term.
			f.paraphrase = "the model of " + prose.Quoted(n.Args.Protocol) + " " + w.Wording.Render(n.Detail())
		}
		if isRemark(n) { // The others begin with their category.
			f.Text = "note: " + f.Text
			stated[n.Kind] = true
		}
		all = append(all, f)
	}
	return all
}

// notesOf returns the notes of one run in the writer's wording, including those that follow from its other fields.
func notesOf(w *runtext.Writer, r *result.Result) []note.Note {
	notes := slices.Clone(r.NoteDetails)
	for i, n := range notes {
		notes[i].Text = w.Wording.Render(n.Message())
	}
	add := func(kind note.Kind, category note.Category, text string) {
		if text != "" {
			notes = append(notes, note.Note{Kind: kind, Category: category, Text: text})
		}
	}
	add(isolationNote, note.ProtocolRemark, w.Wording.Render(r.Messages().IsolationNote))
	add(note.NothingCommitted, note.Remark, whyNoCommits(r))
	add(allowedAnomaly, note.Remark, w.Wording.Render(anomalyOf(r)))
	for i, n := range notes {
		if n.Category == note.Remark {
			notes[i].Text = w.Name(r) + ": " + n.Text
		}
	}
	return notes
}

// whyNoCommits describes a run without commits that no note or caveat explains, and returns "" for others.
func whyNoCommits(r *result.Result) string {
	_, noted := note.Find(r.NoteDetails, note.NothingCommitted)
	text := note.NothingCommitted.Note().Text
	switch reasons := tally.NamesByCount(r.Aborts); {
	case r.Verdict.Failed(), r.Committed > 0, noted, caveat.Of(caveat.Side{Runs: []*result.Result{r}}).Has(caveat.MissingClass, caveat.GivenUp):
		return ""
	case r.WindowNS == 0:
		return "the workload finished during the warm-up, so nothing was measured"
	case len(reasons) > 0:
		return text + "; main abort reason: " + reasons[0] + " (" + r.DescribeReason(reasons[0]) + ")"
	default:
		return text
	}
}

// anomalyOf describes a lost update or write skew that occurred in the user's SQL transactions, and that the isolation
// level allows. It returns nil if there is none.
func anomalyOf(r *result.Result) message.Message {
	if r.Verdict != result.VerdictOK || r.Settings().SQL == "" || r.UpperBound() {
		return nil
	}
	for _, a := range r.Isolation.Anomalies {
		if a.Name == "lost-update" || a.Name == "G2-item" {
			return message.Sprintf("%s, which %s allows%v",
				label.CountedAnomaly(a.Name, &a), r.Isolation.Promised, message.CommandLineOnly("; --fixes shows an example and compares fixes"))
		}
	}
	return nil
}
