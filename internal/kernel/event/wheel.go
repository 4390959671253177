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
	// first is the earliest event, or 0 if there is none. It is found when its predecessor is removed, so
	// that the CPU can dispatch it while still computing the time of the most recently added event.
	first     wheelRef
	free      wheelRef
	usedWords uint64                  // bit i: usedSlots[i] is not 0
	usedSlots [wheelSlots / 64]uint64 // bit i: heads[i] is not 0
	heads     [wheelSlots]wheelRef
	next      [wheelEvents + 1]wheelRef // links the events of a slot, or the free entries
	items     [wheelEvents + 1]item     // items[0] is the sentinel that ends every list; its time is Never
}

// wheelRef is an index into wheel.items and wheel.next.
type wheelRef uint8

const (
	wheelEvents = 255 // capacity
	wheelSlots  = 64 * 64
	slotShift   = 9 // a slot is 512 ns
	// wheelSpan is how far ahead the wheel accepts events. It is one bitmap word less than a full turn, so
	// that the word for the current time never contains events of the next turn. Its 2 ms cover the usual
	// delays of a LAN, a CPU and a log disk.
	wheelSpan = (wheelSlots - 64) << slotShift
)

func (w *wheel) init() {
	w.items[0].at = Never
	for i := wheelEvents; i > 0; i-- {
		w.next[i], w.free = w.free, wheelRef(i)
	}
}

func slotOf(at Time) uint { return uint(at>>slotShift) % wheelSlots }

func (w *wheel) full() bool { return w.free == 0 }

// add inserts an event after all events that are not later.
//
// REQUIRES: w is not full.
func (w *wheel) add(it item) {
	ref, slot := w.free, slotOf(it.at)
	link := &w.heads[slot]
	for w.items[*link].at <= it.at {
		link = &w.next[*link]
	}
	w.free = w.next[ref]
	w.items[ref], w.next[ref], *link = it, *link, ref
	w.usedSlots[slot/64] |= 1 << (slot % 64)
	w.usedWords |= 1 << (slot / 64)
	if it.at < w.head().at {
		w.first = ref
	}
}

// head returns the earliest event. If the wheel is empty, it returns the sentinel, whose time is Never.
func (w *wheel) head() *item { return &w.items[w.first] }

// pop removes the head, which stays readable until the next add. REQUIRES: w is not empty.
func (w *wheel) pop() {
	ref := w.first
	slot, next := slotOf(w.items[ref].at), w.next[ref]
	w.heads[slot], w.next[ref], w.free = next, w.free, ref
	word := slot / 64
	used := w.usedSlots[word] ^ oneIf(next == 0)<<(slot%64)
	w.usedSlots[word] = used
	if used == 0 {
		w.usedWords &^= 1 << word
		word = (word + uint(bits.TrailingZeros64(bits.RotateLeft64(w.usedWords, -int(word))))) % 64
		used = w.usedSlots[word]
	}
	w.first = w.heads[word*64+uint(bits.TrailingZeros64(used))%64]
}

// oneIf converts b to 0 or 1. It compiles to branch-free code.
func oneIf(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}
