package textbook

import (
	"math/big"
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// item is a data item with the writes that have not been undone.
type item struct {
	name schedule.Item
	// versions are in timestamp order, and begin with the initial one. Single-version rules read only the last,
	// and keep the others to undo it.
	versions []*version
	rts, wts uint64 // under single-version rules
}

// version is one write. A transaction that overwrites its own version adds another with the same timestamp, so
// that a rollback to a savepoint can restore the first.
type version struct {
	writer   *txn // nil for the initial version
	op       int  // the index of the write in the schedule
	value    *big.Rat
	absent   bool
	wts, rts uint64
	readers  []*txn
}

func (v *version) committed() bool {
	return v.writer == nil || v.writer.status == trace.StatusCommitted
}

func (x *item) latest() *version { return x.versions[len(x.versions)-1] }

// dirtyFor reports whether the current value is an uncommitted write of a transaction other than t.
func (x *item) dirtyFor(t *txn) bool { return !x.latest().committed() && x.latest().writer != t }

// visible returns the position of the latest version whose write timestamp is at most ts, or -1.
func (x *item) visible(ts uint64) int {
	if younger := slices.IndexFunc(x.versions, func(v *version) bool { return v.wts > ts }); younger >= 0 {
		return younger - 1
	}
	return len(x.versions) - 1
}

// ruling is the decision on an access to one item.
type ruling struct {
	decision trace.Decision
	reason   trace.Reason
}

var accepted = ruling{decision: trace.Granted}

// tooLate rejects an access because t is older than a timestamp of the item.
func tooLate(t *txn, stamp trace.Stamp) ruling {
	return ruling{trace.Aborted, trace.Reason{
		Kind: trace.CauseOf(txnproto.TSOrder), Item: stamp.Item,
		Comparisons: []trace.Comparison{{Left: trace.TimestampOf(t.name, t.ts), Right: stamp}},
	}}
}

// delayed makes an access wait for the writer of the item's current value.
func delayed(x *item, comparisons []trace.Comparison) ruling {
	return ruling{trace.Blocked, trace.Reason{
		Kind: trace.UncommittedWrite, Item: x.name, Blockers: []trace.Blocker{{Txn: x.latest().writer.name}}, Comparisons: comparisons,
	}}
}

// decide applies the read rule or the write rule, and changes nothing.
func (r rules) decide(t *txn, x *item, write bool) ruling {
	if r.multiversion {
		return decideMultiversion(t, x, write)
	}
	dirty := x.dirtyFor(t)
	switch {
	case write && t.ts < x.rts:
		return tooLate(t, trace.Stamp{Kind: trace.RTS, Item: x.name, Value: x.rts})
	case t.ts < x.wts:
		late := tooLate(t, trace.Stamp{Kind: trace.WTS, Item: x.name, Value: x.wts})
		switch {
		case !write || !r.thomas:
		case r.commitBits && dirty: // the younger write may yet be undone, and then this one is needed
			return delayed(x, late.reason.Comparisons)
		default:
			late.decision, late.reason.Kind = trace.Ignored, trace.ObsoleteWrite
		}
		return late
	case dirty && (r.strict || r.commitBits && !write):
		return delayed(x, nil)
	}
	return accepted
}

// decideMultiversion rejects a write if a younger transaction has read the version that the write would follow
// or replace. A read is rejected only if it is older than the initial version.
func decideMultiversion(t *txn, x *item, write bool) ruling {
	at := x.visible(t.ts)
	if at < 0 {
		return tooLate(t, trace.Stamp{Kind: trace.WTS, Item: x.name, Version: trace.Ref(x.versions[0].wts), Value: x.versions[0].wts})
	}
	switch v := x.versions[at]; {
	case write && t.ts < v.rts:
		return tooLate(t, trace.Stamp{Kind: trace.RTS, Item: x.name, Version: trace.Ref(v.wts), Value: v.rts})
	case write && v.writer == t:
		return ruling{trace.Granted, trace.Reason{Kind: trace.OwnVersion, Item: x.name}}
	}
	return accepted
}

// read performs an accepted read, and returns the version.
func (r rules) read(t *txn, x *item, step *trace.Step) *version {
	v, rts, stamp := x.latest(), &x.rts, trace.Stamp{Kind: trace.RTS, Item: x.name, Value: t.ts}
	if r.multiversion {
		v = x.versions[x.visible(t.ts)]
		rts, stamp.Version = &v.rts, trace.Ref(v.wts)
	}
	if t.ts > *rts {
		*rts, step.Sets = t.ts, append(step.Sets, stamp)
	}
	v.readers, step.Reads = append(v.readers, t), append(step.Reads, r.value(x, v))
	return v
}

// write performs an accepted write. A new version starts with both timestamps equal to its writer's.
func (r rules) write(x *item, v *version, step *trace.Step) {
	step.Wrote = trace.Ref(r.value(x, v))
	if r.multiversion {
		x.versions = slices.Insert(x.versions, x.visible(v.wts)+1, v)
		return
	}
	wasCommitted := x.latest().committed()
	if x.versions = append(x.versions, v); v.wts > x.wts {
		x.wts, step.Sets = v.wts, append(step.Sets, trace.Stamp{Kind: trace.WTS, Item: x.name, Value: v.wts})
	}
	if r.commitBits && wasCommitted {
		step.Sets = append(step.Sets, x.commitBit())
	}
}

func (x *item) commitBit() trace.Stamp {
	bit := trace.Stamp{Kind: trace.CommitBit, Item: x.name}
	if x.latest().committed() {
		bit.Value = 1
	}
	return bit
}

// undo removes t's writes of x from the operation at index from on, and returns them. Read timestamps stay.
func (r rules) undo(t *txn, x *item, from int, step *trace.Step) (undone []*version) {
	before := x.commitBit()
	x.versions = slices.DeleteFunc(x.versions, func(v *version) bool {
		if v.writer != t || v.op < from {
			return false
		}
		undone = append(undone, v)
		return true
	})
	if r.multiversion && undone != nil && x.versions[x.visible(t.ts)].writer != t {
		step.Removes = append(step.Removes, r.value(x, undone[len(undone)-1]))
	}
	if wts := x.latest().wts; r.commitBits && wts != x.wts {
		x.wts, step.Sets = wts, append(step.Sets, trace.Stamp{Kind: trace.WTS, Item: x.name, Value: wts})
	}
	if r.commitBits && x.commitBit() != before {
		step.Sets = append(step.Sets, x.commitBit())
	}
	return undone
}

func (r rules) value(x *item, v *version) trace.Value {
	out := trace.Value{ItemValue: schedule.NewItemValue(x.name, v.value)}
	if v.absent {
		out.State = trace.Absent
	}
	if v.writer != nil {
		out.Writer = trace.Ref(v.writer.name)
	}
	if r.multiversion {
		out.Version = trace.Ref(v.wts)
	}
	return out
}

func (r rules) state(x *item) trace.ItemState {
	s := trace.ItemState{Item: x.name}
	for i, v := range x.versions {
		if i+1 < len(x.versions) && x.versions[i+1].wts == v.wts {
			continue // overwritten
		}
		if r.multiversion {
			s.Versions = append(s.Versions, trace.Version{Value: r.value(x, v), RTS: trace.Ref(v.rts), WTS: trace.Ref(v.wts), Committed: v.committed()})
		} else if !v.committed() {
			s.Uncommitted = append(s.Uncommitted, v.writer.name)
		}
	}
	if !r.multiversion {
		s.RTS, s.WTS = trace.Ref(x.rts), trace.Ref(x.wts)
	}
	if r.commitBits {
		s.CommitBit = trace.Ref(x.latest().committed())
	}
	return s
}
