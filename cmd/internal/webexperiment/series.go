package webexperiment

import (
	"slices"
	"strings"

	"interleave/cmd/internal/webtext"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/result"
)

// seriesName identifies a protocol with its parts and parameters.
type seriesName struct {
	id       string // as the exported figures have it, so that both choose the same style
	protocol string
	details  []string
	weak     bool
	run      *result.Result // one of its runs; nil if a search has only its label
	row      string         // the name of its named row, which replaces all others
}

// nameOf splits a label such as "2pl commit=staged", which begins with a protocol.
func nameOf(id string) seriesName {
	words := strings.Fields(id)
	return seriesName{id: id, protocol: words[0], details: words[1:]}
}

// namesIn returns the series of a sweep, in the order in which its rows or protocols were given.
func namesIn(ranked *rank.View) (names []seriesName) {
	var all []rank.Variant
	for _, c := range ranked.Configurations {
		all = append(all, c.Variants...)
	}
	protocols := runset.Protocols(ranked.Results)
	slices.SortStableFunc(all, func(a, b rank.Variant) int {
		return slices.Index(protocols, a.Runs[0].Protocol()) - slices.Index(protocols, b.Runs[0].Protocol())
	})
	for _, v := range rank.InRowOrder(all) {
		name := seriesName{id: v.ID, protocol: v.Runs[0].Protocol(), details: v.Details, weak: !v.Serializable(), run: v.Runs[0]}
		if v.Runs[0].Row != nil {
			name.row = v.Name
		}
		names = append(names, name)
	}
	return names
}

// inSentence returns the full name, as in "two-phase locking (victim=oldest)".
func (n seriesName) inSentence() string { return n.withDetails(label.ProtocolName(n.protocol)) }

func (n seriesName) withDetails(name string) string {
	if n.row != "" {
		return n.row
	}
	if len(n.details) == 0 {
		return name
	}
	return name + " (" + strings.Join(n.details, ", ") + ")"
}

// short returns a name that fits in the readout of a narrow chart.
func (n seriesName) short() string { return n.withDetails(label.Series(n.protocol)) }

// seriesSet has the series of an experiment.
type seriesSet struct {
	ids  []string // in order of first appearance
	byID map[string]series
}

// newSeriesSet ignores repeated names.
func newSeriesSet(names []seriesName) seriesSet {
	protocolOf, runOf := map[string]string{}, map[string]*result.Result{}
	for _, n := range names {
		protocolOf[n.id], runOf[n.id] = n.protocol, n.run
	}
	styles, set := seriesstyle.Assign(protocolOf), seriesSet{byID: map[string]series{}}
	if slices.ContainsFunc(names, func(n seriesName) bool { return n.row != "" }) {
		styles = seriesstyle.AssignRuns(runOf)
	}
	for _, n := range names {
		if _, known := set.byID[n.id]; known {
			continue
		}
		s := series{Title: n.withDetails(label.ProtocolTitle(n.protocol)), Short: n.short(), Style: webtext.NewStyle(styles[n.id]), Weak: n.weak}
		if n.weak {
			s.Title, s.Short = s.Title+" *", s.Short+" *"
		}
		set.ids, set.byID[n.id] = append(set.ids, n.id), s
	}
	return set
}

// in returns the series that have a variant in any of the configurations.
func (s seriesSet) in(configurations ...*rank.Configuration) []string {
	p := panel{configurations: configurations}
	return slices.DeleteFunc(slices.Clone(s.ids), func(id string) bool {
		return !p.has(func(v rank.Variant) bool { return v.ID == id })
	})
}
