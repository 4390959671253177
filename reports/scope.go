package reports

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// sweptValue is a setting's value, split before a final number or duration: "zipfian " and "0.8".
// Values with the same prefix lie on one scale.
type sweptValue struct {
	prefix, number string
	magnitude      float64
}

func parseSweptValue(value string) sweptValue {
	at := strings.LastIndexAny(value, " :=") + 1
	prefix, number := value[:at], value[at:]
	if x, err := strconv.ParseFloat(number, 64); err == nil {
		return sweptValue{prefix, number, x}
	}
	if d, err := time.ParseDuration(number); err == nil {
		return sweptValue{prefix, number, float64(d)}
	}
	return sweptValue{prefix: value}
}

// ascending returns the scenes, sorted by value if only one setting is swept.
func (a *answer) ascending() []*scene {
	var all []*scene
	for i := range a.scenes {
		all = append(all, &a.scenes[i])
	}
	if len(a.heads) != 1 {
		return all
	}
	firstSeen := map[string]int{}
	for i, s := range slices.Backward(all) {
		firstSeen[parseSweptValue(s.label[0]).prefix] = i
	}
	slices.SortStableFunc(all, func(s, t *scene) int {
		x, y := parseSweptValue(s.label[0]), parseSweptValue(t.label[0])
		return cmp.Or(firstSeen[x.prefix]-firstSeen[y.prefix], cmp.Compare(x.magnitude, y.magnitude))
	})
	return all
}

// scope names consecutive scenes of ascending, as in " for uniform keys and theta 0.6–1.2".
// It is "" if nothing is swept.
func (a *answer) scope(scenes ...*scene) string {
	if len(a.scenes) == 1 {
		return ""
	}
	var names []string
	if len(a.heads) > 1 {
		if len(scenes) == len(a.scenes) {
			return " across all " + itoa(int64(len(scenes))) + " configurations"
		}
		for _, s := range scenes {
			names = append(names, a.title(s))
		}
		return " for " + strings.Join(names, " and for ")
	}
	for i := 0; i < len(scenes); {
		first, upTo := scenes[i].label[0], ""
		for i++; i < len(scenes); i++ {
			next := parseSweptValue(scenes[i].label[0])
			if next.prefix != parseSweptValue(first).prefix {
				break
			}
			upTo = "–" + next.number
		}
		if theta, ok := strings.CutPrefix(first, "zipfian "); ok && a.onlyZipfianSkew() {
			names = append(names, "theta "+theta+upTo)
		} else {
			names = append(names, a.title(&scene{label: []string{first + upTo}}))
		}
	}
	return " for " + joinAnd(names)
}

// onlyZipfianSkew reports whether a theta alone identifies a scene of a one-setting sweep.
func (a *answer) onlyZipfianSkew() bool {
	return !slices.ContainsFunc(a.scenes, func(s scene) bool {
		return s.label[0] != "uniform" && !strings.HasPrefix(s.label[0], "zipfian ")
	})
}
