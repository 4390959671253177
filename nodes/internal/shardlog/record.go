package shardlog

import (
	"cmp"
	"slices"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
)

// Record is an entry that stays in the state machine until a later one finishes or forgets it. See
// Entry for its fields.
type Record struct {
	Kind         EntryKind
	Outcome      txnproto.Outcome
	Coordinator  txnproto.ShardID
	Info         txnproto.Info
	Participants []txnproto.ShardID
	Puts         []txnproto.Put // none in a decision, which has installed them

	// order is the log index of a record in Machine.Prepared, and the sequence number of one in
	// Machine.Ahead. Recovery follows it.
	order uint64
	extra *recordExtra // nil until an entry needs it
}

// recordExtra is the content that two-phase commit does not need.
type recordExtra struct {
	remote  []txnproto.Put
	remotes []int32
	data    []byte
}

// set copies e to r, except for its Puts.
func (r *Record) set(e *Entry, order uint64) {
	r.Kind, r.Outcome, r.Coordinator, r.order = e.Kind, e.Outcome, e.Coordinator, order
	CopyInfo(e, &r.Info)
	if r.Participants = r.Participants[:0]; len(e.Participants) > 0 {
		r.Participants = append(r.Participants, e.Participants...)
	}
	if r.extra == nil && (len(e.Data) > 0 || e.Kind == EntryCommitAll) {
		r.extra = new(recordExtra)
	}
	if x := r.extra; x != nil {
		x.data, x.remote, x.remotes = append(x.data[:0], e.Data...), append(x.remote[:0], e.Remote...), append(x.remotes[:0], e.Remotes...)
	}
}

// entry returns r as an entry that shares its memory.
func (r *Record) entry() Entry {
	e := Entry{Kind: r.Kind, Outcome: r.Outcome, Coordinator: r.Coordinator, Participants: r.Participants, Puts: r.Puts}
	if x := r.extra; x != nil {
		e.Remote, e.Remotes, e.Data = x.remote, x.remotes, x.data
	}
	SetInfo(&e, &r.Info)
	return e
}

// Data returns the entry's Data.
func (r *Record) Data() []byte {
	if r.extra == nil {
		return nil
	}
	return r.extra.data
}

// Note returns the encoded note of an EntryRan, or nil.
func (r *Record) Note() []byte {
	if !r.Kind.hasNote() {
		return nil
	}
	return r.Data()
}

// RemotePuts returns the writes of each participant, or nil unless r is of an EntryCommitAll.
func (r *Record) RemotePuts() (puts [][]txnproto.Put) {
	if r.extra == nil {
		return nil
	}
	rest := r.extra.remote
	for _, n := range r.extra.remotes {
		puts, rest = append(puts, rest[:n:n]), rest[n:]
	}
	return puts
}

// ByTxn returns a table's records in order of transaction.
func ByTxn(t *TxnTable[Record]) []*Record {
	records := make([]*Record, 0, t.Len())
	for _, r := range t.All { // order: sorted below
		records = append(records, r)
	}
	slices.SortFunc(records, func(a, b *Record) int { return cmp.Compare(a.Info.ID, b.Info.ID) })
	return records
}

// inOrder returns a table's records by Record.order.
func inOrder(t *TxnTable[Record]) []*Record {
	records := ByTxn(t)
	slices.SortFunc(records, func(a, b *Record) int { return cmp.Compare(a.order, b.order) })
	return records
}

// keep adds a record of e with the given writes to a table, in place of its transaction's earlier one.
func (m *Machine) keep(t *TxnTable[Record], e *Entry, puts []txnproto.Put) *Record {
	r := freelist.Record(&m.freeRecords)
	r.set(e, m.index)
	r.Puts = append(r.Puts[:0], puts...)
	t.Put(e.Txn, r)
	return r
}

// free recycles r, which may be nil.
func (m *Machine) free(r *Record) {
	if r != nil {
		m.freeRecords = append(m.freeRecords, r)
	}
}

// release passes the writes of r to the entry that ends it, and recycles r.
func (m *Machine) release(r *Record, e *Entry) {
	e.Puts = append(e.Puts[:0], r.Puts...)
	m.free(r)
}
