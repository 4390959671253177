package workloads

import (
	"time"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

const everyName, hotOffsetName = "every", "hot-offset"

var hotOffsetParam = txnproto.Param{
	Name: hotOffsetName, Kind: txnproto.ParamFloat, Default: "0", Min: 0, Max: 1,
	Help: "position of the hot keys: all drawn keys move up by this fraction of the table, and wrap around",
}

// placedKeys is a distribution whose hot keys have an offset, or move.
type placedKeys struct {
	rng.Chooser
	offset uint64
	moving rng.Stepper   // the Chooser, if it moves
	period time.Duration // of its steps; 0 if they count requests
}

// placeKeys applies hot-offset and the period of a moving hot set to c.
func placeKeys(c rng.Chooser, p txnproto.Params, distribution string, period time.Duration) (rng.Chooser, error) {
	share := p.Float(hotOffsetName)
	moving, moves := c.(rng.Stepper)
	_, grows := c.(rng.Grower)
	switch placeless := grows || distribution == sequentialKeys; {
	case placeless && share > 0:
		return nil, clashf([]string{hotOffsetName, "distribution"}, "%s is %v, but distribution %s has no fixed hot keys: want 0, or another distribution", hotOffsetName, share, distribution)
	case placeless, !moves && share == 0:
		return c, nil
	default:
		return &placedKeys{c, uint64(float64(share*float64(c.N()))) % c.N(), moving, period}, nil
	}
}

// parseEvery returns the parameter every as the steps of a moving hot set, and the duration of a step if it has one.
func parseEvery(p txnproto.Params) (steps float64, period time.Duration) {
	v, _ := param.Parse(param.OrDuration(txnproto.Param{Kind: txnproto.ParamFloat}), p.Text(everyName)) // NewParams has checked it.
	if v.Duration > 0 {
		return 1, v.Duration
	}
	return v.Float, 0
}

// Next implements rng.Chooser.
func (k *placedKeys) Next(s *rng.Stream) uint64 { return (k.Chooser.Next(s) + k.offset) % k.N() }

// Key implements rng.Chooser.
func (k *placedKeys) Key(rank uint64) uint64 { return (k.Chooser.Key(rank) + k.offset) % k.N() }

// moveHotSet prepares the draws of a client's n-th request, if c has a moving hot set. The clients progress at different
// speeds, so their own numbers of requests would give each another hot set, and they would stop conflicting.
func moveHotSet(c rng.Chooser, from *origin, n uint64) {
	k, ok := c.(*placedKeys)
	switch {
	case !ok || k.moving == nil:
	case k.period > 0:
		k.moving.Step(uint64(from.progress.Elapsed / k.period))
	case from.progress.HasRounds:
		k.moving.Step(from.progress.Rounds)
	default:
		k.moving.Step(n)
	}
}
