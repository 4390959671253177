package stepwise

import (
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// states records the typed state after each step, with Options.State.
//
// A wait takes its state when it begins, before the controller can choose a victim. Any other step takes the
// state at the end of its event, by when the host has applied the controller's effects.
type states struct {
	r         *execution
	enabled   bool
	pending   bool // a step has no state yet
	inspector txnproto.Inspector
	open      map[txnproto.TxnID]*txnproto.Txn // the attempts that have called the controller
	committed map[txnproto.Key][]trace.Version // under a multiversion protocol, oldest first
}

func newStates(r *execution) *states {
	s := &states{r: r, enabled: r.opt.State, open: map[txnproto.TxnID]*txnproto.Txn{}, committed: map[txnproto.Key][]trace.Version{}}
	if note := trace.OmitsStates(len(r.input.Ops), len(r.workload.items), len(r.input.Txns())); s.enabled && note != "" {
		s.enabled = false
		r.result.Notes = append(r.result.Notes, note)
	}
	return s
}

// installed records a committed version.
func (s *states) installed(id txnproto.TxnID, put *txnproto.Put) {
	if s.enabled && s.r.protocol.Versioning.KeepsOld() {
		s.committed[put.Key] = append(s.committed[put.Key], trace.Version{Value: s.written(id, put), Committed: true})
	}
}

func (s *states) written(id txnproto.TxnID, put *txnproto.Put) trace.Value {
	row := txnproto.Row{Exists: !put.Deleted, Value: put.Value}
	return trace.Value{ItemValue: s.r.workload.value(row, s.item(put.Key)), Writer: trace.Ref(s.txn(id))}
}

func (s *states) item(k txnproto.Key) schedule.Item { return schedule.Item(s.r.workload.name(k)) }

func (s *states) txn(id txnproto.TxnID) schedule.Txn { return s.r.owner[id].txn }

// now returns the current state, or nil if no states are kept.
func (s *states) now() *trace.State {
	if !s.enabled {
		return nil
	}
	var inspected txnproto.State
	if s.inspector != nil {
		s.inspector.Inspect(&inspected)
	}
	state := &trace.State{Locks: trace.LockTable(inspected.Locks, s.item, s.txn), Waits: slices.Clone(s.r.waits.edges)}
	for i, name := range s.r.workload.items {
		k, item := txnproto.Key(i), trace.ItemState{Item: name}
		rows := slices.DeleteFunc(slices.Clone(inspected.Rows), func(row txnproto.RowState) bool { return row.Key != k })
		if len(rows) == 0 && s.r.stamps.use == TimestampsOrder {
			rows = []txnproto.RowState{{Key: k}}
		}
		switch {
		case s.r.protocol.Versioning.KeepsOld():
			item.Versions = s.versions(k, rows)
		case len(rows) == 0:
			continue
		default:
			item.RTS, item.WTS = trace.Ref(uint64(rows[0].RTS)), trace.Ref(uint64(rows[0].WTS))
			for _, id := range rows[0].Uncommitted {
				item.Uncommitted = append(item.Uncommitted, s.txn(id))
			}
		}
		state.Items = append(state.Items, item)
	}
	return state
}

// versions returns those of a key. If the controller reports none, they are the committed ones.
func (s *states) versions(k txnproto.Key, rows []txnproto.RowState) []trace.Version {
	w := s.r.workload
	initial := trace.Version{Value: trace.Value{ItemValue: w.value(txnproto.Row{Exists: !w.absent[k], Value: w.initial[k]}, s.item(k))}, Committed: true}
	if len(rows) == 0 {
		return append([]trace.Version{initial}, s.committed[k]...)
	}
	var versions []trace.Version
	for _, row := range rows {
		v, wts := initial, uint64(max(row.WTS, s.r.stamps.initialWTS[k]))
		wrote := func(c trace.Version) bool { return s.r.stamps.of[s.r.stamps.attemptOf(*c.Writer)] == wts }
		if at := slices.IndexFunc(s.committed[k], wrote); at >= 0 {
			v = s.committed[k][at]
		} else if row.Uncommitted != nil {
			id := row.Uncommitted[0]
			v = trace.Version{Value: trace.Value{ItemValue: schedule.NewItemValue(s.item(k), nil), Writer: trace.Ref(s.txn(id))}}
			if put := s.open[id].Put(k); put != nil {
				v.Value = s.written(id, put)
			}
		}
		v.RTS, v.WTS = trace.Ref(uint64(row.RTS)), &wts
		versions = append(versions, v)
	}
	return versions
}

// settle gives a state to the steps of the event that has just ended. A step that precedes an abort in the same
// event must not show that abort's effects. It keeps the previous state instead, with the waits at the abort.
func (s *states) settle() {
	if !s.enabled || !s.pending {
		return
	}
	s.pending = false
	steps := s.r.result.Steps
	now, previous := s.now(), &trace.State{}
	for i := range steps {
		step := &steps[i]
		if step.state == nil {
			step.state = now
			if at := slices.IndexFunc(steps[i+1:], func(t Step) bool { return t.waitsBefore != nil && t.state == nil }); at >= 0 {
				step.state = &trace.State{Locks: previous.Locks, Items: now.Items, Waits: steps[i+1+at].waitsBefore}
			}
			if step.ends() {
				step.state = step.state.Without(step.Txn)
			}
		}
		previous = step.state
	}
}

// refresh updates the state of the last step, whose operation may have had effects in later events.
func (s *states) refresh() {
	if steps := s.r.result.Steps; s.enabled && len(steps) > 0 {
		steps[len(steps)-1].state, s.pending = nil, true
		s.settle()
	}
}

func (s *Step) ends() bool {
	return s.Event == StepAborted || s.Event == StepCommitted || s.Event == StepRolledBack
}
