package upgrade

import "interleave/reports/result"

// ThresholdLowered reports whether rare delays may have inflated a starvation threshold of old, as they did before
// release 0.10, and are left out of that of new. The starved shares of the two runs are then not comparable.
func ThresholdLowered(old, new *result.Result) (lowered bool) {
	eachStarvation(old, new, func(old, new *result.Starvation) {
		if was, is := old.Threshold, new.Threshold; was != nil && is != nil && was.RareDelayNS == 0 && is.RareDelayNS > 0 {
			// A run that had no rare delays has about the same threshold.
			lowered = lowered || was.AfterNS > is.AfterNS+is.AfterNS/5
		}
	})
	return lowered
}

// copyLoweredThresholds covers release 0.10. Runs without rare delays are compared in full.
func copyLoweredThresholds(stored, repeated *result.Result) bool {
	if !ThresholdLowered(stored, repeated) {
		return false
	}
	stored.Late = repeated.Late
	return copyStarvation(stored, repeated)
}
