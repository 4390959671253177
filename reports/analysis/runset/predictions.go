package runset

import (
	"slices"

	"interleave/reports/result"
)

// IsMeasured reports whether a result comes from real servers.
func IsMeasured(r *result.Result) bool { return r.Measured != nil }

// measurementsBySpec returns a measured result for each spec that has one. A simulated run of that spec is its prediction.
func measurementsBySpec(results []*result.Result) map[string]*result.Result {
	bySpec := map[string]*result.Result{}
	for _, r := range results {
		if IsMeasured(r) {
			bySpec[string(r.Spec)] = r
		}
	}
	return bySpec
}

// WithoutPredictions returns the results that are judged and ranked: all except the predictions of measured ones.
func WithoutPredictions(results []*result.Result) []*result.Result {
	measured := measurementsBySpec(results)
	return slices.DeleteFunc(slices.Clone(results), func(r *result.Result) bool { return !IsMeasured(r) && measured[string(r.Spec)] != nil })
}

// onlyMeasured returns the measured results, or nil unless all others are their predictions.
func onlyMeasured(results []*result.Result) []*result.Result {
	rest := WithoutPredictions(results)
	if len(rest) == 0 || slices.ContainsFunc(rest, func(r *result.Result) bool { return !IsMeasured(r) }) {
		return nil
	}
	return rest
}

// Paired returns the measured results, and at the same positions their predictions, which have the same specs. It returns
// nil unless every result belongs to such a pair. Repetitions with equal fits share a prediction.
func Paired(results []*result.Result) (measured, predicted []*result.Result) {
	measured = onlyMeasured(results)
	if measured == nil {
		return nil, nil
	}
	simulated := map[string]*result.Result{}
	for _, r := range results {
		if !IsMeasured(r) {
			simulated[string(r.Spec)] = r
		}
	}
	for _, r := range measured {
		prediction := simulated[string(r.Spec)]
		if prediction == nil {
			return nil, nil
		}
		predicted = append(predicted, prediction)
	}
	return measured, predicted
}

// Fitted returns the settings that were fitted in any run, or nil unless all runs are measurements and their predictions.
func (s *Set) Fitted() (names []string) {
	for _, r := range onlyMeasured(s.Results) {
		names = append(names, r.Measured.Fitted()...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
