package findings

import (
	"reflect"
	"slices"

	"interleave/internal/base/message"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// A Writer words findings. Its zero value does so for simulate run.
type Writer struct {
	Wording message.Renderer
	// Advise returns the end of a caveat's sentence for its remedy. If it is nil, that tells the reader to use the settings.
	Advise func(note.Changes) string
}

// Of returns the findings of a comparison. more has the caveats of any further rankings that the output shows.
func (w Writer) Of(c *rank.Comparison, more ...finding.Caveat) List {
	if len(c.Configurations) == 0 {
		return nil
	}
	if measured, predicted := runset.Paired(c.Results); measured != nil { // A protocol does not compete with a prediction.
		more = append(more, caveat.ForMeasurement(caveatsOf(rank.Arrange(c.By, predicted)), predicted)...)
		c = rank.Arrange(c.By, append(measured, c.Interrupted...))
	}
	planned := c.OnlyFaulted().Results
	if !c.JudgedByFaults() || len(planned) == len(c.Results) {
		return append(w.ofRanked(c, more), w.OfRanking(c)...)
	}
	// The findings that only the runs without faults have come after the others.
	all, own := w.ofRanked(rank.Arrange(c.By, planned), more), 0
	for _, f := range w.ofRanked(c, nil) {
		if slices.ContainsFunc(all, func(o Finding) bool {
			sameForm := o.Kind == f.Kind && o.Note.Kind == f.Note.Kind
			return sameForm && (f.Note.Category == "" || reflect.DeepEqual(o.Note.Args, f.Note.Args) || o.Text == f.Text)
		}) {
			continue
		}
		if f.LimitToBaseline() {
			own++
		}
		all = append(all, f)
	}
	if own > 0 {
		all = append(all, w.ofComparison(c.Context(), finding.Note(finding.BaselineNotes, note.Args{Count: uint64(own)}))...)
	}
	return append(all, w.OfRanking(c)...)
}

func caveatsOf(c *rank.Comparison) finding.Caveats {
	return ranktext.CaveatsOf(c.Applicable().Conclusion())
}

// ofRanked is OfRuns for runs that are ranked.
func (w Writer) ofRanked(c *rank.Comparison, more finding.Caveats) List {
	return w.ofRuns(c.Set, append(caveatsOf(c), more...), c.Context())
}

// OfRuns returns the findings of runs that have the given caveats, and are not ranked.
func (w Writer) OfRuns(set *runset.Set, caveats finding.Caveats) List {
	return w.ofRuns(set, caveats, finding.Context{Runs: set.Results})
}

func (w Writer) ofRuns(set *runset.Set, caveats finding.Caveats, in finding.Context) (all List) {
	writer := w.runs(set)
	notes, runsWith := distinctNotes(writer)
	skipped := detailed(finding.SkippedChecks, message.Text(writer.Checks(result.CheckSkipped)))
	for _, f := range finding.Collect(caveats, append(skipped, notes...), in) {
		if f.Caveats != nil {
			all = append(all, w.ofCaveat(f))
		} else {
			all = append(all, ofNote(writer, f, runsWith[f.Note.Text]))
		}
	}
	return all
}

// OfCaveats returns a finding for each kind of caveat. It is for the report of a search, which stores only caveats.
func (w Writer) OfCaveats(caveats finding.Caveats) (all List) {
	for _, f := range finding.Collect(caveats, nil, finding.Context{}) {
		all = append(all, w.ofCaveat(f))
	}
	return all
}

func (w Writer) runs(set *runset.Set) *runtext.Writer {
	return &runtext.Writer{Set: set, Printer: prose.Printer{Wording: w.Wording}}
}
