package charts

import (
	"cmp"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/label"
	"interleave/reports"
)

// configuration is a rank.Configuration with its names. Its variants are in the order of their bars.
type configuration struct {
	rank.Configuration
	title, label string   // its stable name, and the display form of that
	cells        []string // its value for each of Overview.Heads
}

// configurationsOf converts the scenes, which the caller may have filtered, renamed or built. It takes only their names
// and runs, so that every value in a chart comes from package rank.
func configurationsOf(o *reports.Overview, forPaper bool) (all []*configuration) {
	for i, scene := range o.Scenes {
		conf := &configuration{title: scene.Title, label: scene.Label, cells: scene.Values}
		if o.View != nil && len(o.View.Configurations) == len(o.Scenes) { // A selection of the scenes has no axis.
			conf.Values = o.View.Configurations[i].Values
		}
		for _, e := range scene.Entries {
			v := rank.NewVariant(e.Name, rank.ByMetric(o.Ranking.Metric()), e.Runs)
			v.Name = cmp.Or(e.Label, e.Name)
			if forPaper && v.Runs[0].Row == nil { // A named row keeps the user's name.
				v.Name = label.Series(v.Name)
			}
			conf.Variants = append(conf.Variants, *v)
		}
		all = append(all, conf)
	}
	return all
}

// converted returns the configuration of one of the overview's scenes, or nil for any other.
func (s *Set) converted(scene *reports.Scene) *configuration {
	for i := range s.Overview.Scenes {
		if scene == &s.Overview.Scenes[i] {
			return s.confs[i]
		}
	}
	return nil
}

// only returns a copy of the configuration with other variants.
func (conf *configuration) only(variants []rank.Variant) *configuration {
	part := *conf
	part.Variants = variants
	return &part
}

// variantsIn returns the variants of all the configurations.
func variantsIn(confs ...*configuration) (all []*rank.Variant) {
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
