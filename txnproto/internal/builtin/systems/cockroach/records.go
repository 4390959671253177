package cockroach

import (
	"encoding/binary"
	"slices"

	"interleave/internal/kernel/event"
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

	writers  []txnproto.ShardID   // the other shards that have unresolved intents
	inFlight inFlight             // not yet proven
	reason   txnproto.AbortReason // for which it is being recovered
	asked    bool                 // the gateway waits for the record's log write, or for its recovery
	retrying bool                 // its timer runs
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

// hasEnded reports whether tx is known to have ended. REQUIRES: this leaseholder has had a request of its client.
func (rs *records) hasEnded(tx *txnproto.Info) bool { return tx.ID < rs.newest[tx.Client] }

// mayWait reports whether r's transaction can still wait for a lock. Buffered writes do so beside a
// staging record.
func (rs *records) mayWait(r *record) bool {
	return r != nil && (r.status == pending || rs.lh.buffered && r.status <= staged)
}

// open creates the record of tx, unless a push has already reported it as aborted.
func (rs *records) open(tx *txnproto.Info) bool {
	if rs.hasEnded(tx) {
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
		rs.recover(r, txnproto.NoReason)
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
		if !rs.awaitOutcome(r, m) {
			rs.onEndTxn(r, m)
		}
	case commitInBatch:
		if !rs.awaitOutcome(r, m) {
			rs.onCommitInBatch(r, m)
		}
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

// awaitOutcome reports whether the gateway's request m can no longer affect the outcome. That is then its
// answer, now or when it is known.
func (rs *records) awaitOutcome(r *record, m *commit.Message) bool {
	answer := m.Reply(endTxnReply)
	switch {
	case rs.env.Committed(&m.Tx):
		answer.Outcome = txnproto.Committed
	case r == nil:
		answer.Outcome, answer.Reason = txnproto.Aborted, txnproto.LeaderChange
		if b, reason := rs.env.Branch(&m.Tx); b == nil {
			answer.Reason = reason
		}
		if rs.lh.buffered { // m may have overtaken the batch that would create the record
			rs.supersede(m.Tx.Client, m.Tx.ID+1)
		}
	// Under buffered writes, an earlier leaseholder's recovery may have aborted for a write that was pushed,
	// although the gateway has proof of all.
	case r.status == committing, r.status == recovering && rs.lh.buffered:
		r.asked = true
		return true
	default:
		return false
	}
	rs.lh.send(answer)
	return true
}

// onCommitInBatch commits or stages a transaction whose writes at this shard have just been evaluated. If they
// were pushed, the gateway must first refresh its reads, if it has any.
func (rs *records) onCommitInBatch(r *record, m *commit.Message) {
	lh, t, h := rs.lh, rs.lh.ctl.txns[m.Tx.ID], m.Payload.(*header)
	if r.status != pending { // a duplicate
		return
	}
	ts := max(h.writeTS, t.writeTS, r.minTS)
	if ts > h.readTS && !h.noReads {
		if len(t.dirty) > 0 {
			pushedBatches.Add(rs.env.Stats(), 1)
		}
		lh.proposeBatch(t, false)
		answer := m.Reply(batchReply)
		answer.Payload = batchResult{ts: ts}
		lh.send(answer)
		return
	}
	var writes inFlight
	for _, s := range m.Shards {
		writes = append(writes, write{s, 1})
	}
	if writes != nil {
		lh.proposeBatch(t, true)
	}
	m.Tx.CommitTS, r.asked = ts, true
	rs.write(r, m, writes)
}

// onEndTxn rolls back, stages the record if there are in-flight writes, or commits it.
func (rs *records) onEndTxn(r *record, m *commit.Message) {
	answer := m.Reply(endTxnReply)
	writes, _ := m.Payload.(inFlight)
	switch {
	case r.status == staging && m.Outcome == txnproto.Committed && writes != nil:
		r.asked = true
		return
	case m.Outcome == txnproto.Aborted && r.status != pending && rs.lh.buffered: // all writes may have succeeded
		r.asked = true
		rs.recover(r, m.Reason)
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

// commit makes the commit explicit. The same log entry resolves the intents at this shard or, in a
// one-phase commit, has the writes themselves.
func (rs *records) commit(r *record) {
	r.status = committing
	rs.lh.record = commit.Record{Effect: commit.Commit, Tx: r.tx, Shards: r.writers}
	if t := rs.lh.ctl.txns[r.tx.ID]; rs.lh.buffered && t != nil && len(t.dirty) > 0 {
		onePhaseCommits.Add(rs.env.Stats(), 1)
		rs.lh.record.Puts = t.tx.Puts
	}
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
		if r.status, r.asked = staged, false; rs.lh.buffered {
			answer.Kind, answer.Payload = batchReply, batchResult{ts: r.tx.CommitTS, staged: true}
		}
		rs.lh.send(answer)
	}
}

// recover starts status recovery: the transaction has committed if all its in-flight writes are there, and
// none is above its record. Otherwise it aborts, with the reason if there is one.
func (rs *records) recover(r *record, reason txnproto.AbortReason) {
	recoveries.Add(rs.env.Stats(), 1)
	r.status, r.reason = recovering, reason
	rs.contactWriters(r)
}

func (rs *records) onIntentStatus(r *record, m *commit.Message) {
	if m.Reason != txnproto.NoReason {
		if rs.abort(r, m.Reason); r.asked {
			rs.lh.send(commit.Message{Kind: endTxnReply, To: commit.Client, Tx: r.tx, Outcome: txnproto.Aborted, Reason: m.Reason})
		}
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
			rs.lh.send(commit.Message{Kind: queryIntent, To: w.shard, Tx: r.tx, Reason: r.reason, Payload: w.seq})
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

// onBranchEnded removes a pending record with its branch, and a staging record whose gateway has aborted
// because a write was pushed.
func (rs *records) onBranchEnded(id txnproto.TxnID) {
	if r := rs.byTxn[id]; rs.mayWait(r) {
		rs.remove(r)
	}
}

func (rs *records) remove(r *record) {
	delete(rs.byTxn, r.tx.ID)
	if r.status != pending {
		rs.env.Forget(r.tx.ID)
	}
	rs.closeQueue(r)
}

// abort needs no log write. A pending record is lost with its leaseholder, and a staging record is
// aborted only for a missing or pushed write, at which a later recovery would fail too.
func (rs *records) abort(r *record, reason txnproto.AbortReason) {
	rs.remove(r)
	rs.supersede(r.tx.Client, r.tx.ID+1)
	shards := append(r.writers, rs.env.Shard())
	for _, p := range r.queue.pushers {
		shards = append(shards, p.from)
	}
	slices.Sort(shards)
	for _, s := range slices.Compact(shards) {
		rs.lh.send(commit.Message{Kind: resolveIntents, To: s, Tx: r.tx, Outcome: txnproto.Aborted, Reason: reason})
	}
}
