package runset

import "interleave/reports/result"

// Paired returns the measured results, and at the same positions their predictions, which have the same specs. It returns
// nil unless every result belongs to such a pair.
func Paired(results []*result.Result) (measured, predicted []*result.Result) {
	for _, r := range results {
		if r.Measured != nil {
			measured = append(measured, r)
		}
	}
	if 2*len(measured) != len(results) {
		return nil, nil
	}
	simulated := map[string]*result.Result{}
	for _, r := range results {
		if r.Measured == nil {
			simulated[string(r.Spec)] = r
		}
	}
	for _, r := range measured {
		prediction := simulated[string(r.Spec)]
		if prediction == nil {
			return nil, nil
		}
		delete(simulated, string(r.Spec))
		predicted = append(predicted, prediction)
	}
	return measured, predicted
}
