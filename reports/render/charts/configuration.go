package charts

import (
	"cmp"
	"slices"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/label"
	"interleave/reports/render/overview"
)

// configuration is a scene with its place among the swept values.
type configuration struct {
	Values       dimension.Point
	Variants     []overview.Entry // as in overview.Scene
	title, label string           // its stable name, and the display form of that
	cells        []string         // its value for each of Overview.Heads
	// origins is set if each variant is at its own best values. It has the configuration in which each ran, by name.
	origins map[string]*configuration
}

// configurationsOf converts the scenes. It keeps their entries, because a caller's edits of them must take effect.
func configurationsOf(o *overview.Overview, forPaper bool) (all []*configuration) {
	for i, scene := range o.Scenes {
		conf := &configuration{Variants: withSeriesLabels(scene.Entries, forPaper), title: scene.Title, label: scene.Label, cells: scene.Values}
		if o.View != nil && len(o.View.Configurations) == len(o.Scenes) { // A selection of the scenes has no axis.
			conf.Values = o.View.Configurations[i].Values
		}
		all = append(all, conf)
	}
	return all
}

// withSeriesLabels returns a copy of the entries with the names that the literature has for their protocols. On a screen
// they have only its capitals, like the table above them.
func withSeriesLabels(entries []overview.Entry, forPaper bool) []overview.Entry {
	entries, name := slices.Clone(entries), label.Capitals
	if forPaper {
		name = label.Series
	}
	for i := range entries {
		if e := &entries[i]; e.Runs[0].Row == nil { // A named row keeps the user's name.
			e.Label = name(cmp.Or(e.Label, e.Name))
		}
	}
	return entries
}

// named returns the variant with the given Entry.Name, or nil.
func (conf *configuration) named(name string) *overview.Entry {
	if at := slices.IndexFunc(conf.Variants, func(v overview.Entry) bool { return v.Name == name }); at >= 0 {
		return &conf.Variants[at]
	}
	return nil
}

// converted returns the configuration of one of the overview's scenes, or nil for any other.
func (s *Set) converted(scene *overview.Scene) *configuration {
	for i := range s.Overview.Scenes {
		if scene == &s.Overview.Scenes[i] {
			return s.confs[i]
		}
	}
	return nil
}

// only returns a copy of the configuration with other variants.
func (conf *configuration) only(variants []overview.Entry) *configuration {
	part := *conf
	part.Variants = variants
	return &part
}

// variantsIn returns the variants of all the configurations.
func variantsIn(confs ...*configuration) (all []*overview.Entry) {
	for _, conf := range confs {
		for i := range conf.Variants {
			all = append(all, &conf.Variants[i])
		}
	}
	return all
}

// runsIn returns the runs of all the configurations.
func runsIn(confs ...*configuration) (runs []*reports.Result) {
	for _, v := range variantsIn(confs...) {
		runs = append(runs, v.Runs...)
	}
	return runs
}
