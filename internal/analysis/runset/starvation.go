package runset

import "interleave/reports/result"

// StarvedUndefined reports whether runs give no starved share for a class, or for metric.All: no request starved, but one
// of the runs was too short to show it.
func StarvedUndefined(class string, runs ...*result.Result) bool {
	censored := false
	for _, r := range runs {
		switch k := r.MeasuredClass(class); {
		case k == nil || k.Starvation == nil:
		case k.Starved > 0:
			return false
		case k.Starvation.Censored:
			censored = true
		}
	}
	return censored
}
