package trace

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/engine/lockstate"
	"interleave/txnproto/schedule"
)

// State is what a scheduler knows at one moment. Steps share states, so a state is never changed.
type State struct {
	// A RepCRec test omits the Transactions that have ended.
	Transactions []TxnState          `json:"transactions"`        // those that have begun, in that order
	Locks        []LockQueue         `json:"locks,omitempty"`     // the lock table
	Items        []ItemState         `json:"items,omitempty"`     // the timestamps or versions of the items
	Waits        []schedule.WaitEdge `json:"waits_for,omitempty"` // the edges of the waits-for graph
	// Availability has a line for RepCRec's sites that are down, and one for each group of unreadable copies.
	Availability []string `json:"-"`
}

// TxnState is the state of a transaction's latest attempt.
type TxnState struct {
	Txn       schedule.Txn    `json:"transaction"`         // the transaction
	Status    Status          `json:"status"`              // the phase of its latest attempt
	Timestamp uint64          `json:"timestamp,omitempty"` // its timestamp
	ReadSet   []schedule.Item `json:"read_set,omitempty"`  // the items that it has read so far
	WriteSet  []schedule.Item `json:"write_set,omitempty"` // the items that it has written so far
}

// Status is the phase of a transaction.
type Status string

// The statuses.
const (
	StatusActive     Status = "active"
	StatusBlocked    Status = "blocked"
	StatusValidated  Status = "validated"
	StatusCommitted  Status = "committed"
	StatusRolledBack Status = "rolled-back"
	StatusAborted    Status = "aborted"
)

// LockQueue is one entry of a lock table.
type LockQueue struct {
	// Scope is what is locked: an "item", a "range", the gap at the "end", the "table" or a "transaction".
	Scope   txnproto.LockScope `json:"scope"`
	Item    schedule.Item      `json:"item,omitempty"`        // the locked item, or the first of a range
	Last    schedule.Item      `json:"last,omitempty"`        // the last item of a range
	Txn     *schedule.Txn      `json:"transaction,omitempty"` // the transaction whose ID is locked
	Holders []LockRequest      `json:"holders"`               // the requests that have been granted
	Queue   []LockRequest      `json:"queue"`                 // the requests that wait
}

// LockRequest is a transaction's mode on an item, on the gap before it, or on both.
type LockRequest struct {
	Txn  schedule.Txn `json:"transaction"`    // the requester
	Mode string       `json:"mode,omitempty"` // the mode of the lock on the item
	Gap  string       `json:"gap,omitempty"`  // the mode of the lock on the gap before it
}

// ItemState has an item's timestamps under a single-version protocol, and otherwise its versions.
type ItemState struct {
	Item      schedule.Item `json:"item"`                 // the item
	RTS       *uint64       `json:"rts,omitempty"`        // its read timestamp, under a single-version protocol
	WTS       *uint64       `json:"wts,omitempty"`        // its write timestamp, under a single-version protocol
	CommitBit *bool         `json:"commit_bit,omitempty"` // whether its current value is committed
	// Uncommitted are the open transactions that have written the item.
	Uncommitted []schedule.Txn `json:"uncommitted,omitempty"`
	Versions    []Version      `json:"versions,omitempty"` // its versions, oldest first, under a multiversion protocol
}

// Version is one version of an item.
type Version struct {
	Value
	RTS       *uint64 `json:"rts,omitempty"` // the read timestamp, under multiversion timestamp ordering
	WTS       *uint64 `json:"wts,omitempty"` // the write timestamp, under multiversion timestamp ordering
	Committed bool    `json:"committed"`     // whether the writer has committed
}

// maxStateSize bounds the number of operations times the number of items and transactions, for a run that
// keeps its states. The size of the JSON output is proportional to that product.
const maxStateSize = 20_000

// OmitsStates returns a note if a run is too large to keep a state for each step, and otherwise "".
func OmitsStates(ops, items, txns int) string {
	if ops*(items+txns) <= maxStateSize {
		return ""
	}
	return fmt.Sprintf("The trace has no states, because %d operations times %d items and transactions exceeds %d.", ops, items+txns, maxStateSize)
}

// LockTable converts a controller's locks.
func LockTable(locks []txnproto.LockState, item func(txnproto.Key) schedule.Item, txn func(txnproto.TxnID) schedule.Txn) (table []LockQueue) {
	for i, l := range locks {
		if i == 0 || !lockstate.Same(l, locks[i-1]) {
			q := LockQueue{Scope: l.Scope, Holders: []LockRequest{}, Queue: []LockRequest{}}
			switch l.Scope {
			case txnproto.ScopeRow:
				q.Item = item(l.Key)
			case txnproto.ScopeRange:
				q.Item, q.Last = item(l.Key), item(l.End-1)
			case txnproto.ScopeTxn:
				q.Txn = Ref(txn(txnproto.TxnID(l.Key)))
			case txnproto.ScopeEnd, txnproto.ScopeTable:
			}
			table = append(table, q)
		}
		q, request := &table[len(table)-1], LockRequest{txn(l.Txn), l.Mode, l.Gap}
		if l.Waiting {
			q.Queue = append(q.Queue, request)
		} else {
			q.Holders = append(q.Holders, request)
		}
	}
	return table
}

// Ref returns a pointer to a copy of v, for an optional field whose zero value has a meaning.
func Ref[T any](v T) *T { return &v }

// Without returns a copy of s in which t neither holds locks nor takes part in waits.
func (s *State) Without(t schedule.Txn) *State {
	out := &State{Items: s.Items}
	mine := func(r LockRequest) bool { return r.Txn == t }
	for _, q := range s.Locks {
		q.Holders, q.Queue = slices.DeleteFunc(slices.Clone(q.Holders), mine), slices.DeleteFunc(slices.Clone(q.Queue), mine)
		if len(q.Holders)+len(q.Queue) > 0 {
			out.Locks = append(out.Locks, q)
		}
	}
	out.Waits = slices.DeleteFunc(slices.Clone(s.Waits), func(e schedule.WaitEdge) bool { return e.From == t || e.To == t })
	return out
}

// HoldsLocks reports whether t holds any lock. s may be nil.
func (s *State) HoldsLocks(t schedule.Txn) bool {
	return s != nil && slices.ContainsFunc(s.Locks, func(q LockQueue) bool { return requestOf(t, q.Holders) != LockRequest{} })
}

// Held returns t's lock on an item, which is zero if it has none. s may be nil.
func (s *State) Held(t schedule.Txn, item schedule.Item) LockRequest {
	return requestOf(t, s.lockOn(item).Holders)
}

// Queued is like Held, for a request that waits.
func (s *State) Queued(t schedule.Txn, item schedule.Item) LockRequest {
	return requestOf(t, s.lockOn(item).Queue)
}

func (s *State) lockOn(item schedule.Item) LockQueue {
	if s != nil {
		if at := slices.IndexFunc(s.Locks, func(q LockQueue) bool { return q.Scope == txnproto.ScopeRow && q.Item == item }); at >= 0 {
			return s.Locks[at]
		}
	}
	return LockQueue{}
}

func requestOf(t schedule.Txn, requests []LockRequest) LockRequest {
	if at := slices.IndexFunc(requests, func(r LockRequest) bool { return r.Txn == t }); at >= 0 {
		return requests[at]
	}
	return LockRequest{}
}

// CycleThrough returns a shortest cycle of a waits-for graph that begins and ends with t, or nil.
func CycleThrough(t schedule.Txn, edges []schedule.WaitEdge) []schedule.Txn {
	paths := map[schedule.Txn][]schedule.Txn{t: {t}}
	for queue := []schedule.Txn{t}; len(queue) > 0; queue = queue[1:] {
		for _, e := range edges {
			switch {
			case e.From != queue[0]:
			case e.To == t:
				return append(paths[e.From], t)
			case paths[e.To] == nil:
				paths[e.To], queue = append(slices.Clip(paths[e.From]), e.To), append(queue, e.To)
			}
		}
	}
	return nil
}

// Complete derives what follows from the steps themselves: the transactions of each state, and the state before
// each abort. initial is the state before the first step, and timestamp returns that of a transaction whose begin
// is not a step. Steps without a state stay so.
//
// The state before an abort is that after the previous step. So a producer must record the state of a blocked
// step before the scheduler chooses a victim.
func Complete(steps []Step, initial *State, timestamp func(schedule.Txn) uint64) {
	previous := &State{Transactions: []TxnState{}, Items: initial.Items}
	for i := range steps {
		s := &steps[i]
		if s.State == nil {
			continue
		}
		state := *s.State
		state.Transactions = slices.Clone(previous.Transactions)
		at := slices.IndexFunc(state.Transactions, func(t TxnState) bool { return t.Txn == s.Txn })
		if at < 0 {
			at = len(state.Transactions)
			state.Transactions = append(state.Transactions, TxnState{Txn: s.Txn, Status: StatusActive, Timestamp: timestamp(s.Txn)})
		}
		state.Transactions[at].apply(s)
		if s.Decision == Aborted || s.Decision == RolledBack || s.Decision == Unrecoverable {
			s.Before = previous
		}
		s.State, previous = &state, &state
	}
}

func (t *TxnState) apply(s *Step) {
	switch s.Decision {
	case Begun:
		*t = TxnState{Txn: t.Txn, Status: StatusActive, Timestamp: s.Timestamp}
	case Blocked:
		t.Status = StatusBlocked
	case Valid:
		t.Status = StatusValidated
	case Committed:
		t.Status = StatusCommitted
	case RolledBack:
		t.Status = StatusRolledBack
	case Aborted:
		t.Status = StatusAborted
	case Granted, Ignored, Done, Sequenced:
		if t.Status == StatusBlocked {
			t.Status = StatusActive
		}
		t.access(s)
	case Deferred, Released, Computed, NotRun, Unrecoverable:
	default:
		panic("trace: unknown decision " + string(s.Decision))
	}
	if s.Finishes {
		t.Status = StatusCommitted
	}
}

func (t *TxnState) access(s *Step) {
	add := func(set *[]schedule.Item, items ...schedule.Item) {
		*set = slices.Concat(*set, items)
		slices.SortFunc(*set, schedule.CompareItems)
		*set = slices.Compact(*set)
	}
	switch {
	case s.Op.Action.Writes() && s.Decision != Ignored:
		add(&t.WriteSet, s.Op.Items...)
	case s.Op.Action == Read:
		add(&t.ReadSet, s.Op.Items...)
	case s.Op.Action == Scan:
		for _, v := range s.Reads {
			add(&t.ReadSet, v.Item)
		}
	}
}

// String lists an item's timestamps, or its versions with theirs.
func (it ItemState) String() string {
	if it.Versions == nil {
		text := fmt.Sprintf("RTS(%s)=%d WTS(%[1]s)=%[3]d", it.Item, *it.RTS, *it.WTS)
		if it.CommitBit != nil {
			text += fmt.Sprintf(" C(%s)=%t", it.Item, *it.CommitBit)
		}
		return text
	}
	var versions []string
	for _, v := range it.Versions {
		name := strings.TrimSuffix(VersionName(it.Item, v.WTS)+"="+v.Number(), "=")
		if v.State == Absent {
			name += " absent"
		}
		versions = append(versions, fmt.Sprintf("%s (WTS=%d RTS=%d)", name, *v.WTS, *v.RTS))
	}
	return strings.Join(versions, ", ")
}
