package janus

import (
	"iter"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// conflicts indexes transactions by their claims. A range is claimed only for reading.
type conflicts struct {
	writers, readers keymap.Ordered[[]*vertex]
	scanners         []scanner
	work             *txnproto.Work
}

// scanner is a transaction with a range that it claims.
type scanner struct {
	*vertex
	lo, hi txnproto.Key
}

// with yields the transactions that conflict with the claims, each with the key of the conflict.
func (c *conflicts) with(claims []txnproto.Claim) iter.Seq2[txnproto.Key, *vertex] {
	return func(yield func(txnproto.Key, *vertex) bool) {
		all := func(k txnproto.Key, others []*vertex) bool {
			c.work.Steps += uint64(len(others))
			return !slices.ContainsFunc(others, func(v *vertex) bool { return !yield(k, v) })
		}
		for i := range claims {
			k := claims[i].Key
			if claims[i].Ranged() {
				for row, writers := range c.writers.Range(k, claims[i].End) {
					if !all(row, writers) {
						return
					}
				}
				continue
			}
			if writers, _ := c.writers.Get(k); !all(k, writers) {
				return
			}
			if !claims[i].Exclusive {
				continue
			}
			c.work.Steps += uint64(len(c.scanners))
			readers, _ := c.readers.Get(k)
			if !all(k, readers) || slices.ContainsFunc(c.scanners, func(s scanner) bool { return s.lo <= k && k < s.hi && !yield(k, s.vertex) }) {
				return
			}
		}
	}
}

func (c *conflicts) rowsOf(claim *txnproto.Claim) *keymap.Ordered[[]*vertex] {
	if claim.Exclusive {
		return &c.writers
	}
	return &c.readers
}

func (c *conflicts) add(v *vertex, claims []txnproto.Claim) {
	for i := range claims {
		if claim := &claims[i]; claim.Ranged() {
			c.scanners = append(c.scanners, scanner{v, claim.Key, claim.End})
		} else {
			others, _ := c.rowsOf(claim).Get(claim.Key)
			c.rowsOf(claim).Set(claim.Key, append(others, v))
		}
	}
}

// remove drops the claims of v.
func (c *conflicts) remove(v *vertex, claims []txnproto.Claim) {
	for i := range claims {
		if claim := &claims[i]; claim.Ranged() {
			c.scanners = slices.DeleteFunc(c.scanners, func(s scanner) bool { return s.vertex == v })
		} else {
			drop(c.rowsOf(claim), claim.Key, func(other *vertex) bool { return other == v })
		}
	}
}

// supersede drops the earlier transactions from the rows that the claims write. The writer must be certain to follow them.
// Whoever conflicts with one of them there also conflicts with the writer, and so follows both.
func (c *conflicts) supersede(claims []txnproto.Claim, earlier func(*vertex) bool) {
	for i := range claims {
		if claims[i].Exclusive {
			drop(&c.writers, claims[i].Key, earlier)
			drop(&c.readers, claims[i].Key, earlier)
		}
	}
}

func everyone(*vertex) bool { return true }

func drop(rows *keymap.Ordered[[]*vertex], k txnproto.Key, selected func(*vertex) bool) {
	others, found := rows.Get(k)
	if others = slices.DeleteFunc(others, selected); len(others) > 0 {
		rows.Set(k, others)
	} else if found {
		rows.Delete(k)
	}
}
