package cockroach

import (
	"iter"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// span is the keys from lo up to hi.
type span struct{ lo, hi txnproto.Key }

func spanOf(op *txnproto.Op) span { return span{op.Key, max(op.End, op.Key+1)} }

// timestampCache has the latest read of each key. No write may go below it.
type timestampCache struct {
	lowWater timestamp // covers the reads under earlier leaseholders
	points   keymap.Ordered[timestamp]
	queue    []pointRead // one for each of points, in order of eviction
	ranges   keymap.RangeMax
}

type pointRead struct {
	key txnproto.Key
	ts  timestamp
}

func (c *timestampCache) get(k txnproto.Key) timestamp {
	ts, _ := c.points.Get(k)
	return max(c.lowWater, ts, c.ranges.At(k))
}

func (c *timestampCache) add(s span, ts timestamp) {
	if s.hi != s.lo+1 {
		c.ranges.Raise(s.lo, s.hi, ts)
		return
	}
	old, ok := c.points.Get(s.lo)
	if c.points.Set(s.lo, max(old, ts)); !ok {
		c.queue = append(c.queue, pointRead{s.lo, ts})
	}
}

// prune evicts point reads up to floor.
func (c *timestampCache) prune(floor timestamp) {
	for ; len(c.queue) > 0 && c.queue[0].ts <= floor; c.queue = c.queue[1:] {
		k := c.queue[0].key
		if ts, _ := c.points.Get(k); ts > floor {
			c.queue = append(c.queue, pointRead{k, ts})
		} else {
			c.points.Delete(k)
		}
	}
}

// version is a committed write. local is the leaseholder's clock when it served the intent, which can
// be far below the commit timestamp:
//
//	W writes x at 95, refreshes elsewhere, commits at 100, and tells its client
//	R begins, and observes 97 at x's shard; then the intent is resolved
//
// Only its local timestamp shows that W's version may have preceded R.
type version struct{ ts, local timestamp }

// recentVersions indexes the versions above since, including deletions.
type recentVersions struct {
	since timestamp
	byKey keymap.Ordered[[]version] // oldest first
	order []txnproto.Key            // one entry for each version
}

func (r *recentVersions) add(k txnproto.Key, v version) {
	versions, _ := r.byKey.Get(k)
	r.byKey.Set(k, append(versions, v))
	r.order = append(r.order, k)
}

// newest returns an upper bound on the versions of k.
func (r *recentVersions) newest(k txnproto.Key) timestamp {
	if versions, ok := r.byKey.Get(k); ok {
		return max(r.since, versions[len(versions)-1].ts)
	}
	return r.since
}

// above yields the versions in s that are newer than ts. REQUIRES: ts >= r.since.
func (r *recentVersions) above(s span, ts timestamp) iter.Seq[version] {
	return func(yield func(version) bool) {
		for _, versions := range r.byKey.Range(s.lo, s.hi) {
			for i := len(versions) - 1; i >= 0 && versions[i].ts > ts; i-- {
				if !yield(versions[i]) {
					return
				}
			}
		}
	}
}

// prune drops versions up to oldest.
func (r *recentVersions) prune(oldest timestamp) {
	for ; len(r.order) > 0; r.order = r.order[1:] {
		k := r.order[0]
		versions, _ := r.byKey.Get(k)
		if versions[0].ts > oldest {
			return
		}
		if r.since = max(r.since, versions[0].ts); len(versions) == 1 {
			r.byKey.Delete(k)
		} else {
			r.byKey.Set(k, versions[1:])
		}
	}
}
