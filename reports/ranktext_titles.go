package reports

import (
	"slices"
	"strconv"
	"strings"
)

// sceneTitle names a configuration by its values.
func sceneTitle(s *scene) string { return settingsTitle(s.label, keysLabel) }

// titleWithout is Title without one of the settings.
func titleWithout(s *scene, setting string) string {
	return settingsTitle(slices.DeleteFunc(slices.Clone(s.label), func(v sweptSetting) bool { return v.Setting == setting }), keysLabel)
}

// stableTitle is the form of Title that stays the same between releases, for the names of files.
func stableTitle(s *scene) string { return settingsTitle(s.label, keysID) }

func settingsTitle(values []sweptSetting, keys func(keyDistribution) string) string {
	var items []string
	for _, v := range values {
		switch {
		case v.Text == "" && slices.Contains(conditionalSettings, v.Setting):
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
func scope(a *answer, scenes ...*scene) string {
	if len(a.scenes) == 1 {
		return ""
	}
	var names []string
	if len(a.heads) > 1 {
		if len(scenes) == len(a.scenes) {
			return " across all " + strconv.Itoa(len(scenes)) + " configurations"
		}
		for _, s := range scenes {
			names = append(names, sceneTitle(s))
		}
		return " for " + strings.Join(names, " and for ")
	}
	for i := 0; i < len(scenes); {
		first, upTo := scenes[i].label[0], ""
		for i++; i < len(scenes); i++ {
			next := scenes[i].label[0].scale()
			if next.prefix != first.scale().prefix {
				break
			}
			upTo = "–" + next.number
		}
		span := first
		span.Text, span.Keys.Theta = first.Text+upTo, first.Keys.Theta+upTo
		if first.zipfian() && onlyZipfianSkew(a) {
			names = append(names, "theta "+span.Keys.Theta)
		} else {
			names = append(names, settingsTitle([]sweptSetting{span}, keysLabel))
		}
	}
	return " for " + joinAnd(names)
}

// onlyZipfianSkew reports whether a theta alone identifies a scene of a one-setting sweep.
func onlyZipfianSkew(a *answer) bool {
	return !slices.ContainsFunc(a.scenes, func(s scene) bool {
		return s.label[0].Text != "uniform" && !s.label[0].zipfian()
	})
}
