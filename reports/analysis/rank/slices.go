package rank

import "interleave/reports/result"

// pairedSlices returns the throughput in each round of two measurements whose slices alternated, so that the drift of the
// machine cancels in their differences. It returns nil for any other variants or metric.
func (v *Variant) pairedSlices(o *Variant) (own, other []float64) {
	x, y := v.procedure(), o.procedure()
	if x == nil || y == nil || x.Began != y.Began || len(x.Slices) != len(y.Slices) || v.By.Metric() != result.ThroughputMetric.Metric {
		return nil, nil
	}
	for i := range x.Slices {
		own = append(own, x.Slices[i].Throughput)
		other = append(other, y.Slices[i].Throughput)
	}
	return own, other
}

// procedure returns nil unless the variant is a single measurement.
func (v *Variant) procedure() *result.Procedure {
	if len(v.Runs) != 1 || v.Runs[0].Measured == nil {
		return nil
	}
	return v.Runs[0].Measured.Procedure
}
