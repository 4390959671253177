package zones

import "time"

// A Role describes the traffic of something that is to be placed, such as a stored procedure, a coordinator or a
// service. Its lists have one zone for each machine, so a zone that is repeated has more weight.
type Role struct {
	Callers []int // each request comes from one of them, and its reply returns there
	Callees []int // each call goes to one of them
	Calls   int   // the round trips that a request causes
}

// Nearest decides where a role goes. It returns the candidates at which a request spends the least time on the network,
// in their order. The result overwrites candidates. REQUIRES: the role has a caller.
func Nearest[T any](candidates []T, zoneOf func(T) int, role Role, roundTrip func(a, b int) time.Duration) []T {
	mean := func(zone int, others []int) (sum time.Duration) {
		for _, other := range others {
			// A zone is nearest to itself, even on a network without delays. Dividing each term prevents an overflow.
			if other != zone {
				sum += max(roundTrip(zone, other)/time.Duration(len(others)), 1)
			}
		}
		return sum
	}
	best := candidates[:0]
	var least time.Duration
	for _, c := range candidates {
		zone := zoneOf(c)
		cost := mean(zone, role.Callers) + time.Duration(role.Calls)*mean(zone, role.Callees)
		switch {
		case len(best) == 0 || cost < least:
			best, least = append(best[:0], c), cost
		case cost == least:
			best = append(best, c)
		}
	}
	return best
}

// NearestZones is Nearest for candidates that are zones.
func NearestZones(candidates []int, role Role, roundTrip func(a, b int) time.Duration) []int {
	return Nearest(candidates, func(zone int) int { return zone }, role, roundTrip)
}
