package policies

import (
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// Entry is a request's place in one Queue. The clients own its memory, and must not copy it while it waits or runs.
type Entry struct {
	policy.Request
	// The queue does not read these two fields.
	Client  txnproto.ClientID
	Program txnproto.Program

	waiting bool
	running int // 1 + its index in Queue.running, or 0
	links   [2]struct{ prev, next *Entry }
}

// Waiting reports whether the request is in its queue.
func (e *Entry) Waiting() bool { return e.waiting }

// Running reports whether the request has been admitted, and not removed since.
func (e *Entry) Running() bool { return e.running > 0 }

// The indexes of Entry.links.
const (
	amongAll = iota
	inClass
)

// list is a doubly linked list through one of the links of its entries.
type list struct{ first, last *Entry }

func (l *list) push(e *Entry, link int) {
	e.links[link].prev, e.links[link].next = l.last, nil
	if l.last == nil {
		l.first = e
	} else {
		l.last.links[link].next = e
	}
	l.last = e
}

func (l *list) remove(e *Entry, link int) {
	prev, next := e.links[link].prev, e.links[link].next
	if prev == nil {
		l.first = next
	} else {
		prev.links[link].next = next
	}
	if next == nil {
		l.last = prev
	} else {
		next.links[link].prev = prev
	}
}
