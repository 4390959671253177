package runset

import (
	"slices"
	"strconv"

	"interleave/internal/base/input"
	"interleave/reports/analysis/settings"
	"interleave/reports/result"
)

// Align returns the results such that measurements by the same command are repetitions of the same rows, and so are their
// predictions. others are further results with which they will be compared.
//
// Each measurement has its own fit, so its spec alone would make it a point of a sweep. A fitted setting therefore keeps
// its value only if the values correspond one to one to what the commands asked for. Otherwise it is labelled with that
// request. Runs that then agree in all settings and the seed are numbered, and count like further seeds.
func Align(results []*result.Result, others ...*result.Result) []*result.Result {
	measurements := measurementsBySpec(results)
	if len(measurements) == 0 {
		return results
	}
	refitted := refittedSettings(slices.Concat(results, others))
	names, earlier := result.SettingNames(results), map[string]int{}
	aligned := slices.Clone(results)
	for i, r := range results {
		measured := r
		if !IsMeasured(r) {
			measured = measurements[string(r.Spec)]
		}
		if measured == nil {
			continue
		}
		a := settings.Alignment{Labels: map[string]string{}}
		for _, name := range measured.Measured.Fitted() {
			if refitted[name] {
				a.Labels[name] = requestOf(measured, name)
			}
		}
		run := Key(r.Aligned(a), names, "") + strconv.Itoa(RowPosition(r))
		a.Repetition = earlier[run]
		earlier[run]++
		aligned[i] = r.Aligned(a)
	}
	return aligned
}

// IsRepeated reports whether Align has numbered any of the runs as a repetition.
func IsRepeated(runs []*result.Result) bool {
	return slices.ContainsFunc(runs, func(r *result.Result) bool { return r.Settings().Sample().Repetition > 0 })
}

// refittedSettings returns the fitted settings whose values do not correspond one to one to their requests.
func refittedSettings(results []*result.Result) map[string]bool {
	type text struct{ setting, text string }
	values, requests := map[text]string{}, map[text]string{}
	refitted := map[string]bool{}
	record := func(known map[text]string, from text, to string) {
		if other, seen := known[from]; seen && other != to {
			refitted[from.setting] = true
		}
		known[from] = to
	}
	for _, r := range results {
		if !IsMeasured(r) {
			continue
		}
		for _, name := range r.Measured.Fitted() {
			request, value := requestOf(r, name), r.ExactSetting(name)
			record(values, text{name, request}, value)
			record(requests, text{name, value}, request)
		}
	}
	return refitted
}

// requestOf describes what the command of a measurement asked of a fitted setting.
func requestOf(measured *result.Result, setting string) string {
	isDelay := setting == "network" || setting == "fsync" // The command has the added delay, and the spec the total time.
	for _, given := range measured.Settings().Changed {
		if given.Name == setting && isDelay {
			return input.Printable(given.Value) + " added"
		}
	}
	return "fitted"
}
