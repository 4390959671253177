//go:build long

package leaderless_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
)

// slowWindow returns, in milliseconds, the measure of the start times at which a rival makes a transaction
// commit on the slow path. Under Janus, the replicas must see the two in different orders. Under TAPIR, the transaction must
// come first at a majority of the replicas, but not at all of those that answer first.
func (w world) slowWindow(protocol string, own, rival int) (window float64) {
	asked, least := w.nearest(own), 1
	if protocol == "tapir" {
		asked, least = asked[:tapirQuorum[w.n]], w.n/2+1
	}
	const step = 0.01
	random := rand.New(rand.NewPCG(1, 1))
	for start := -200.0; start < 200; start += step {
		first := 0
		for _, r := range asked {
			if w.oneWay(random, own, r) < start+w.oneWay(random, rival, r) {
				first++
			}
		}
		if least <= first && first < len(asked) {
			window += step
		}
	}
	return window
}

// If rivals are rare, and arrive as a Poisson process at the rate λ, the share exp(−λW) has none in its window W. Retries
// would not arrive that way.
func TestShareOfTheFastPath(t *testing.T) {
	eachWorld(t, 1, func(t *testing.T, w world, _ uint64) {
		const rate, keys = 200.0, 500
		a, b, rivalsPerMS := w.n, w.n+1, rate/2/keys/1000
		for _, protocol := range []string{"tapir", "janus"} {
			r := run(t, w.settings(protocol)+fmt.Sprintf("client-zones=z%d+z%d shards=1 clients=400 rate=%v keys=%d ops=1 rmw=1 max-attempts=1 requests=30000 check=false", a, b, rate, keys))
			fastIn := func(zone int) float64 {
				return math.Exp(-rivalsPerMS * (w.slowWindow(protocol, zone, a) + w.slowWindow(protocol, zone, b)))
			}
			want := 1 - (fastIn(a)+fastIn(b))/2
			slow, fast := float64(r.ProtocolExtra["slow-path-commits"]), float64(r.ProtocolExtra["fast-path-commits"])
			// Janus slows both rivals, which doubles the variance.
			got, tolerance := slow/(slow+fast), 0.1*want+3*math.Sqrt(2*want/(slow+fast))
			if t.Logf("%s: %.2f%% on the slow path for %.2f%%", protocol, 100*got, 100*want); math.Abs(got-want) > tolerance {
				t.Errorf("%s: %.4f of the commits on the slow path, want %.4f ± %.4f", protocol, got, want, tolerance)
			}
		}
	})
}
