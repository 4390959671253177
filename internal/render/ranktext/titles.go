package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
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

// scope names consecutive configurations, as in " for uniform keys and theta 0.6–1.2". It is "" if
// nothing is swept.
func scope(c *rank.Comparison, confs ...*rank.Configuration) string {
	if len(c.Configurations) == 1 {
		return ""
	}
	var names []string
	if len(c.Swept) > 1 {
		if len(confs) == len(c.Configurations) {
			return " across all " + strconv.Itoa(len(confs)) + " configurations"
		}
		for _, conf := range confs {
			names = append(names, Title(conf))
		}
		return " for " + strings.Join(names, " and for ")
	}
	for i := 0; i < len(confs); {
		first, upTo := confs[i].Values[0], ""
		for i++; i < len(confs); i++ {
			next := confs[i].Values[0].Position()
			if next.Prefix != first.Position().Prefix {
				break
			}
			upTo = "–" + next.Number
		}
		span := first
		span.Text, span.Keys.Theta = first.Text+upTo, first.Keys.Theta+upTo
		if first.Zipfian() && onlyZipfianSkew(c) {
			names = append(names, "theta "+span.Keys.Theta)
		} else {
			names = append(names, settingsTitle([]runset.Value{span}, label.Current))
		}
	}
	return " for " + prose.JoinAnd(names)
}

// onlyZipfianSkew reports whether theta alone identifies a configuration in a sweep of one setting.
func onlyZipfianSkew(c *rank.Comparison) bool {
	return !slices.ContainsFunc(c.Configurations, func(conf rank.Configuration) bool {
		return conf.Values[0].Text != "uniform" && !conf.Values[0].Zipfian()
	})
}
