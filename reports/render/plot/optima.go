package plot

import (
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
)

// Rings returns the first run of each variant that the charts of a view mark as an optimum: every value that a table gives
// as the best of its row. It must lie along the x-axis, because a reader takes a ring for the best point of its series.
func Rings(view *rank.View) map[*result.Result]bool {
	if view.Axis.Setting == "" {
		return nil
	}
	ringed := map[*result.Result]bool{}
	for _, o := range view.Optima() {
		if o.Top.Ranked() && o.Outcome != rank.Unlike && o.Outcome != rank.Withheld && o.Top.Point.Of(view.Axis.Dimension).Text != "" {
			ringed[o.Top.Runs[0]] = true
		}
	}
	return ringed
}
