package workloads

import (
	"math"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// keyParams returns the parameters that control key selection: the distribution, and the
// parameters of all distributions. Those of an unselected distribution have no effect, so one
// sweep can compare several distributions.
func keyParams(distribution string) []txnproto.Param {
	choices := make([]string, 0, 8)
	params := []txnproto.Param{{}}
	users := map[string][]string{}
	for _, c := range rng.Choosers() {
		choices = append(choices, c.Name)
		for _, p := range c.Params {
			users[p.Name] = append(users[p.Name], c.Name)
			if len(users[p.Name]) > 1 {
				continue
			}
			// The chooser checks the bounds, since they apply only if it is the selected one.
			d := txnproto.Param{Name: p.Name, Kind: txnproto.ParamFloat, Default: strconv.FormatFloat(p.Default, 'g', -1, 64), Help: p.Help + ", " + p.Range()}
			if p.Name == everyName {
				d = param.OrDuration(d)
			}
			params = append(params, d)
		}
	}
	for i := range params[1:] {
		p := &params[i+1]
		p.Help += " (" + strings.Join(users[p.Name], ", ") + ")"
	}
	params[0] = txnproto.Param{
		Name: "distribution", Kind: txnproto.ParamChoice, Default: distribution, Choices: choices,
		Help: "key access distribution",
	}
	return append(params, hotOffsetParam)
}

// newChooser makes the chooser that p asks for, over n keys.
func newChooser(p txnproto.Params, n uint64) (rng.Chooser, error) {
	return newSkewedChooser(p, p.Choice("distribution"), p.Float("theta"), n)
}

// newSkewedChooser is newChooser with another distribution and theta than those of p.
func newSkewedChooser(p txnproto.Params, name string, theta float64, n uint64) (rng.Chooser, error) {
	info, err := rng.FindChooser(name)
	if err != nil {
		return nil, err
	}
	params := make(map[string]float64, len(info.Params))
	var period time.Duration
	for _, d := range info.Params {
		if d.Name == everyName {
			params[d.Name], period = parseEvery(p)
		} else {
			params[d.Name] = p.Float(d.Name)
		}
	}
	if _, skewed := params["theta"]; skewed {
		params["theta"] = theta
	}
	c, err := rng.NewChooser(name, n, params)
	if err != nil {
		return nil, err
	}
	return placeKeys(c, p, name, period)
}

const sequentialKeys = "sequential"

// stepper positions a chooser whose keys depend on the request. For other choosers it does
// nothing.
type stepper struct {
	chooser rng.Chooser
	clients uint64
	block   uint64 // keys that each request takes from the sequence
}

func newStepper(c rng.Chooser, clients, block int) stepper {
	return stepper{c, uint64(clients), uint64(block)}
}

// step prepares the draws of a client's n-th request.
func (s *stepper) step(client uint64, from *origin, n uint64) {
	if sequence, ok := s.chooser.(rng.Stepper); ok {
		// Clients take blocks of keys round-robin. With YCSB's shared counter, a request's
		// keys would depend on timing, and so on the protocol.
		sequence.Step((n*s.clients + client) * s.block)
	}
	moveHotSet(s.chooser, from, n)
}

// keysParam is the number of rows at the start.
func keysParam(keys int, most uint64) txnproto.Param {
	return txnproto.Param{
		Name: "keys", Kind: txnproto.ParamInt, Default: strconv.Itoa(keys), Min: 1, Max: float64(most),
		Help: "initial number of rows",
	}
}

// valueBytesParam is the weight of a row.
func valueBytesParam(bytes int) txnproto.Param {
	return txnproto.Param{
		Name: "value-bytes", Kind: txnproto.ParamInt, Default: strconv.Itoa(bytes), Min: 1, Max: 1 << 20, Alternatives: []string{"100", "1000"},
		Help: "row size in messages and on disk, in bytes",
	}
}

const opThinkName = "op-think"

// opThinkParam is the pause inside a transaction.
func opThinkParam(pause string) txnproto.Param {
	return txnproto.Param{
		Name: opThinkName, Kind: txnproto.ParamString, Dist: true, Default: pause, Alternatives: []string{"0s", "1ms"},
		Help: "think time between the operations of a transaction, as a distribution such as exp:1ms",
	}
}

func opThink(p txnproto.Params) (rng.Dist, error) {
	return parseTime(opThinkName, p.String(opThinkName))
}

// parseTime reads the named setting's distribution of durations.
func parseTime(name, text string) (rng.Dist, error) {
	d, err := rng.ParseDist(text)
	if err != nil {
		return d, param.Errorf(name, "%s: %w", name, err)
	}
	return d, nil
}

// streams names the sources of chance of one generator. Program number n has
// stream n of each, so it can be drawn again at any time.
type streams struct{ shape, keys, fresh, think uint64 }

func newStreams(seed rng.Seed, name string) streams {
	return streams{
		shape: seed.Key(name + "/shape"),
		keys:  seed.Key(name + "/keys"),
		fresh: seed.Key(name + "/fresh"),
		think: seed.Key(name + "/op-think"),
	}
}

// draws is what a draw works with. It belongs to the workload, not to the
// program, and is used within one call only.
type draws struct {
	stream   rng.Stream
	distinct rng.Distinct
}

// shapeOf returns the stream of program n's shape: its own, or, where fresh names an attempt,
// that attempt's.
func (d *draws) shapeOf(st *streams, n uint64, fresh int) *rng.Stream {
	d.stream = rng.StreamOf(st.shape, n)
	if fresh > 0 {
		d.stream = rng.StreamOf(rng.Hash(st.shape, n), uint64(fresh))
	}
	return &d.stream
}

// keysOf returns the stream of program n's keys: its own, or, where fresh names
// an attempt, that attempt's. No key is taken yet.
func (d *draws) keysOf(st *streams, n uint64, fresh int) *rng.Stream {
	d.distinct.Reset()
	d.stream = rng.StreamOf(st.keys, n)
	if fresh > 0 {
		d.stream = rng.StreamOf(rng.Hash(st.fresh, n), uint64(fresh))
	}
	return &d.stream
}

// pacer inserts the pauses between a program's operations. The pause before an
// operation is the same in every attempt.
type pacer struct {
	think  *rng.Dist // nil: no pauses
	key    uint64
	paused bool // the pause before the coming operation is over
}

func (c *pacer) start(think *rng.Dist, st *streams, n uint64) {
	if think.IsZero() {
		think = nil
	}
	*c = pacer{think: think, key: rng.Hash(st.think, n)}
}

// pause fills in a pause due before operation at, counted from 0, if any.
func (c *pacer) pause(at int, a *txnproto.Action) bool { return c.think != nil && c.alternate(at, a) }

// alternate pauses in the first of the two calls before each operation but the first.
func (c *pacer) alternate(at int, a *txnproto.Action) bool {
	c.paused = at > 0 && !c.paused
	if c.paused {
		a.Think = c.think.At(rng.Hash(c.key, uint64(at)))
	}
	return c.paused
}

// parseShare reads a share, a number from 0 to 1.
func parseShare(name, text string) (float64, error) {
	x, err := strconv.ParseFloat(input.Fraction(strings.TrimSpace(text)), 64)
	if err != nil || !(x >= 0 && x <= 1) {
		return 0, param.Errorf(name, "%s is %q: want a number from 0 to 1", name, text)
	}
	return math.Abs(x), nil // not -0
}
