package janus

import (
	"iter"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// claimant is a transaction with one of its claims.
type claimant struct {
	*vertex
	claim *txnproto.Claim
}

// conflicts has the claims that a replica has seen, and not yet forgotten. A range is claimed only for reading.
type conflicts struct {
	rows   keymap.Ordered[[]claimant]
	ranges []claimant
	work   *txnproto.Work
}

// with yields the earlier claims that conflict with the given ones, each with the key of the conflict.
func (c *conflicts) with(claims []txnproto.Claim) iter.Seq2[txnproto.Key, *vertex] {
	return func(yield func(txnproto.Key, *vertex) bool) {
		check := func(k txnproto.Key, writes bool, others []claimant) bool {
			c.work.Steps += uint64(len(others))
			return !slices.ContainsFunc(others, func(o claimant) bool {
				covers := !o.claim.Ranged() || o.claim.Key <= k && k < o.claim.End
				return covers && (writes || o.claim.Exclusive) && !yield(k, o.vertex)
			})
		}
		for i := range claims {
			claim := &claims[i]
			if !claim.Ranged() {
				others, _ := c.rows.Get(claim.Key)
				if !check(claim.Key, claim.Exclusive, others) || claim.Exclusive && !check(claim.Key, true, c.ranges) {
					return
				}
				continue
			}
			for k, others := range c.rows.Range(claim.Key, claim.End) {
				if !check(k, false, others) {
					return
				}
			}
		}
	}
}

func (c *conflicts) add(v *vertex, claims []txnproto.Claim) {
	c.work.Checks += uint64(len(claims))
	for i := range claims {
		if claim := &claims[i]; claim.Ranged() {
			c.ranges = append(c.ranges, claimant{v, claim})
		} else {
			others, _ := c.rows.Get(claim.Key)
			c.rows.Set(claim.Key, append(others, claimant{v, claim}))
		}
	}
}

// remove drops the claims of v.
func (c *conflicts) remove(v *vertex, claims []txnproto.Claim) {
	isOwn := func(o claimant) bool { return o.vertex == v }
	for i := range claims {
		if claims[i].Ranged() {
			c.ranges = slices.DeleteFunc(c.ranges, isOwn)
		} else {
			c.drop(claims[i].Key, isOwn)
		}
	}
}

// supersede drops the claims that were ordered before the writes of v, which has been executed. Whoever conflicts with one of
// them also conflicts with v, and so is ordered after both.
func (c *conflicts) supersede(v *vertex, claims []txnproto.Claim) {
	for i := range claims {
		if claims[i].Exclusive {
			c.drop(claims[i].Key, func(o claimant) bool { return o.place != 0 && o.place < v.place })
		}
	}
}

func (c *conflicts) drop(k txnproto.Key, selected func(claimant) bool) {
	others, _ := c.rows.Get(k)
	if others = slices.DeleteFunc(others, selected); len(others) > 0 {
		c.rows.Set(k, others)
	} else {
		c.rows.Delete(k)
	}
}
