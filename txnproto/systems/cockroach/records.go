package cockroach

import (
	"encoding/binary"
	"slices"

	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// records has the transaction records that a shard anchors. A transaction without one has aborted, or
// has no intents left.
type records struct {
	lh    *leaseholder
	env   commit.Env
	byTxn map[txnproto.TxnID]*record
	// newest is a bound for each client: its attempts below it have ended.
	newest []txnproto.TxnID
}

type record struct {
	tx     txnproto.Info
	status status
	heard  event.Time // the latest heartbeat
	minTS  timestamp  // to which it has been pushed
	queue  waitQueue

	writers  []txnproto.ShardID // the other shards that have unresolved intents
	inFlight inFlight           // not yet proven
	asked    bool               // the gateway waits for the record's log write
	retrying bool               // its timer runs
}

type status uint8

const (
	pending    status = iota // in memory only
	staging                  // the staging record is being replicated
	staged                   // it is durable
	recovering               // and its in-flight writes are being queried
	committing               // the commit record is being replicated
	committed                // the intents are being resolved
)

// supersede notes that a client's attempts below id have ended.
func (rs *records) supersede(c txnproto.ClientID, id txnproto.TxnID) {
	for int(c) >= len(rs.newest) {
		rs.newest = append(rs.newest, 0)
	}
	rs.newest[c] = max(rs.newest[c], id)
}

// open creates the record of tx, unless a push has already reported it as aborted.
func (rs *records) open(tx *txnproto.Info) bool {
	if tx.ID < rs.newest[tx.Client] {
		return false
	}
	if rs.byTxn[tx.ID] == nil {
		rs.byTxn[tx.ID] = &record{tx: *tx, heard: rs.env.Now()}
	}
	return true
}

// restore continues from the log of an earlier leaseholder.
func (rs *records) restore() {
	for _, kept := range rs.env.Records(commit.Commit) {
		r := &record{tx: kept.Tx, status: committed, writers: slices.Clone(kept.Shards)}
		rs.byTxn[r.tx.ID] = r
		rs.contactWriters(r)
	}
	for _, kept := range rs.env.Records(commit.Keep) {
		if rs.byTxn[kept.Tx.ID] != nil {
			continue
		}
		r := &record{tx: kept.Tx, status: staged, writers: slices.Clone(kept.Shards)}
		for data := kept.Data; len(data) > 0; data = data[8:] {
			r.inFlight = append(r.inFlight, write{txnproto.ShardID(binary.LittleEndian.Uint32(data)), sequence(binary.LittleEndian.Uint32(data[4:]))})
		}
		rs.byTxn[r.tx.ID] = r
		rs.recover(r)
	}
}

func (rs *records) receive(m *commit.Message) {
	r := rs.byTxn[m.Tx.ID]
	switch m.Kind {
	case heartbeat:
		if r != nil {
			r.heard = rs.env.Now()
		}
		rs.lh.send(m.Reply(heartbeat))
	case endTxn:
		rs.onEndTxn(r, m)
	case makeExplicit:
		if r != nil && r.status < committing {
			rs.commit(r)
		}
	case intentStatus:
		if r != nil && r.status == recovering {
			rs.onIntentStatus(r, m)
		}
	case intentsResolved:
		if r != nil && r.status == committed {
			r.writers = slices.DeleteFunc(r.writers, func(s txnproto.ShardID) bool { return s == m.From })
			rs.forgetIfResolved(r)
		}
	case pushTxn:
		rs.onPush(r, m)
	case queryTxn:
		rs.onQueryTxn(r, m)
	case txnDependents:
		rs.onDependents(m)
	default:
		panic("cockroach: unknown message")
	}
}

func (rs *records) onEndTxn(r *record, m *commit.Message) {
	answer := m.Reply(endTxnReply)
	writes, _ := m.Payload.(inFlight)
	switch {
	case rs.env.Committed(&m.Tx):
		answer.Outcome = txnproto.Committed
	case r == nil:
		answer.Outcome, answer.Reason = txnproto.Aborted, txnproto.LeaderChange
		if b, reason := rs.env.Branch(&m.Tx); b == nil {
			answer.Reason = reason
		}
	case r.status == committing, r.status == staging && m.Outcome == txnproto.Committed && writes != nil:
		r.asked = true
		return
	case m.Outcome == txnproto.Aborted:
		rs.abort(r, m.Reason)
		answer.Outcome, answer.Reason = txnproto.Aborted, m.Reason
	case m.Tx.CommitTS < r.minTS:
		answer.Payload = at(r.minTS)
	case r.status == pending || writes == nil:
		r.asked = true
		rs.write(r, m, writes)
		return
	}
	rs.lh.send(answer)
}

// write logs the record as staging or, without in-flight writes, as committed.
func (rs *records) write(r *record, m *commit.Message, writes inFlight) {
	r.tx, r.writers, r.inFlight, r.heard = m.Tx, slices.Clone(m.Shards), slices.Clone(writes), rs.env.Now()
	rs.lh.clock.update(r.tx.CommitTS)
	if t := rs.lh.ctl.txns[r.tx.ID]; t != nil {
		t.branch.Retain()
	}
	if writes == nil {
		rs.commit(r)
		return
	}
	var data []byte
	for _, w := range writes {
		data = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(data, uint32(w.shard)), uint32(w.seq))
	}
	r.status = staging
	rs.lh.record = commit.Record{Effect: commit.Keep, Tx: r.tx, Shards: r.writers, Data: data}
	rs.env.Append(&rs.lh.record)
}

// commit makes the commit explicit. The same log entry resolves the intents at this shard.
func (rs *records) commit(r *record) {
	r.status = committing
	rs.lh.record = commit.Record{Effect: commit.Commit, Tx: r.tx, Shards: r.writers}
	rs.env.Append(&rs.lh.record)
}

func (rs *records) onLogged(logged *commit.Record) {
	r := rs.byTxn[logged.Tx.ID]
	answer := commit.Message{Kind: endTxnReply, To: commit.Client, Tx: logged.Tx}
	switch {
	case logged.Effect == commit.Commit:
		r.status, answer.Outcome = committed, txnproto.Committed
		rs.closeQueue(r)
		if r.asked {
			rs.lh.send(answer)
		}
		rs.contactWriters(r)
		if t := rs.lh.ctl.txns[r.tx.ID]; t != nil {
			rs.lh.release(t, &answer)
		}
		rs.forgetIfResolved(r)
	case r != nil && r.status == staging:
		r.status, r.asked = staged, false
		rs.lh.send(answer)
	}
}

// recover starts status recovery: the transaction has committed if all its in-flight writes are there.
func (rs *records) recover(r *record) {
	recoveries.Add(rs.env.Stats(), 1)
	r.status = recovering
	rs.contactWriters(r)
}

func (rs *records) onIntentStatus(r *record, m *commit.Message) {
	if m.Reason != txnproto.NoReason {
		rs.abort(r, m.Reason)
		return
	}
	if r.inFlight = slices.DeleteFunc(r.inFlight, func(w write) bool { return w.shard == m.From }); len(r.inFlight) == 0 {
		rs.commit(r)
	}
}

// contactWriters sends the queries of a recovery or the resolutions of a commit, until they are answered.
func (rs *records) contactWriters(r *record) {
	if r.status == recovering {
		for _, w := range r.inFlight {
			rs.lh.send(commit.Message{Kind: queryIntent, To: w.shard, Tx: r.tx, Payload: w.seq})
		}
	} else if r.status == committed {
		for _, s := range r.writers {
			rs.lh.send(commit.Message{Kind: resolveIntents, To: s, Tx: r.tx, Outcome: txnproto.Committed})
		}
	}
	if rs.env.MayFail() && !r.retrying {
		r.retrying = true
		rs.env.After(rs.env.Timeout(), uint64(r.tx.ID)<<timerBits|recordTimer)
	}
}

func (rs *records) repeat(id txnproto.TxnID) {
	if r := rs.byTxn[id]; r != nil {
		r.retrying = false
		rs.contactWriters(r)
	}
}

func (rs *records) forgetIfResolved(r *record) {
	if len(r.writers) == 0 {
		delete(rs.byTxn, r.tx.ID)
		rs.env.Forget(r.tx.ID)
	}
}

// onBranchEnded removes a pending record with its branch.
func (rs *records) onBranchEnded(id txnproto.TxnID) {
	if r := rs.byTxn[id]; r != nil && r.status == pending {
		delete(rs.byTxn, id)
		rs.closeQueue(r)
	}
}

// abort needs no log write. A pending record is lost with its leaseholder, and a staging record is
// aborted only for a missing write, which a later recovery would miss too.
func (rs *records) abort(r *record, reason txnproto.AbortReason) {
	delete(rs.byTxn, r.tx.ID)
	rs.supersede(r.tx.Client, r.tx.ID+1)
	if r.status != pending {
		rs.env.Forget(r.tx.ID)
	}
	rs.closeQueue(r)
	shards := append(r.writers, rs.env.Shard())
	for _, p := range r.queue.pushers {
		shards = append(shards, p.from)
	}
	slices.Sort(shards)
	for _, s := range slices.Compact(shards) {
		rs.lh.send(commit.Message{Kind: resolveIntents, To: s, Tx: r.tx, Outcome: txnproto.Aborted, Reason: reason})
	}
}
