package charts

import (
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/overview"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result/note"
)

// footnoteColumns is the number of characters that fit the width of a chart.
const footnoteColumns = 66

// subject is what a chart compares. The chart's caveats derive from it, and only when they are printed, because a large
// sweep has many charts that are never written.
type subject struct {
	set     *Set
	metrics []rank.By
	confs   []*configuration // each has some or all of the variants of one of the set's configurations
	drawn   []note.Kind      // the kinds for which the picture has marks of its own
	stored  finding.Caveats  // those of a search, whose report has no runs to derive them from
}

// showing returns c as a chart that compares the variants of confs by a metric. Every chart of a Set passes through it.
func (s *Set) showing(c Chart, by rank.By, confs ...*configuration) Chart {
	c.subject = subject{set: s, metrics: []rank.By{by}, confs: confs, drawn: []note.Kind{finding.Weaker}}
	c.width = s.width
	c.captions, c.weak = s.captions, anyVariant(isWeak, confs...)
	if anyVariant(isAtPeak, confs...) && c.Kind != "load-curve" {
		c.notes = slices.Insert(c.notes, 0, "Each value is measured at its own peak load")
	}
	return c
}

// caveats returns those of the variants shown, and the number of their configurations. The rivals of a variant are all
// others of its configuration, since the other charts of a group invite the same comparison.
func (s *subject) caveats() (all finding.Caveats, configurations int) {
	var confs []*configuration
	shown := map[*configuration][]string{}
	for _, v := range variantsIn(s.confs...) {
		if isSearching(v) {
			continue
		}
		conf := s.set.confOf[v]
		if shown[conf] == nil {
			confs = append(confs, conf)
		}
		shown[conf] = append(shown[conf], displayName(v))
	}
	for _, conf := range confs {
		for _, by := range s.metrics {
			found := s.set.caveatsIn(conf, by)
			all = append(all, slices.DeleteFunc(found, func(c finding.Caveat) bool { return !slices.Contains(shown[conf], c.Side) })...)
		}
	}
	return append(all, s.stored...).Without(s.drawn...), len(confs)
}

// unfairMark follows the name of a series whose values cannot be compared with the others. It stays in a figure even if
// an author drops the caveats from its caption.
const unfairMark, unfairNote = "†", unfairMark + " not a like-for-like comparison"

// unfairSides returns the names that get the unfairMark.
func unfairSides(caveats finding.Caveats) map[string]bool {
	sides := map[string]bool{}
	for _, c := range caveats {
		if isUnfair(c) {
			sides[c.Side] = true
		}
	}
	return sides
}

func isUnfair(c finding.Caveat) bool {
	return c.OtherWork() || slices.Contains([]note.Kind{finding.Failed, finding.Unstable, finding.NoPeak}, c.Kind)
}

// unfairIn returns the unfairSides of a configuration. A page marks none, because its caveats are beside the charts.
func (s *Set) unfairIn(conf *configuration, by rank.By) map[string]bool {
	if !s.forPaper {
		return nil
	}
	caveats, _ := (&subject{set: s, metrics: []rank.By{by}, confs: []*configuration{conf}}).caveats()
	return unfairSides(caveats)
}

func marked(name string, unfair bool) string {
	if unfair {
		return name + " " + unfairMark
	}
	return name
}

// caveatsIn compares the variants of a configuration, under the names that a legend has for them. Predictions are
// compared only with each other.
func (s *Set) caveatsIn(conf *configuration, by rank.By) finding.Caveats {
	var judged, predicted rank.Configuration
	for _, v := range variantsIn(conf) {
		rivals := &judged
		if s.predictions.isPredicted(v.Name) {
			rivals = &predicted
		}
		rivals.Variants = append(rivals.Variants, *rank.NewVariant(displayName(v), by, v.Runs))
	}
	all := judged.Standing().Caveats(len(s.confs))
	if predicted.Variants != nil {
		all = append(all, predicted.Standing().Caveats(len(s.confs))...)
	}
	return all.In(conf.label)
}

// Footnotes returns the lines to print below the chart: the caveats of the runs that it shows, and its Explanations.
func (c *Chart) Footnotes() []string {
	var lines []string
	caveats, configurations := c.subject.caveats()
	for _, f := range finding.Collect(caveats, nil, finding.Context{}) {
		lines = append(lines, footnotes(f.Caveats)[0]+where(f.Caveats, configurations))
	}
	return slices.Concat(lines, c.subject.disturbances(), c.Explanations())
}

func footnotes(caveats finding.Caveats) []string {
	return findings.Writer{}.OfCaveats(caveats).Footnotes(finding.Warning)
}

// where restricts a footnote to the configurations in which its caveats hold, unless they hold in all.
func where(caveats finding.Caveats, configurations int) string {
	switch scopes := caveats.ScopeCount(); {
	case scopes >= configurations:
		return ""
	case scopes == 1 && caveats[0].Scope != "":
		return "; for " + caveats[0].Scope
	default:
		return "; in " + itoa(scopes) + " of " + itoa(configurations) + " configurations"
	}
}

// Explanations returns the meaning of the chart's symbols, and its Note. It is for a page that states the caveats of all
// its charts in one place.
func (c *Chart) Explanations() []string {
	var lines []string
	if c.weak {
		lines = append(lines, "* "+ranktext.WeakerHeading)
	}
	if slices.Contains(c.subject.drawn, finding.Unsteady) {
		lines = append(lines, prose.UnsteadyMark+" "+finding.Mark(finding.Unsteady))
	}
	lines = append(lines, c.notes...)
	if c.Note != "" {
		lines = append(lines, c.Note)
	}
	return lines
}

func isWeak(v *overview.Entry) bool { return !v.Serializable }

func isDefined(v *overview.Entry) bool { return !v.Undefined }

func isAtPeak(v *overview.Entry) bool { return v.Runs[0].Peak != nil }

// isSearching reports whether the search for the variant's peak is in progress, so that it has no measurements yet.
func isSearching(v *overview.Entry) bool { return isAtPeak(v) && v.Runs[0].Peak.Shape == "" }

func anyVariant(match func(*overview.Entry) bool, confs ...*configuration) bool {
	return slices.ContainsFunc(variantsIn(confs...), match)
}
