package runset

import (
	"strconv"

	"interleave/reports/result"
)

// Clients formats a run's number of clients, which is a number for a run at its peak too.
func Clients(r *result.Result) string { return strconv.Itoa(r.Settings().Clients) }

// BusiestCPU returns the station with the highest utilization among those that have a Use, or nil.
func BusiestCPU(r *result.Result) (busiest *result.Station) {
	for i := range r.Resources.Stations {
		if s := &r.Resources.Stations[i]; s.Use != nil && (busiest == nil || s.Utilisation > busiest.Utilisation) {
			busiest = s
		}
	}
	return busiest
}

// ClientRange returns the lowest and the highest number of clients that the runs used.
func ClientRange(runs []*result.Result) (lowest, highest int) {
	lowest = runs[0].Settings().Clients
	for _, r := range runs {
		lowest, highest = min(lowest, r.Settings().Clients), max(highest, r.Settings().Clients)
	}
	return lowest, highest
}
