package plot

import (
	"interleave/internal/analysis/rank"
	"interleave/reports/result"
)

// Rings returns the first run of each variant that the charts of a view mark as an optimum. The optimum must be decided,
// and must lie along the x-axis, because a reader takes a ring for the best point of its series.
func Rings(view *rank.View) map[*result.Result]bool {
	if view.Axis.Setting == "" {
		return nil
	}
	ringed := map[*result.Result]bool{}
	for _, o := range view.Optima() {
		if o.Outcome == rank.Decided && o.Top.Point.Of(view.Axis.Dimension).Text != "" {
			ringed[o.Top.Runs[0]] = true
		}
	}
	return ringed
}
