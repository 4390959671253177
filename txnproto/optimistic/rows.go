package optimistic

import (
	"fmt"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// row is one row's newest version under tictoc.
type row struct {
	written txnproto.Timestamp // wts: it is valid from then
	read    txnproto.Timestamp // rts: at least until then
}

// rows are the timestamps of every row touched, some thirty bytes each. A row that
// was never touched has been valid from the floor to the floor.
type rows struct {
	index keymap.Map // key -> place in all
	all   []row
	floor txnproto.Timestamp
}

func newRows(floor txnproto.Timestamp) rows { return rows{all: make([]row, 1), floor: floor} }

// at returns k's row, valid until the next call.
func (s *rows) at(k txnproto.Key) *row {
	ref := s.index.Ref(k)
	if *ref == 0 {
		*ref = int32(len(s.all))
		s.all = append(s.all, row{written: s.floor, read: s.floor})
	}
	return &s.all[*ref]
}

func (s *rows) describe(b *strings.Builder, n *txnproto.Names) {
	var keys keymap.Ordered[int32]
	s.index.Each(func(k txnproto.Key, v int32) { keys.Set(k, v) })
	for k, i, ok := keys.Ceil(0); ok; k, i, ok = keys.Ceil(k + 1) {
		fmt.Fprintf(b, "%s: WTS=%d RTS=%d\n", n.Key(k), s.all[i].written, s.all[i].read)
	}
}

// removals are the rows that are known to be absent because they were deleted.
type removals struct {
	at keymap.Ordered[txnproto.Timestamp]
}

// set notes that k is deleted or is not.
func (r *removals) set(k txnproto.Key, deleted bool, ts txnproto.Timestamp) {
	switch {
	case deleted:
		r.at.Set(k, ts)
	case r.at.Len() > 0:
		r.at.Delete(k)
	}
}

// latest is when the last of those in the range was deleted, 0 for none.
func (r *removals) latest(i interval) txnproto.Timestamp {
	if r.at.Len() == 0 {
		return 0
	}
	var ts txnproto.Timestamp
	for k, t, ok := r.at.Ceil(i.lo); ok && k < i.hi; k, t, ok = r.at.Ceil(k + 1) {
		ts = max(ts, t)
	}
	return ts
}
