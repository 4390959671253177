package ranktext

import (
	"slices"
	"strings"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/label"
	"interleave/reports/result"
)

// Title names a configuration by its values.
func Title(conf *rank.Configuration) string { return PointTitle(conf.Values) }

// TitleWithout is Title without one of the settings.
func TitleWithout(conf *rank.Configuration, setting string) string {
	return PointTitle(slices.DeleteFunc(slices.Clone(conf.Values), func(v dimension.Value) bool { return v.Setting == setting }))
}

// PointTitle names the values of some dimensions.
func PointTitle(p dimension.Point) string {
	var items []string
	for _, v := range p {
		switch row := settingtable.Named(v.Setting); {
		case v.Text == "" && (row.DependsOnProtocol() || row.OmitDefault || v.Within != ""):
		case v.Dimension() == dimension.Keys:
			items = append(items, label.Keys(v.Keys))
		case v.Text == "":
			items = append(items, "no "+v.Dimension().Name())
		default:
			items = append(items, v.Dimension().Name()+" "+v.Label())
		}
	}
	return strings.Join(items, ", ")
}

// StableTitle is the form of a title that stays the same between releases, for the names of files. p has the form of
// Configuration.Stored.
func StableTitle(p dimension.Point) string {
	var items []string
	for _, v := range p {
		switch {
		case v.Text == "" && settingtable.Named(v.Setting).DependsOnProtocol():
		case v.Dimension() == dimension.Keys:
			items = append(items, label.KeysID(v.Keys))
		default:
			items = append(items, v.Setting+" "+v.Text)
		}
	}
	return strings.Join(items, ", ")
}

// scope names a configuration, as in " for theta 0.6". It is "" if nothing is swept.
func scope(c *rank.Comparison, conf *rank.Configuration) string {
	return prefixed(" for ", shortTitle(c, conf))
}

// shortTitle is like Title, but has only what tells the configuration from the others.
func shortTitle(c *rank.Comparison, conf *rank.Configuration) string {
	switch {
	case len(c.Configurations) == 1:
		return ""
	case conf.Values[0].Zipfian() && onlyZipfianSkew(c):
		return "theta " + conf.Values[0].Keys.Theta + prefixed(", ", PointTitle(conf.Values[1:]))
	default:
		return Title(conf)
	}
}

// onlyZipfianSkew reports whether theta alone identifies a key distribution among the results.
func onlyZipfianSkew(c *rank.Comparison) bool {
	return !slices.ContainsFunc(c.Results, func(r *result.Result) bool {
		keys := dimension.Keys.ValueIn(r)
		return keys.Text != "uniform" && !keys.Zipfian()
	})
}
