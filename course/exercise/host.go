package exercise

import (
	"slices"
	"strings"

	"interleave/internal/kernel/event"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// host is one shard without time, messages or a log, on which every row exists and never changes. It
// has the methods of txnproto.Host that the controllers of Protocols call with the allowed parameters.
type host struct {
	txnproto.Host // nil

	exercise   *notation.Exercise
	controller txnproto.Controller
	items      []string // by key
	txns       []*txn   // by slot, in order of their numbers
	stats      txnproto.ControlStats
	effects    []effect // that the controller has asked for, and that are yet to be applied
	onBlocked  func(*txn)
	policy     string // that chooses the victim of a deadlock, if the protocol has one

	run         *Run
	explain     bool
	describe    func(*txnproto.Names) string
	state       string // the controller's, as last shown
	keepsStates bool
	inspect     func() *trace.State
}

// txn is a transaction of an exercise.
type txn struct {
	tx txnproto.Txn
	Outcome
	older *txn // for which it has died under wait-die, or which has wounded it
}

func (t *txn) ended() bool {
	return t.State == committed || t.State == rolledBack || t.State == aborted
}

// effect is the end of a wait, or the abort of a transaction by another.
type effect struct {
	txn    *txn
	answer txnproto.Answer
}

func newHost(e *notation.Exercise, opt Options) *host {
	h := &host{exercise: e, items: items(e), run: &Run{}, explain: opt.Explain, keepsStates: opt.State, onBlocked: func(*txn) {}}
	h.inspect = func() *trace.State { return &trace.State{} }
	if note := trace.OmitsStates(len(e.Steps), len(h.items), len(transactions(e))); opt.State && note != "" {
		h.keepsStates = false
		h.note(note)
	}
	for slot, name := range transactions(e) {
		t := &txn{Outcome: Outcome{Txn: name, State: active}}
		t.tx.ID, t.tx.Client, t.tx.Slot, t.tx.Alone = txnproto.TxnID(slot+1), txnproto.ClientID(slot), slot, true
		h.txns = append(h.txns, t)
	}
	begun := uint64(0)
	for _, s := range e.Steps {
		if t := h.txn(s); t.tx.TS == 0 {
			if begun++; e.Timestamps != nil {
				begun = e.Timestamps[s.Txn]
			}
			t.tx.TS, t.tx.FirstTS = txnproto.Timestamp(begun), txnproto.Timestamp(begun)
		}
	}
	return h
}

// txn returns the transaction of a step.
func (h *host) txn(s notation.Step) *txn { return h.named(schedule.Txn(s.Txn)) }

func (h *host) named(name schedule.Txn) *txn {
	return h.txns[slices.IndexFunc(h.txns, func(t *txn) bool { return t.Txn == name })]
}

func (h *host) withID(id txnproto.TxnID) *txn { return h.txns[id-1] }

func (h *host) key(item string) txnproto.Key { return txnproto.Key(slices.Index(h.items, item)) }

// step returns the event for step i of the exercise.
func (h *host) step(i int, d Decision) Step {
	s := h.exercise.Steps[i]
	return Step{Number: i + 1, Txn: schedule.Txn(s.Txn), Op: s.String(), Decision: d, op: s}
}

// abortStep returns the event for the abort of a transaction that is between two of its steps.
func abortStep(t *txn) Step {
	op := notation.Step{Action: notation.Abort, Txn: int32(t.Txn)}
	return Step{Txn: t.Txn, Op: op.String(), Decision: Aborted, op: op}
}

// add appends an event, with the current state unless it has one.
func (h *host) add(s Step) {
	if s.state == nil {
		s.state = h.now()
	}
	h.run.Steps = append(h.run.Steps, s)
}

// now returns the current state, or nil if no states are kept.
func (h *host) now() *trace.State {
	if !h.keepsStates {
		return nil
	}
	return h.inspect()
}

func (h *host) note(text string) {
	if !slices.Contains(h.run.Notes, text) {
		h.run.Notes = append(h.run.Notes, text)
	}
}

// abort ends t for a reason of the protocol's.
func (h *host) abort(t *txn, reason txnproto.AbortReason) {
	t.State, t.Reason = aborted, reason.String()
	h.controller.Finish(&t.tx, txnproto.Aborted)
}

// showState adds the controller's state to the last event, if it has changed.
func (h *host) showState() {
	if !h.explain {
		return
	}
	state := h.describe(&txnproto.Names{
		Keys: func(k txnproto.Key) string { return h.items[k] },
		Txns: func(id txnproto.TxnID) string { return h.withID(id).Txn.String() },
	})
	if state == h.state {
		return
	}
	if h.state = state; state == "" {
		state = "(empty)"
	}
	h.run.Steps[len(h.run.Steps)-1].State = strings.Split(strings.TrimRight(state, "\n"), "\n")
}

// Resolve implements txnproto.Host.
func (h *host) Resolve(tx *txnproto.Txn, answer txnproto.Answer) {
	h.effects = append(h.effects, effect{h.txns[tx.Slot], answer})
}

// Kill implements txnproto.Host.
func (h *host) Kill(tx *txnproto.Txn, reason txnproto.AbortReason) bool {
	if t := h.txns[tx.Slot]; t.ended() || t.State == validated {
		return false
	}
	h.Resolve(tx, txnproto.Abort(reason))
	return true
}

// Blocked implements txnproto.Host.
func (h *host) Blocked(tx *txnproto.Txn, _ txnproto.Key, _ []txnproto.TxnID) {
	h.onBlocked(h.txns[tx.Slot])
}

// Dies is called by wait-die.
func (h *host) Dies(tx, older *txnproto.Txn) { h.txns[tx.Slot].older = h.txns[older.Slot] }

// Shard implements txnproto.Host.
func (h *host) Shard() txnproto.ShardID { return 0 }

// Shards implements txnproto.Host.
func (h *host) Shards() int { return 1 }

// Now implements txnproto.Host.
func (h *host) Now() event.Time { return 0 }

// Cancel implements txnproto.Host. No timer is ever set.
func (h *host) Cancel(event.Timer) bool { return false }

// Stats implements txnproto.Host.
func (h *host) Stats() *txnproto.ControlStats { return &h.stats }

// Store implements txnproto.Host.
func (h *host) Store() txnproto.Store { return constantRows{} }

type constantRows struct{}

func (constantRows) Get(k txnproto.Key) txnproto.Row                      { return txnproto.Row{Key: k, Exists: true} }
func (constantRows) Present(txnproto.Key) bool                            { return true }
func (constantRows) NextKey(k txnproto.Key) (txnproto.Key, bool)          { return k, true }
func (r constantRows) At(k txnproto.Key, _ txnproto.Version) txnproto.Row { return r.Get(k) }
