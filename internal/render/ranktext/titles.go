package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/render/label"
	"interleave/reports/result"
)

// Title names a configuration by its values.
func Title(conf *rank.Configuration) string { return settingsTitle(conf.Values, label.Current) }

// TitleWithout is Title without one of the settings.
func TitleWithout(conf *rank.Configuration, setting string) string {
	return settingsTitle(slices.DeleteFunc(slices.Clone(conf.Values), func(v runset.Value) bool { return v.Setting == setting }), label.Current)
}

// StableTitle is the form of Title that stays the same between releases, for the names of files.
func StableTitle(conf *rank.Configuration) string { return settingsTitle(conf.Values, label.Stable) }

func settingsTitle(values []runset.Value, naming label.Naming) string {
	var items []string
	for _, v := range values {
		switch {
		case v.Text == "" && rank.IsConditional(v.Setting):
		case v.Setting == "distribution":
			items = append(items, naming.Keys(v.Keys))
		default:
			items = append(items, naming.Setting(v.Setting)+" "+v.Text)
		}
	}
	return strings.Join(items, ", ")
}

// scope names a configuration, as in " for theta 0.6". It is "" if nothing is swept.
func scope(c *rank.Comparison, conf *rank.Configuration) string {
	switch {
	case len(c.Configurations) == 1:
		return ""
	case len(c.Swept) == 1 && conf.Values[0].Zipfian() && onlyZipfianSkew(c):
		return " for theta " + conf.Values[0].Keys.Theta
	default:
		return " for " + Title(conf)
	}
}

// onlyZipfianSkew reports whether theta alone identifies a key distribution among the results.
func onlyZipfianSkew(c *rank.Comparison) bool {
	return !slices.ContainsFunc(c.Results, func(r *result.Result) bool {
		keys := runset.ValueOf(r, "distribution")
		return keys.Text != "uniform" && !keys.Zipfian()
	})
}
