package findings

import (
	"slices"

	"interleave/internal/base/message"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/tally"
	"interleave/reports/finding"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// distinctNotes returns the notes of the runs without repetitions, and for the text of each the runs that have it.
func distinctNotes(w *runtext.Writer) (distinct []note.Note, runs map[string][]*result.Result) {
	results, _ := result.Finished(w.Results)
	distinct, runs = runset.RegionLossNotes(results), map[string][]*result.Result{}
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
	return append(distinct, runset.LibraryShare(results)...), runs
}

// ofNote words a finding that is a note of some of the writer's runs.
func ofNote(w *runtext.Writer, found finding.Finding, some []*result.Result) Finding {
	n := &found.Note
	if slices.Contains([]note.Category{note.Bottleneck, note.Bias, note.Ignored, note.Placement}, n.Category) {
		all, _ := result.Finished(w.Results)
		n.Text += w.Among(some, all)
	}
	f := Finding{Finding: found, Scope: runset.Protocols(some), Remedy: n.Args.Changes, Text: n.Text}
	if n.Kind == finding.DesignDeparture && n.Args.Detail != "" { // The reader of a page may not know the term.
		f.paraphrase = "the model of " + prose.Quoted(n.Args.Protocol) + " " + w.Wording.Render(n.Detail())
	}
	if n.VariesByRun() { // The others begin with their category.
		f.Text = "note: " + f.Text
	}
	return f
}

// notesOf returns the notes of one run in the writer's wording, including those that follow from its other fields.
func notesOf(w *runtext.Writer, r *result.Result) []note.Note {
	notes := slices.Concat(r.NoteDetails, detailed(finding.IsolationCheck, r.Messages().IsolationNote), anomalyOf(r))
	if text := whyNoCommits(r); text != "" {
		notes = slices.Insert(notes, len(r.NoteDetails), note.Note{Kind: finding.NothingCommitted, Category: note.Remark, Text: text})
	}
	for i, n := range notes {
		notes[i].Text = w.Wording.Render(finding.Message(n))
		if n.Category == note.Remark {
			notes[i].Text = w.Name(r) + ": " + notes[i].Text
		}
	}
	return notes
}

// whyNoCommits describes a run without commits that no note or caveat explains, and returns "" for others.
func whyNoCommits(r *result.Result) string {
	_, noted := note.Find(r.NoteDetails, finding.NothingCommitted)
	text := finding.Note(finding.NothingCommitted, note.Args{}).Text
	switch reasons := tally.NamesByCount(r.Aborts); {
	case r.Verdict.Failed(), r.Committed > 0, noted, caveat.Of(caveat.Side{Runs: []*result.Result{r}}).Has(finding.MissingClass, finding.GivenUp):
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
func anomalyOf(r *result.Result) []note.Note {
	if r.Verdict != result.VerdictOK || r.Setting("sql") == "" || r.UpperBound() {
		return nil
	}
	for _, a := range r.Isolation.Anomalies {
		if a.Name == "lost-update" || a.Name == "G2-item" {
			return []note.Note{finding.Note(finding.AllowedAnomaly, note.Args{Detail: label.CountedAnomaly(a.Name, &a), Subject: r.Isolation.Promised})}
		}
	}
	return nil
}

// detailed returns a note with the given detail, or nil if that is empty.
func detailed(kind note.Kind, detail message.Message) []note.Note {
	if len(detail) == 0 {
		return nil
	}
	return []note.Note{finding.Note(kind, note.Args{DetailMessage: detail})}
}
