package nodes

import (
	"fmt"
	"sort"

	"interleave/internal/freelist"
	"interleave/txnproto"
)

// prepared is a participant's branch that waits for the decision.
type prepared struct {
	info        txnproto.Info // Request, Client, ID, Attempt, TS, FirstTS
	coordinator txnproto.ShardID
	index       uint64 // of its log entry: recovery keeps log order
	puts        []txnproto.Put
}

// decision is a commit that not every participant is known to have carried out.
type decision struct {
	info         txnproto.Info
	participants []txnproto.ShardID
	// Of an EntryCommitAll: see Entry.
	remote  []txnproto.Put
	remotes []int32
}

// ahead is the commit of a participant's branch that the leader has carried out as soon as
// it heard of the decision, although the entry which says so is still on its way to the log.
// The leader's rows are ahead of its log by these. That is safe: the decision is in the
// coordinator's log, and who builds on the writes has its own entries behind this one.
type ahead struct {
	order uint64 // of its being carried out
	kind  EntryKind
	info  txnproto.Info
	puts  []txnproto.Put // with their versions

	// The commit at its coordinator, which waits to hear that it is in the log.
	coordinator txnproto.ShardID
	coord       int32
}

// lastCommit is a client's newest committed request that wrote here: what a
// repeated question is answered from. A client has one request open at a time,
// so one entry a client is enough.
type lastCommit struct {
	request txnproto.RequestID
	txn     txnproto.TxnID
}

// machine is a shard's replicated state at one replica: the rows and what
// atomic commit must remember. It implements StateMachine.
//
// Invariant: it depends on the entries applied and on nothing else.
type machine struct {
	store    *Store
	prepared txnTable[prepared]
	decided  txnTable[decision]
	ahead    txnTable[ahead]
	last     []lastCommit // by client
	// carried is, by client, the newest commit whose writes an EntryInstall has brought. A
	// client's commits come to a shard in order: see executor.deferBehindOlder.
	carried []txnproto.TxnID
	index   uint64 // applied up to

	deferred *deferredSnapshot // the newest, or nil

	freePrepared []*prepared
	freeDecided  []*decision
	freeAhead    []*ahead
	ran          uint64 // commits carried out ahead of the log so far
}

func newMachine(s *Store) *machine {
	return &machine{
		store: s,
	}
}

// Apply applies the entry at index and fills in the versions of what it
// installs; for an EntryFinish that commits, e.Puts becomes what was prepared.
func (m *machine) Apply(index uint64, e *Entry) {
	if index <= m.index {
		panic(fmt.Sprintf("nodes: shard %v applies entry %d after %d", m.store.shard, index, m.index))
	}
	m.index = index
	for _, t := range e.Forget {
		if d := m.decided.get(t); d != nil {
			m.decided.del(t)
			m.freeDecided = append(m.freeDecided, d)
		}
		if p := m.prepared.get(t); p != nil {
			m.prepared.del(t)
			m.freePrepared = append(m.freePrepared, p)
		}
	}
	if a := m.ahead.get(e.Txn); a != nil && (e.Kind == EntryFinish || e.Kind == EntryInstall || e.Kind == EntryRan) {
		e.Puts = append(e.Puts[:0], a.puts...)
		e.Coordinator, e.Tag = a.coordinator, uint64(uint32(a.coord))
		m.ahead.del(e.Txn)
		m.freeAhead = append(m.freeAhead, a)
		m.collect(e)
		return
	}
	switch e.Kind {
	case EntryNoop, EntryBatch:
	case EntryCommit, EntryCommitAll:
		m.install(e.Puts, e)
		m.collect(e)
		m.setLast(e.Client, lastCommit{e.Request, e.Txn})
		if len(e.Participants) > 0 {
			d := freelist.Record(&m.freeDecided)
			d.info = e.info()
			d.participants = append(d.participants[:0], e.Participants...)
			d.remote, d.remotes = append(d.remote[:0], e.Remote...), append(d.remotes[:0], e.Remotes...)
			m.decided.put(e.Txn, d)
		}
	case EntryPrepare:
		p := freelist.Record(&m.freePrepared)
		p.info, p.coordinator, p.index = e.info(), e.Coordinator, index
		p.puts = append(p.puts[:0], e.Puts...)
		m.prepared.put(e.Txn, p)
		for i := range e.Puts {
			m.store.prefetch(e.Puts[i].Key) // for the EntryFinish
		}
	case EntryFinish:
		m.finish(e)
		m.collect(e)
	case EntryInstall:
		m.carry(e)
		m.collect(e)
	case EntryRan:
		m.install(e.Puts, e)
	default:
		panic("nodes: unknown entry kind")
	}
}

// runAhead carries out e, a participant's commit, which is on its way to the log.
func (m *machine) runAhead(e *Entry, coordinator txnproto.ShardID, coord int32) {
	switch e.Kind {
	case EntryFinish:
		m.finish(e)
	case EntryInstall:
		m.carry(e)
	case EntryRan:
		m.install(e.Puts, e)
	case EntryNoop, EntryCommit, EntryPrepare, EntryBatch, EntryCommitAll:
		panic("nodes: not the entry of a participant's commit")
	default:
		panic("nodes: unknown entry kind")
	}
	a := freelist.Record(&m.freeAhead)
	m.ran++
	a.order, a.kind, a.info, a.coordinator, a.coord = m.ran, e.Kind, e.info(), coordinator, coord
	a.puts = append(a.puts[:0], e.Puts...)
	m.ahead.put(e.Txn, a)
	if e.Kind == EntryFinish {
		e.Puts = e.Puts[:0] // every replica has them
	}
}

// finish ends a prepared branch. One that is not there has been ended by an
// earlier entry of the same decision.
func (m *machine) finish(e *Entry) {
	p := m.prepared.get(e.Txn)
	e.Puts = e.Puts[:0]
	if p == nil {
		return
	}
	m.prepared.del(e.Txn)
	if e.Outcome == txnproto.Committed {
		m.install(p.puts, e)
		e.Puts = append(e.Puts, p.puts...)
	}
	m.freePrepared = append(m.freePrepared, p)
}

// install makes puts committed rows, with the versions that e's protocol numbers them by.
func (m *machine) install(puts []txnproto.Put, e *Entry) {
	if m.deferred != nil {
		m.deferred.saveRows(puts)
	}
	var v txnproto.Version
	switch m.store.versioning {
	case txnproto.VersionLatest:
	case txnproto.VersionByCommit:
		v = txnproto.Version(e.CommitTS)
	case txnproto.VersionByBegin, txnproto.VersionByAge:
		v = txnproto.Version(e.TS)
	case txnproto.VersionByExposure:
		for i := range puts {
			m.store.Install(&puts[i], puts[i].Version)
		}
		return
	default:
		panic("nodes: unknown versioning")
	}
	for i := range puts {
		puts[i].Version = m.store.Install(&puts[i], v)
	}
}

// collect lets go of versions that nobody will read any more, as e says.
func (m *machine) collect(e *Entry) {
	if m.store.versioning.KeepsOld() {
		m.store.Collect(txnproto.Version(e.Watermark))
	}
}

func (m *machine) setLast(c txnproto.ClientID, l lastCommit) {
	for int(c) >= len(m.last) {
		m.last = append(m.last, lastCommit{})
	}
	m.last[c] = l
}

// inDoubt returns the prepared branches in log order.
func (m *machine) inDoubt() []*prepared {
	ps := make([]*prepared, 0, m.prepared.n)
	for _, p := range m.prepared.all { // order: sorted below
		ps = append(ps, p)
	}
	sort.Slice(ps, func(i, j int) bool { return ps[i].index < ps[j].index })
	return ps
}

// ranAhead returns the commits carried out that the log does not have yet, in their order.
func (m *machine) ranAhead() []*ahead {
	as := make([]*ahead, 0, m.ahead.n)
	for _, a := range m.ahead.all { // order: sorted below
		as = append(as, a)
	}
	sort.Slice(as, func(i, j int) bool { return as[i].order < as[j].order })
	return as
}

// decisions returns the decisions that are not known to be carried out everywhere, by txn.
func (m *machine) decisions() []*decision {
	ds := make([]*decision, 0, m.decided.n)
	for _, d := range m.decided.all { // order: sorted below
		ds = append(ds, d)
	}
	sort.Slice(ds, func(i, j int) bool { return ds[i].info.ID < ds[j].info.ID })
	return ds
}

// committed reports whether the log holds the decision to commit txn of request.
func (m *machine) committed(client txnproto.ClientID, request txnproto.RequestID, txn txnproto.TxnID) bool {
	if m.decided.get(txn) != nil {
		return true
	}
	return int(client) < len(m.last) && m.last[client] == lastCommit{request, txn}
}

// differs says in words how m and o differ, or "".
func (m *machine) differs(o *machine) string {
	if k, ok := m.store.differs(o.store); ok {
		return fmt.Sprintf("key %d is %+v and %+v", k, m.store.Get(k), o.store.Get(k))
	}
	a, b := m.appendProtocolState(nil), o.appendProtocolState(nil)
	if string(a) != string(b) {
		return fmt.Sprintf("two-phase commit state: %d and %d prepared transactions, %d and %d decisions",
			m.prepared.n, o.prepared.n, m.decided.n, o.decided.n)
	}
	return ""
}

func (e *Entry) info() txnproto.Info {
	return txnproto.Info{ID: e.Txn, Request: e.Request, Client: e.Client, Attempt: int(e.Attempt), TS: e.TS, FirstTS: e.FirstTS, CommitTS: e.CommitTS}
}

func (e *Entry) setInfo(i *txnproto.Info) {
	e.Txn, e.Request, e.Client, e.Attempt, e.TS, e.FirstTS, e.CommitTS = i.ID, i.Request, i.Client, int32(i.Attempt), i.TS, i.FirstTS, i.CommitTS
}
