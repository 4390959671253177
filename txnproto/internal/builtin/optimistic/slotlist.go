package optimistic

import "iter"

// slotList is a list of transactions, identified by Txn.Slot, in order of insertion.
type slotList struct {
	// links is a circular doubly linked list, indexed by slot+1. Element 0 is the sentinel. A
	// slot that is not in the list links to itself.
	links []link
}

type link struct{ older, newer int32 }

func newSlotList() slotList { return slotList{links: make([]link, 1)} }

func (l *slotList) empty() bool { return l.links[0].newer == 0 }

func (l *slotList) oldest() (slot int, ok bool) { return int(l.links[0].newer) - 1, !l.empty() }

// all yields the slots, oldest first.
func (l *slotList) all() iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := l.links[0].newer; i != 0 && yield(int(i)-1); {
			i = l.links[i].newer
		}
	}
}

func (l *slotList) add(slot int) {
	i := int32(slot) + 1
	for n := int32(len(l.links)); n <= i; n++ {
		l.links = append(l.links, link{n, n})
	}
	newest := l.links[0].older
	l.links[i] = link{newest, 0}
	l.links[newest].newer, l.links[0].older = i, i
}

func (l *slotList) remove(slot int) {
	i := int32(slot) + 1
	old := l.links[i]
	l.links[old.older].newer, l.links[old.newer].older = old.newer, old.older
	l.links[i] = link{i, i}
}
