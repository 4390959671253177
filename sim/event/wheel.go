package event

import "math/bits"

// wheel holds a few events of the near future: a timing wheel (Varghese and Lauck, "Hashed and
// hierarchical timing wheels", SOSP 1987) with a sorted list in each slot, and a bitmap of two
// levels to find the first slot in use.
//
// A run with tens of clients has so few events pending that most slots hold at most one. Adding
// and removing then compare no times. That matters because times are random: a sorted array or
// a heap mispredicts a branch or two for each event.
//
// Invariant: every event is at or after the loop's now, and less than wheelSpan ahead of it.
type wheel struct {
	usedWords uint64                  // bit i: usedSlots[i] is not 0
	usedSlots [wheelSlots / 64]uint64 // bit i: heads[i] is not 0
	heads     [wheelSlots]wheelRef
	nodes     [wheelEvents + 1]wheelNode // nodes[0] ends every list, at Never
	free      wheelRef
}

// wheelRef is an index into wheel.nodes.
type wheelRef uint8

type wheelNode struct {
	item
	next wheelRef
}

const (
	wheelEvents = 255 // capacity
	wheelSlots  = 64 * 64
	slotShift   = 9 // a slot is 512 ns
	// wheelSpan is one word of the bitmap short of a turn, so that the word of now holds no event
	// of the next turn. Its 2 ms cover the usual delays of a LAN, a CPU and a log disk.
	wheelSpan = (wheelSlots - 64) << slotShift
)

func (w *wheel) init() {
	w.nodes[0].at = Never
	for i := wheelEvents; i > 0; i-- {
		w.nodes[i].next, w.free = w.free, wheelRef(i)
	}
}

func slotOf(at Time) uint { return uint(at>>slotShift) % wheelSlots }

func (w *wheel) full() bool { return w.free == 0 }

// add puts it after all events that are not later. REQUIRES: w is not full.
func (w *wheel) add(it item) {
	ref, slot := w.free, slotOf(it.at)
	link := &w.heads[slot]
	for w.nodes[*link].at <= it.at {
		link = &w.nodes[*link].next
	}
	n := &w.nodes[ref]
	w.free = n.next
	n.item, n.next, *link = it, *link, ref
	w.usedSlots[slot/64] |= 1 << (slot % 64)
	w.usedWords |= 1 << (slot / 64)
}

// firstSlot returns the slot of the earliest event, or any slot if w is empty.
func (w *wheel) firstSlot(now Time) uint {
	word := slotOf(now) / 64
	word = (word + uint(bits.TrailingZeros64(bits.RotateLeft64(w.usedWords, -int(word))))) % 64
	return word*64 + uint(bits.TrailingZeros64(w.usedSlots[word]))%64
}

// head returns the earliest event of a slot. That of an empty slot is at Never.
func (w *wheel) head(slot uint) *item { return &w.nodes[w.heads[slot]].item }

// pop removes the head of a slot, which stays readable until the next add.
func (w *wheel) pop(slot uint) {
	ref := w.heads[slot]
	n := &w.nodes[ref]
	next := n.next
	w.heads[slot], n.next, w.free = next, w.free, ref
	w.usedSlots[slot/64] &^= oneIf(next == 0) << (slot % 64)
	w.usedWords &^= oneIf(w.usedSlots[slot/64] == 0) << (slot / 64)
}

// oneIf compiles to no branch.
func oneIf(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}
