package workloads

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// keyChoice draws the keys of ycsb transactions. All classes share one, except those that set keys or theta.
type keyChoice struct {
	chooser rng.Chooser
	stepper stepper
	grower  rng.Grower // the chooser, if it follows the inserts
	byShard shardChoice
}

// skewedForms has the distribution of a class that sets theta, by that of the run, so that both have their hot keys
// in the same part of the table. It is zipfian for all others.
var skewedForms = map[string]string{
	"scrambled-zipfian": "scrambled-zipfian", "ycsb-zipfian": "scrambled-zipfian", "latest": "latest", "latest-exponential": "latest",
}

// setClassKeys gives c its choice of keys. REQUIRES: the shared one is complete.
func (w *ycsb) setClassKeys(c *class, p txnproto.Params) (err error) {
	if c.keys == 0 && c.theta == nil {
		c.choice = &w.keyChoice
		return nil
	}
	distribution, theta := p.Choice("distribution"), p.Float("theta")
	if c.theta != nil {
		distribution, theta = cmp.Or(skewedForms[distribution], "zipfian"), *c.theta
	}
	own := &keyChoice{byShard: w.byShard}
	own.byShard.newChooser = func(n uint64) (rng.Chooser, error) { return newSkewedChooser(p, distribution, theta, n) }
	if own.chooser, err = own.byShard.newChooser(cmp.Or(c.keys, w.keys)); err != nil {
		return err
	}
	own.stepper = newStepper(own.chooser, int(w.clients), c.opsMax)
	if c.keys == 0 { // A range of keys does not grow with the table.
		own.grower, _ = own.chooser.(rng.Grower)
	}
	c.choice = own
	return nil
}

// OverridesSkew reports whether every class sets theta.
func (w *ycsb) OverridesSkew() bool {
	return !slices.ContainsFunc(w.mix.classes, func(c class) bool { return c.theta == nil })
}

// checkKeys checks that c can draw distinct keys from a table of that many rows.
func (c *class) checkKeys(rows uint64) error {
	if c.keys > rows {
		return clashf([]string{"classes", "keys"}, "transaction class %q has keys=%d, but the table has only %d: want at most as many", c.name, c.keys, rows)
	}
	if keys := cmp.Or(c.keys, rows); uint64(c.opsMax) > keys {
		return clashf([]string{"ops", "keys", "classes"}, "transaction class %q accesses up to %d distinct keys, but keys is %d: want at least as many keys",
			c.name, c.opsMax, keys)
	}
	return nil
}

// Divide implements txnproto.Divided.
func (w *ycsb) Divide(shards int, rows shardRows) error {
	if err := w.byShard.divide(shards, rows, w.keys, 1, w.mix.opsMax()); err != nil {
		return err
	}
	for i := range w.mix.classes {
		c := &w.mix.classes[i]
		if c.choice == &w.keyChoice {
			continue
		}
		keys := cmp.Or(c.keys, w.keys)
		if err := c.choice.byShard.divide(shards, rowsBelow(rows, txnproto.Key(keys)), keys, 1, c.opsMax); err != nil {
			return fmt.Errorf("transaction class %q: %w", c.name, err)
		}
	}
	return nil
}

func rowsBelow(rows shardRows, end txnproto.Key) shardRows {
	return func(s txnproto.ShardID) (first, step txnproto.Key, n uint64) {
		first, step, n = rows(s)
		if first >= end {
			return first, step, 0
		}
		return first, step, min(n, uint64((end-first-1)/step)+1)
	}
}

func parseClassKeys(text string) (uint64, error) {
	n, err := strconv.ParseUint(input.Number(text), 10, 64)
	if err != nil || n == 0 {
		return 0, fmt.Errorf("keys is %q: want an integer from 1 to the number of rows", text)
	}
	return n, nil
}

func parseClassTheta(text string) (*float64, error) {
	theta, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	if err != nil || !(theta >= 0) || math.IsInf(theta, 1) {
		return nil, fmt.Errorf("theta is %q: want a number of at least 0", text)
	}
	return &theta, nil
}
