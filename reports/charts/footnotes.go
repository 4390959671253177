package charts

import (
	"slices"
	"strings"

	"interleave/reports"
	"interleave/reports/result"
)

const (
	weakNote     = "* weaker than serializable"
	unsteadyNote = "run too short or not in steady state"

	footnoteColumns = 66 // the number of characters that fit the width of a chart
)

// Footnotes returns the lines to print below the chart: its Note and the meaning of its symbols.
func (c *Chart) Footnotes() []string {
	var lines []string
	if c.weak {
		lines = append(lines, weakNote)
	}
	if c.unsteady {
		lines = append(lines, reports.Doubt+" "+unsteadyNote)
	}
	if c.failed > 0 {
		lines = append(lines, "Failed runs in this comparison: "+itoa(c.failed))
	}
	lines = append(lines, c.notes...)
	if c.Note != "" {
		lines = append(lines, c.Note)
	}
	return lines
}

func isWeak(e reports.Entry) bool     { return !e.Serializable }
func isUnsteady(e reports.Entry) bool { return e.Unsteady }

func isDefined(e reports.Entry) bool { return !e.Undefined }

func isAtPeak(e reports.Entry) bool { return e.Runs[0].Peak != nil }

const kneeNote = "A higher load may still raise throughput: "

// peakNotes returns the footnotes of a chart whose values are measured at different loads.
func peakNotes(scenes []*reports.Scene) (notes []string) {
	if anyEntry(isAtPeak, scenes...) {
		notes = append(notes, "Each value is measured at its own peak load")
	}
	for _, shape := range []struct {
		result.PeakShape
		note string
	}{
		{result.PeakRising, "Throughput still rose at the highest load: "},
		{result.PeakKnee, kneeNote},
		{result.PeakNone, "No load qualifies as a peak: "},
	} {
		var names []string
		for _, s := range scenes {
			for i := range s.Entries {
				if e := &s.Entries[i]; isAtPeak(*e) && e.Runs[0].Peak.Shape == shape.PeakShape && !slices.Contains(names, displayName(e)) {
					names = append(names, displayName(e))
				}
			}
		}
		if names != nil {
			notes = append(notes, shape.note+strings.Join(names, ", "))
		}
	}
	return notes
}

func anyEntry(match func(reports.Entry) bool, scenes ...*reports.Scene) bool {
	return slices.ContainsFunc(scenes, func(s *reports.Scene) bool { return slices.ContainsFunc(s.Entries, match) })
}

func failedRuns(scenes []*reports.Scene) (n int) {
	for _, s := range scenes {
		for i := range s.Entries {
			for _, r := range s.Entries[i].Runs {
				if r.Verdict.Failed() {
					n++
				}
			}
		}
	}
	return n
}
