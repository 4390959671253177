package nodes

import (
	"encoding/binary"
	"fmt"

	"interleave/txnproto"
)

// EntryKind is what a log entry does to a shard's replicated state.
type EntryKind uint8

// The kinds.
const (
	EntryNoop      EntryKind = iota // nothing; carries a leader's term or the commit index
	EntryCommit                     // the decision to commit, with this shard's own writes
	EntryPrepare                    // a participant is ready: its writes, not yet visible
	EntryFinish                     // a participant's prepared branch ends as Outcome says
	EntryBatch                      // a sequencer's batch; the rows know nothing of it
	EntryCommitAll                  // an EntryCommit with the participants' writes too
	EntryInstall                    // a participant's writes of an EntryCommitAll
	EntryRan                        // what a transaction has written that ran here; see inorder.go
)

// Entry is one entry of a shard's log.
type Entry struct {
	Kind    EntryKind
	Outcome txnproto.Outcome // EntryFinish
	Attempt int32
	Client  txnproto.ClientID
	Request txnproto.RequestID
	Txn     txnproto.TxnID
	TS      txnproto.Timestamp
	FirstTS txnproto.Timestamp
	// CommitTS is drawn at the decision, under protocols that number versions by
	// it (EntryCommit, and EntryFinish that commits).
	CommitTS txnproto.Timestamp
	// Watermark is the oldest timestamp that a snapshot may still read at: older
	// versions may go. 0: none may.
	Watermark txnproto.Timestamp
	// Coordinator is the shard that decides (EntryPrepare).
	Coordinator txnproto.ShardID
	// Participants are the other shards that wait for the decision (EntryCommit).
	Participants []txnproto.ShardID
	// Puts are the shard's writes. Apply sets their versions, but for those of an entry
	// that is Versioned: they have theirs from when they were exposed.
	Puts      []txnproto.Put
	Versioned bool
	// Forget are decisions that every participant has carried out.
	Forget []txnproto.TxnID
	// Batch is what an EntryBatch records: transactions, the locks they will want, and
	// their places.
	Batch txnproto.Batch
	// Remote are the participants' writes (EntryCommitAll), those of the first first, and
	// Remotes how many each has. Their versions are their places: see coordinatorLog.
	Remote  []txnproto.Put
	Remotes []int32

	// Tag is the proposer's own mark, meaningful at the node and term that proposed it.
	Tag uint64
}

// reset empties e, whose slices keep their memory.
func (e *Entry) reset() {
	participants, puts, forget, batch := e.Participants[:0], e.Puts[:0], e.Forget[:0], e.Batch
	remote, remotes := e.Remote[:0], e.Remotes[:0]
	*e = Entry{} // in place: a literal with these fields would be built elsewhere and copied
	e.Participants, e.Puts, e.Forget, e.Batch, e.Remote, e.Remotes = participants, puts, forget, batch, remote, remotes
	e.Batch.Reset()
}

const (
	entryHead    = 82 // the fixed fields and the lengths of the lists
	putBytes     = 17
	versionBytes = 8 // more, in an entry that is Versioned

	versionedBit = 0x80 // of the encoded kind
)

// perPut is what each write takes, encoded.
func (e *Entry) perPut() int {
	if e.Versioned {
		return putBytes + versionBytes
	}
	return putBytes
}

// Size is the entry's encoded size plus the rows' payload, in bytes.
func (e *Entry) Size(valueBytes int) int {
	n := entryHead + 4*len(e.Participants) + 8*len(e.Forget) + len(e.Puts)*(e.perPut()+valueBytes)
	if e.Kind == EntryBatch {
		n += batchHead + e.Batch.Bytes()
	}
	if e.Kind == EntryCommitAll {
		n += 4*len(e.Remotes) + len(e.Remote)*(putBytes+versionBytes+valueBytes)
	}
	return n
}

// AppendTo appends the encoded entry to b. Versions are encoded only where the entry is
// Versioned: applying gives the others.
func (e *Entry) AppendTo(b []byte) []byte {
	le := binary.LittleEndian
	kind := byte(e.Kind)
	if e.Versioned {
		kind |= versionedBit
	}
	b = append(b, kind, byte(e.Outcome))
	b = le.AppendUint32(b, uint32(e.Attempt))
	b = le.AppendUint32(b, uint32(e.Client))
	b = le.AppendUint64(b, uint64(e.Request))
	b = le.AppendUint64(b, uint64(e.Txn))
	b = le.AppendUint64(b, uint64(e.TS))
	b = le.AppendUint64(b, uint64(e.FirstTS))
	b = le.AppendUint64(b, uint64(e.CommitTS))
	b = le.AppendUint64(b, uint64(e.Watermark))
	b = le.AppendUint32(b, uint32(e.Coordinator))
	b = le.AppendUint64(b, e.Tag)
	b = le.AppendUint32(b, uint32(len(e.Participants)))
	b = le.AppendUint32(b, uint32(len(e.Puts)))
	b = le.AppendUint32(b, uint32(len(e.Forget)))
	for _, s := range e.Participants {
		b = le.AppendUint32(b, uint32(s))
	}
	for i := range e.Puts {
		b = appendPut(b, &e.Puts[i])
		if e.Versioned {
			b = le.AppendUint64(b, uint64(e.Puts[i].Version))
		}
	}
	for _, t := range e.Forget {
		b = le.AppendUint64(b, uint64(t))
	}
	if e.Kind == EntryBatch {
		b = appendBatch(b, &e.Batch)
	}
	if e.Kind == EntryCommitAll {
		b = appendRemote(b, e)
	}
	return b
}

func appendPut(b []byte, p *txnproto.Put) []byte {
	le := binary.LittleEndian
	b = le.AppendUint64(b, uint64(p.Key))
	b = le.AppendUint64(b, uint64(p.Value))
	if p.Deleted {
		return append(b, 1)
	}
	return append(b, 0)
}

// Decode reads an encoded entry into e.
func (e *Entry) Decode(b []byte) error {
	*e = Entry{}
	return e.DecodeInPlace(b)
}

// DecodeInPlace is like Decode, but reuses the memory of e's slices.
func (e *Entry) DecodeInPlace(b []byte) error {
	if len(b) < entryHead {
		return fmt.Errorf("nodes: log entry of %d bytes is malformed", len(b))
	}
	le := binary.LittleEndian
	e.Kind, e.Versioned = EntryKind(b[0]&^versionedBit), b[0]&versionedBit != 0
	e.Outcome = txnproto.Outcome(b[1])
	e.Attempt = int32(le.Uint32(b[2:]))
	e.Client = txnproto.ClientID(le.Uint32(b[6:]))
	e.Request = txnproto.RequestID(le.Uint64(b[10:]))
	e.Txn = txnproto.TxnID(le.Uint64(b[18:]))
	e.TS = txnproto.Timestamp(le.Uint64(b[26:]))
	e.FirstTS = txnproto.Timestamp(le.Uint64(b[34:]))
	e.CommitTS = txnproto.Timestamp(le.Uint64(b[42:]))
	e.Watermark = txnproto.Timestamp(le.Uint64(b[50:]))
	e.Coordinator = txnproto.ShardID(le.Uint32(b[58:]))
	e.Tag = le.Uint64(b[62:])
	np, nw, nf := le.Uint32(b[70:]), le.Uint32(b[74:]), le.Uint32(b[78:])
	r := reader{b: b[entryHead:]}
	last := e.Kind == EntryBatch || e.Kind == EntryCommitAll // more follows the lists
	if lists := uint64(np)*4 + uint64(nw)*uint64(e.perPut()) + uint64(nf)*8; lists > uint64(len(r.b)) || !last && lists < uint64(len(r.b)) {
		r.bad = true
	}
	if r.bad || e.Kind > EntryRan || e.Outcome > txnproto.Aborted {
		return fmt.Errorf("nodes: log entry of %d bytes is malformed", len(b))
	}
	e.Participants, e.Puts, e.Forget = e.Participants[:0], e.Puts[:0], e.Forget[:0]
	e.Remote, e.Remotes = e.Remote[:0], e.Remotes[:0]
	e.Batch.Reset()
	for range np {
		e.Participants = append(e.Participants, txnproto.ShardID(r.u32()))
	}
	for i := range nw {
		e.Puts = append(e.Puts, r.put())
		if e.Versioned {
			e.Puts[i].Version = txnproto.Version(r.u64())
		}
	}
	for range nf {
		e.Forget = append(e.Forget, txnproto.TxnID(r.u64()))
	}
	if e.Kind == EntryCommitAll && !r.remote(e) {
		return fmt.Errorf("nodes: log entry of %d bytes has malformed writes of participants", len(b))
	}
	if e.Kind == EntryBatch && !r.batch(&e.Batch) {
		return fmt.Errorf("nodes: log entry of %d bytes has a malformed batch", len(b))
	}
	return nil
}

// reader takes little-endian fields off a buffer and remembers running short.
type reader struct {
	b   []byte
	bad bool
}

func (r *reader) take(n int) []byte {
	if len(r.b) < n {
		r.bad = true
		return make([]byte, n)
	}
	v := r.b[:n]
	r.b = r.b[n:]
	return v
}

func (r *reader) u8() uint8   { return r.take(1)[0] }
func (r *reader) u32() uint32 { return binary.LittleEndian.Uint32(r.take(4)) }
func (r *reader) u64() uint64 { return binary.LittleEndian.Uint64(r.take(8)) }

func (r *reader) put() txnproto.Put {
	le, b := binary.LittleEndian, r.take(putBytes)
	return txnproto.Put{Key: txnproto.Key(le.Uint64(b)), Value: txnproto.Value(le.Uint64(b[8:])), Deleted: b[16] != 0}
}
