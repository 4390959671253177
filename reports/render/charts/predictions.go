package charts

import (
	"maps"
	"slices"

	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/runtext"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/result/note"
)

// predictions maps the name of each measured series to that of its prediction. It is nil unless all series are in such
// pairs. A pair has one colour. In every chart, a measurement is a solid line with markers or a filled bar, and a
// prediction is a dashed line without markers or a hollow bar.
type predictions map[string]string

func predictionsOf(confs []*configuration) predictions {
	names := map[*reports.Result]string{}
	for _, v := range variantsIn(confs...) {
		for _, r := range v.Runs {
			names[r] = v.Name
		}
	}
	measured, predicted := runset.Paired(runsIn(confs...))
	if measured == nil {
		return nil
	}
	pairs := predictions{}
	for i, r := range measured {
		pairs[names[r]] = names[predicted[i]]
	}
	return pairs
}

func (p predictions) isPredicted(name string) bool { return p != nil && p[name] == "" }

// styles is seriesstyle.AssignRuns, but gives both series of a pair one colour, and each the line of its kind.
func (p predictions) styles(runOf map[string]*reports.Result) map[string]int {
	maps.DeleteFunc(runOf, func(name string, _ *reports.Result) bool { return p[name] != "" }) // order: each is judged alone
	styles := seriesstyle.AssignRuns(runOf)
	for measured, predicted := range p { // order: each sets its own keys
		styles[measured] = seriesstyle.Solid(styles[predicted])
		styles[predicted] = seriesstyle.Dashed(styles[predicted])
	}
	return styles
}

// barClass returns the class of a protocol's bars.
func (s *Set) barClass(p Protocol) string {
	switch {
	case s.predictions.isPredicted(p.Name):
		return "bar hollow " + seriesstyle.Line(s.styles[p.Name])
	case !p.Serializable:
		return "bar pale"
	default:
		return "bar"
	}
}

// measurements returns a writer for the measured runs that a chart shows, of which there may be none.
func (s *subject) measurements() *runtext.Writer {
	measured := slices.DeleteFunc(runsIn(s.confs...), func(r *reports.Result) bool { return !runset.IsMeasured(r) })
	return &runtext.Writer{Set: runset.New(measured)}
}

// disturbances returns the first few notes on what has affected the measurements shown. The caption has all.
func (s *subject) disturbances() []string {
	const few = 3
	found := findings.Writer{}.OfRuns(s.measurements().Set, nil)
	ofSettings := func(f findings.Finding) bool {
		return f.Note.Category == "" || f.Note.Category == note.Caveat || f.Note.Category == note.Ignored
	}
	all := slices.Concat(slices.DeleteFunc(found, ofSettings).Sentences(finding.Warning))
	if len(all) > few+1 {
		return append(all[:few], itoa(len(all)-few)+" more notes are in the caption")
	}
	return all
}
