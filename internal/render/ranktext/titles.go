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
func Title(s *rank.Configuration) string { return settingsTitle(s.Values, label.Keys) }

// TitleWithout is Title without one of the settings.
func TitleWithout(s *rank.Configuration, setting string) string {
	return settingsTitle(slices.DeleteFunc(slices.Clone(s.Values), func(v runset.Value) bool { return v.Setting == setting }), label.Keys)
}

// StableTitle is the form of Title that stays the same between releases, for the names of files.
func StableTitle(s *rank.Configuration) string { return settingsTitle(s.Values, label.KeysID) }

func settingsTitle(values []runset.Value, keys func(runset.Distribution) string) string {
	var items []string
	for _, v := range values {
		switch {
		case v.Text == "" && slices.Contains(rank.ConditionalSettings, v.Setting):
		case v.Setting == "distribution":
			items = append(items, keys(v.Keys))
		default:
			items = append(items, v.Setting+" "+v.Text)
		}
	}
	return strings.Join(items, ", ")
}

// scope names consecutive scenes of ascending, as in " for uniform keys and theta 0.6–1.2".
// It is "" if nothing is swept.
func scope(a *rank.Comparison, scenes ...*rank.Configuration) string {
	if len(a.Configurations) == 1 {
		return ""
	}
	var names []string
	if len(a.Swept) > 1 {
		if len(scenes) == len(a.Configurations) {
			return " across all " + strconv.Itoa(len(scenes)) + " configurations"
		}
		for _, s := range scenes {
			names = append(names, Title(s))
		}
		return " for " + strings.Join(names, " and for ")
	}
	for i := 0; i < len(scenes); {
		first, upTo := scenes[i].Values[0], ""
		for i++; i < len(scenes); i++ {
			next := scenes[i].Values[0].Position()
			if next.Prefix != first.Position().Prefix {
				break
			}
			upTo = "–" + next.Number
		}
		span := first
		span.Text, span.Keys.Theta = first.Text+upTo, first.Keys.Theta+upTo
		if first.Zipfian() && onlyZipfianSkew(a) {
			names = append(names, "theta "+span.Keys.Theta)
		} else {
			names = append(names, settingsTitle([]runset.Value{span}, label.Keys))
		}
	}
	return " for " + prose.JoinAnd(names)
}

// onlyZipfianSkew reports whether a theta alone identifies a scene of a one-setting sweep.
func onlyZipfianSkew(a *rank.Comparison) bool {
	return !slices.ContainsFunc(a.Configurations, func(s rank.Configuration) bool {
		return s.Values[0].Text != "uniform" && !s.Values[0].Zipfian()
	})
}
