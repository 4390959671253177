package fake

import (
	"fmt"

	"interleave/reports/result"
)

// Map returns a sweep of 2pl and to whose throughputs follow a picture. Its rows are theta 0.3, 0.6 and so on, and its
// columns are ops 1, 2 and so on. The winner of a cell is t or 2, by a factor of 1.5; = is a tie, and ? has a lead within
// the noise. Where to wins, 2pl has half its p99 latency.
func Map(rows ...string) (all []*result.Result) {
	for y, row := range rows {
		for x, cell := range row {
			at := fmt.Sprintf(`"distribution":"zipfian","theta":%.1f,"ops":%d`, 0.3*float64(y+1), x+1)
			locking, ordering, precision := [4]float64{1000, 0.1, 1e7, 0}, [4]float64{1000, 0.1, 1e7, 0}, 0.01
			switch cell {
			case 't':
				ordering[0], ordering[2] = 1500, 2e7
			case '2':
				locking[0] = 1500
			case '?':
				ordering[0], precision = 1100, 0.2
			}
			all = append(all, WithMetrics("2pl", at, 1, locking, precision), WithMetrics("to", at, 1, ordering, precision))
		}
	}
	for i, r := range all {
		r.Command = fmt.Sprint("simulate run --point ", i)
	}
	return all
}

// WithLoser returns the runs of Map, and a run of another protocol with the given throughput in each cell.
func WithLoser(runs []*result.Result, protocol string, throughput float64) []*result.Result {
	for i := range len(runs) / 2 {
		r := runs[2*i]
		at := fmt.Sprintf(`"distribution":"zipfian","theta":%s,"ops":%s`, r.Setting("theta"), r.Setting("ops"))
		runs = append(runs, WithMetrics(protocol, at, 1, [4]float64{throughput, 0.1, 1e7, 0}, 0.01))
	}
	return runs
}
