package sensitivity

import (
	"math"
	"slices"
	"strconv"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/sim/spec"
	"interleave/sim/spec/quantity"
)

const thresholdSteps, thresholdSeeds = 3, 3

// step is a value of a numeric setting, between the given value and an alternative.
type step struct {
	value string
	trial *trial
}

// findThresholds finds where the order changes, for each reversal by one numeric setting.
func (q *question) findThresholds() error {
	paths := map[*trial][]step{}
	var samples []sample
	q.each(q.trials, reversed, func(t *trial, p pair, _ *assessment) {
		if q.isTie(p) { // The order changes at the given value.
			return
		}
		if paths[t] == nil {
			paths[t] = q.pathTo(t)
		}
		for _, s := range paths[t] {
			if s.trial != q.given && s.trial != t && s.trial.has(p) {
				samples = append(samples, s.trial.screenPair(p, thresholdSeeds)...)
			}
		}
	})
	if err := q.sampler.measure("thresholds", samples); err != nil {
		return err
	}
	q.each(q.trials, reversed, func(t *trial, p pair, f *assessment) {
		if path := slices.DeleteFunc(slices.Clone(paths[t]), func(s step) bool { return !s.trial.has(p) }); len(path) > 0 && !q.isTie(p) {
			f.threshold = q.thresholdAlong(path, p, t)
		}
	})
	return nil
}

// pathTo returns the steps from the given settings to a trial, with both ends. It returns nil unless the trial
// changes one numeric setting, apart from those that make it take effect.
func (q *question) pathTo(t *trial) []step {
	c := t.Changes[0]
	ends := [2]string{t.From, c.Value}
	var sizes [2]quantity.Quantity
	for i, value := range ends {
		if isUnlimited(c, value) && !q.rows[0].base.Peak { // a resource or a limit for every client is as good
			value = strconv.Itoa(q.rows[0].base.Clients)
		}
		var numeric bool
		// As a count or a time, 0 often means that something is off, rather than little of it.
		if sizes[i], numeric = quantity.Parse(value, t.Whole); !numeric || len(t.Changes) > 1 && !t.Enabling || sizes[i].Size == 0 && (t.Whole || c.Setting == "param") {
			return nil
		}
	}
	path := []step{{ends[0], q.given}}
	for _, c.Value = range quantity.Between(sizes[0], sizes[1], thresholdSteps) {
		path = append(path, step{c.Value, q.newTrial(spec.Alternative{Changes: append([]spec.Change{c}, t.Changes[1:]...)})})
	}
	return append(path, step{ends[1], t})
}

func isUnlimited(c spec.Change, value string) bool {
	return value == "0" && settingtable.Named(c.Setting).UnlimitedAtZero()
}

// thresholdAlong brackets the change of order with the significant leads, and interpolates the scores within.
func (q *question) thresholdAlong(path []step, p pair, t *trial) *sensreport.Threshold {
	var points []*comparison
	var scores []float64
	for i, s := range path {
		var c *comparison
		if i == 0 || i == len(path)-1 {
			c = q.confirmation(s.trial, p)
		} else {
			c = q.screening(s.trial, p)
		}
		points, scores = append(points, c), append(scores, c.score())
	}
	from, to := bracket(points)
	name := func(i int) string {
		if isUnlimited(t.Changes[0], path[i].value) {
			return "unlimited"
		}
		return path[i].value
	}
	threshold := &sensreport.Threshold{From: name(from), To: name(to)}
	at := from
	for at+1 < to && scores[at+1] > 0 {
		at++
	}
	before, finite := quantity.Parse(name(at), t.Whole)
	after, alsoFinite := quantity.Parse(name(at+1), t.Whole)
	if share := scores[at] / (scores[at] - scores[at+1]); finite && alsoFinite && share >= 0 && share <= 1 && !math.IsNaN(share) {
		threshold.Estimate = quantity.Interpolate(before, after, share)
	}
	return threshold
}

// bracket returns the indexes of the points on either side of the change of order. The first row is known to lead at
// the first point, and the second row at the last. Each end moves inwards while the same row still leads.
func bracket(points []*comparison) (from, to int) {
	from, to = 0, len(points)-1
	for from+1 < to && points[from+1].leads(rank.Alpha) {
		from++
	}
	for to-1 > from && points[to-1].swapped().leads(rank.Alpha) {
		to--
	}
	return from, to
}
