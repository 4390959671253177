package rng

import "fmt"

// Distinct draws the keys of one transaction without replacement. Each draw follows the chooser's
// distribution, conditional on not repeating an earlier key. A duplicate is redrawn and not dropped, so a
// transaction keeps its length under any skew. The zero Distinct is ready for use, and does not allocate
// once it is being reused.
type Distinct struct {
	ranks []uint64
	// table is an open-addressing hash set that stores rank+1. It is not used for small sets, where a
	// linear search is faster.
	table []uint64
	// All ranks below free are taken. The search for the first free rank resumes there.
	free uint64
}

const (
	// distinctLinear is the size up to which the set is searched linearly.
	distinctLinear = 24
	// plainRedraws is the number of consecutive duplicates after which Next excludes the leading ranks
	// that are all taken.
	plainRedraws = 6
)

// Reset begins a new set.
func (d *Distinct) Reset() {
	d.ranks = d.ranks[:0]
	d.free = 0
}

// Len returns the number of keys drawn since Reset.
func (d *Distinct) Len() int { return len(d.ranks) }

// Next draws a key that has not been drawn since Reset. It returns ErrExhausted if there is none. All
// calls since Reset must use the same chooser.
//
// Redrawing alone could take forever if the remaining keys have almost no probability, as with two keys at
// theta 50. After a few duplicates, Next therefore draws only from the first free rank onwards. No later
// rank is more likely than that one, so with k ranks taken, a draw succeeds with a probability of at least
// 1/(k+1). The distribution is unchanged, because the excluded ranks would have been rejected anyway.
func (d *Distinct) Next(c Chooser, s *Stream) (uint64, error) {
	n := c.N()
	if uint64(len(d.ranks)) >= n {
		return 0, ErrExhausted
	}
	for range plainRedraws {
		if r := c.RankFrom(s, 0); d.add(r) {
			return c.Key(r), nil
		}
	}
	least := d.firstFree()
	// The bound protects against a chooser that violates its contract. A correct one reaches it with a
	// probability of at most e^-64.
	for range 64 * (len(d.ranks) + 1) {
		if r := c.RankFrom(s, least); d.add(r) {
			return c.Key(r), nil
		}
	}
	d.add(least)
	return c.Key(least), nil
}

// Draw appends k distinct keys of c to dst. If c has fewer than k keys, it returns dst unchanged and an
// error.
func (d *Distinct) Draw(dst []uint64, c Chooser, s *Stream, k int) ([]uint64, error) {
	if k < 0 || uint64(k) > c.N() {
		return dst, fmt.Errorf("%d distinct keys of %d: %w", k, c.N(), ErrExhausted)
	}
	d.Reset()
	for range k {
		key, err := d.Next(c, s)
		if err != nil {
			return dst, err
		}
		dst = append(dst, key)
	}
	return dst, nil
}

// add adds rank to the set. It returns false if rank was already present.
func (d *Distinct) add(rank uint64) bool {
	if len(d.ranks) < distinctLinear {
		for _, r := range d.ranks {
			if r == rank {
				return false
			}
		}
		d.ranks = append(d.ranks, rank)
		return true
	}
	if len(d.ranks) == distinctLinear {
		d.rehash(4 * distinctLinear)
	}
	if i := d.place(rank); d.table[i] != rank+1 {
		d.table[i] = rank + 1
		d.ranks = append(d.ranks, rank)
		if 2*len(d.ranks) > len(d.table) {
			d.rehash(2 * len(d.table))
		}
		return true
	}
	return false
}

// has reports whether rank is in the set.
func (d *Distinct) has(rank uint64) bool {
	if len(d.ranks) <= distinctLinear {
		for _, r := range d.ranks {
			if r == rank {
				return true
			}
		}
		return false
	}
	return d.table[d.place(rank)] == rank+1
}

// place returns the index of rank in the table, or the index at which to insert it.
func (d *Distinct) place(rank uint64) int {
	i := int(mix(rank) % uint64(len(d.table)))
	for d.table[i] != 0 && d.table[i] != rank+1 {
		if i++; i == len(d.table) {
			i = 0
		}
	}
	return i
}

// rehash rebuilds the table with at least size entries.
func (d *Distinct) rehash(size int) {
	if len(d.table) < size {
		d.table = make([]uint64, size)
	} else {
		clear(d.table)
	}
	for _, r := range d.ranks {
		d.table[d.place(r)] = r + 1
	}
}

// firstFree returns the least rank not in the set.
func (d *Distinct) firstFree() uint64 {
	for d.has(d.free) {
		d.free++
	}
	return d.free
}
