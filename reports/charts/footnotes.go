package charts

import (
	"slices"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/ranktext"
	"interleave/reports"
)

// footnoteColumns is the number of characters that fit the width of a chart.
const footnoteColumns = 66

// subject is what a chart compares. The chart's caveats derive from it, and only when they are printed, because a large
// sweep has many charts that are never written.
type subject struct {
	set     *Set
	metrics []rank.By
	scenes  []*reports.Scene // each has some or all of the entries of one of the set's scenes
	drawn   []caveat.Kind    // the kinds for which the picture has marks of its own
	stored  caveat.List      // those of a search, whose report has no runs to derive them from
}

// showing returns c as a chart that compares the entries of scenes by a metric. Every chart of a Set passes through it.
func (s *Set) showing(c Chart, by rank.By, scenes ...*reports.Scene) Chart {
	c.subject = subject{set: s, metrics: []rank.By{by}, scenes: scenes, drawn: []caveat.Kind{caveat.Weaker}}
	c.width = s.width
	c.captions, c.weak = s.captions, anyEntry(isWeak, scenes...)
	if anyEntry(isAtPeak, scenes...) && c.Kind != "load-curve" {
		c.notes = slices.Insert(c.notes, 0, "Each value is measured at its own peak load")
	}
	return c
}

// caveats returns those of the entries shown, and the number of their configurations. The rivals of an entry are all
// others of its configuration, since the other charts of a group invite the same comparison.
func (s *subject) caveats() (all caveat.List, configurations int) {
	var scenes []*reports.Scene
	shown := map[*reports.Scene][]string{}
	for _, part := range s.scenes {
		for i := range part.Entries {
			e := &part.Entries[i]
			if isSearching(e) {
				continue
			}
			scene := s.set.sceneOf[e]
			if shown[scene] == nil {
				scenes = append(scenes, scene)
			}
			shown[scene] = append(shown[scene], displayName(e))
		}
	}
	for _, scene := range scenes {
		for _, by := range s.metrics {
			found := s.set.caveatsIn(scene, by)
			all = append(all, slices.DeleteFunc(found, func(c caveat.Caveat) bool { return !slices.Contains(shown[scene], c.Side) })...)
		}
	}
	return append(all, s.stored...).Without(s.drawn...), len(scenes)
}

// unfairMark follows the name of a series whose values cannot be compared with the others. It stays in a figure even if
// an author drops the caveats from its caption.
const unfairMark, unfairNote = "†", unfairMark + " not a like-for-like comparison"

// unfairSides returns the names that get the unfairMark.
func unfairSides(caveats caveat.List) map[string]bool {
	invalid := []caveat.Kind{caveat.Failed, caveat.Unstable, caveat.NoPeak}
	sides := map[string]bool{}
	for _, c := range caveats {
		if c.OtherWork() || slices.Contains(invalid, c.Kind) {
			sides[c.Side] = true
		}
	}
	return sides
}

// unfairIn returns the unfairSides of a configuration. A page marks none, because its caveats are beside the charts.
func (s *Set) unfairIn(scene *reports.Scene, by rank.By) map[string]bool {
	if !s.forPaper {
		return nil
	}
	caveats, _ := (&subject{set: s, metrics: []rank.By{by}, scenes: []*reports.Scene{scene}}).caveats()
	return unfairSides(caveats)
}

func marked(name string, unfair bool) string {
	if unfair {
		return name + " " + unfairMark
	}
	return name
}

// caveatsIn compares the entries of a configuration, under the names that a legend has for them. Predictions are
// compared only with each other.
func (s *Set) caveatsIn(scene *reports.Scene, by rank.By) caveat.List {
	var judged, predicted rank.Configuration
	for i := range scene.Entries {
		e, conf := &scene.Entries[i], &judged
		if s.predictions.isPredicted(e.Name) {
			conf = &predicted
		}
		conf.Variants = append(conf.Variants, *rank.NewVariant(displayName(e), by, e.Runs))
	}
	all := judged.Standing().Caveats(len(s.Overview.Scenes))
	if predicted.Variants != nil {
		all = append(all, predicted.Standing().Caveats(len(s.Overview.Scenes))...)
	}
	return all.In(scene.Label)
}

// Footnotes returns the lines to print below the chart: the caveats of the runs that it shows, and its Explanations.
func (c *Chart) Footnotes() []string {
	var lines []string
	caveats, configurations := c.subject.caveats()
	for _, same := range caveats.ByKind() {
		lines = append(lines, caveattext.Footnotes(same)[0]+where(same, configurations))
	}
	return slices.Concat(lines, c.subject.disturbances(), c.Explanations())
}

// where restricts a footnote to the configurations in which its caveats hold, unless they hold in all.
func where(caveats caveat.List, configurations int) string {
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
	if slices.Contains(c.subject.drawn, caveat.Unsteady) {
		lines = append(lines, reports.Doubt+" "+caveattext.Mark(caveat.Unsteady))
	}
	lines = append(lines, c.notes...)
	if c.Note != "" {
		lines = append(lines, c.Note)
	}
	return lines
}

func isWeak(e reports.Entry) bool { return !e.Serializable }

func isDefined(e reports.Entry) bool { return !e.Undefined }

func isAtPeak(e reports.Entry) bool { return e.Runs[0].Peak != nil }

// isSearching reports whether the search for the entry's peak is in progress, so that it has no measurements yet.
func isSearching(e *reports.Entry) bool { return isAtPeak(*e) && e.Runs[0].Peak.Shape == "" }

func anyEntry(match func(reports.Entry) bool, scenes ...*reports.Scene) bool {
	return slices.ContainsFunc(scenes, func(s *reports.Scene) bool { return slices.ContainsFunc(s.Entries, match) })
}
