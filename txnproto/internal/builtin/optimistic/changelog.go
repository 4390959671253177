package optimistic

import "interleave/txnproto"

// change is a committed insert or delete.
type change struct {
	key      txnproto.Key
	at       tick
	commitTS txnproto.Timestamp // TicToc only; 0 if it was lost in a leader change
}

// changeLog lists recent inserts and deletes in commit order, for phantom detection.
type changeLog struct {
	queue []change
	head  int // the elements before head have been discarded
}

func (l *changeLog) add(c change) { l.queue = append(l.queue, c) }

// since returns the changes after time at.
func (l *changeLog) since(at tick) []change {
	i := len(l.queue)
	for i > l.head && l.queue[i-1].at > at {
		i--
	}
	return l.queue[i:]
}

// discardThrough drops the changes up to and including time at.
func (l *changeLog) discardThrough(at tick) {
	for l.head < len(l.queue) && l.queue[l.head].at <= at {
		l.head++
	}
	if 2*l.head >= len(l.queue) {
		n := copy(l.queue, l.queue[l.head:])
		l.queue, l.head = l.queue[:n], 0
	}
}
