package collect

import (
	"cmp"
	"slices"
	"time"

	"interleave/reports/result"
	"interleave/txnproto"
)

const (
	hotKeysTracked = 512 // the keys that are tracked during the run
	hotKeysShown   = 10  // the keys that the result lists
)

// hotKeys finds the keys with the most conflicts (waits and aborts) in constant memory, with the
// Space-Saving algorithm (Metwally, Agrawal and El Abbadi 2005). When all slots are in use, a new key
// replaces the key with the fewest conflicts, and inherits its count as a bound on its own earlier
// conflicts. Ties go to the slot that was filled first, so the result depends only on the sequence of
// conflicts.
//
// The slots form a binary min-heap by number of conflicts.
type hotKeys struct {
	heap  []int32 // slot indexes, in heap order
	rank  []int32 // the position of each slot in heap
	slots []hotSlot
	at    map[txnproto.Key]int32 // the slot of each key; never ranged over
}

type hotSlot struct {
	key           txnproto.Key
	count         uint64 // conflicts, including those inherited from the evicted key
	inherited     uint64
	waits, aborts uint64
	wait          time.Duration
}

func newHotKeys(slots int) *hotKeys {
	return &hotKeys{
		heap:  make([]int32, 0, slots),
		rank:  make([]int32, 0, slots),
		slots: make([]hotSlot, 0, slots),
		at:    make(map[txnproto.Key]int32, slots),
	}
}

func (h *hotKeys) reset() {
	h.heap, h.rank, h.slots = h.heap[:0], h.rank[:0], h.slots[:0]
	clear(h.at)
}

func (h *hotKeys) waited(k txnproto.Key, d time.Duration) {
	p := h.conflict(k)
	p.waits++
	p.wait += d
}

func (h *hotKeys) aborted(k txnproto.Key) { h.conflict(k).aborts++ }

// conflict counts one conflict at k and returns its slot.
func (h *hotKeys) conflict(k txnproto.Key) *hotSlot {
	i, known := h.at[k]
	switch {
	case known:
	case len(h.slots) < cap(h.slots):
		i = int32(len(h.slots))
		h.slots = append(h.slots, hotSlot{key: k})
		h.rank = append(h.rank, i)
		h.heap = append(h.heap, i)
		h.at[k] = i
		h.up(len(h.heap) - 1)
	default:
		i = h.heap[0]
		p := &h.slots[i]
		delete(h.at, p.key)
		*p = hotSlot{key: k, count: p.count, inherited: p.count}
		h.at[k] = i
	}
	p := &h.slots[i]
	p.count++
	h.down(int(h.rank[i]))
	return p
}

func (h *hotKeys) less(a, b int32) bool {
	pa, pb := &h.slots[a], &h.slots[b]
	if pa.count != pb.count {
		return pa.count < pb.count
	}
	return a < b
}

func (h *hotKeys) swap(i, j int) {
	h.heap[i], h.heap[j] = h.heap[j], h.heap[i]
	h.rank[h.heap[i]], h.rank[h.heap[j]] = int32(i), int32(j)
}

func (h *hotKeys) up(i int) {
	for i > 0 && h.less(h.heap[i], h.heap[(i-1)/2]) {
		h.swap(i, (i-1)/2)
		i = (i - 1) / 2
	}
}

func (h *hotKeys) down(i int) {
	for {
		c := 2*i + 1
		if c >= len(h.heap) {
			return
		}
		if c+1 < len(h.heap) && h.less(h.heap[c+1], h.heap[c]) {
			c++
		}
		if !h.less(h.heap[c], h.heap[i]) {
			return
		}
		h.swap(i, c)
		i = c
	}
}

// hottest returns the n keys with the most conflicts, not counting inherited ones.
func (h *hotKeys) hottest(n int) []result.HotKey {
	all := slices.Clone(h.slots)
	slices.SortFunc(all, func(a, b hotSlot) int {
		return cmp.Or(cmp.Compare(b.waits+b.aborts, a.waits+a.aborts), cmp.Compare(a.key, b.key))
	})
	out := make([]result.HotKey, 0, n)
	for _, p := range all[:min(n, len(all))] {
		out = append(out, result.HotKey{
			Key: uint64(p.key), Waits: p.waits, WaitNS: int64(p.wait), Aborts: p.aborts, MissedAtMost: p.inherited,
		})
	}
	return out
}
