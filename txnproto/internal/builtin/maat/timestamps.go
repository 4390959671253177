package maat

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// rowTimestamps holds the commit timestamps of each row's last read and last write. Deleted rows keep
// theirs.
type rowTimestamps struct {
	floor txnproto.Timestamp // an upper bound for the timestamps lost in leader changes
	rows  keymap.Ordered[stamps]
	scans keymap.RangeMax // for each key, the highest commit timestamp of a scan that covered it
}

type stamps struct{ read, write txnproto.Timestamp }

// lastWriteIn returns the highest write timestamp in s.
func (r *rowTimestamps) lastWriteIn(s span) txnproto.Timestamp {
	last := r.floor
	for _, row := range r.rows.Range(s.lo, s.hi) {
		last = max(last, row.write)
	}
	return last
}

// lastAccess returns the higher of the read and the write timestamp of k.
func (r *rowTimestamps) lastAccess(k txnproto.Key) txnproto.Timestamp {
	row, _ := r.rows.Get(k)
	return max(r.floor, row.read, row.write, r.scans.At(k))
}

func (r *rowTimestamps) recordRead(s span, ts txnproto.Timestamp) {
	if s.isRow() {
		row, _ := r.rows.Get(s.lo)
		r.rows.Set(s.lo, stamps{max(row.read, ts), row.write})
	} else if s.lo < s.hi {
		r.scans.Raise(s.lo, s.hi, ts)
	}
}

func (r *rowTimestamps) recordWrite(k txnproto.Key, ts txnproto.Timestamp) {
	row, _ := r.rows.Get(k)
	r.rows.Set(k, stamps{row.read, max(row.write, ts)})
}
