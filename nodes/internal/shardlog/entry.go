package shardlog

import (
	"encoding/binary"
	"fmt"

	"interleave/internal/base/freelist"
	"interleave/nodes/storage/codec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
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
	EntryRan                        // what a transaction has written that ran here; see commit.Execution
	EntryKeep                       // a commit protocol's record that changes no row
	EntryClose                      // no later entry installs a version at or below CommitTS
)

// Entry is one entry of a shard's log. The fields that only one kind uses come last, so that most
// entries occupy three cache lines. Its methods are public API, as those of nodes.Entry.
type Entry struct {
	Kind    EntryKind
	Outcome txnproto.Outcome // EntryFinish
	// Versioned says that Puts have had their versions since they were exposed.
	Versioned bool
	// Extends makes an EntryPrepare keep the other writes of the one that it replaces.
	Extends bool
	// More tells the replication that another entry follows at once, so that one log write can take
	// both. It is not encoded.
	More bool
	// Coordinator is the shard that decides (EntryPrepare).
	Coordinator txnproto.ShardID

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
	// Tag is the proposer's own mark, meaningful at the node and term that proposed it.
	Tag uint64

	// Participants are the other shards that wait for the decision (EntryCommit).
	Participants []txnproto.ShardID
	// Puts are the shard's writes. Apply sets their versions, unless the entry is Versioned.
	Puts []txnproto.Put
	// Forget are decisions that every participant has carried out.
	Forget []txnproto.TxnID
	// Data is the commit protocol's own content, or a note; see journal.
	Data []byte
	// Guards are the conditions of an EntryCommit. If one fails, Apply sets Outcome to Aborted and
	// empties Puts.
	Guards []commit.Guard

	// Batch is what an EntryBatch records: transactions, the locks they will want, and
	// their places.
	Batch txnproto.Batch
	// Remote are the participants' writes (EntryCommitAll), those of the first first, and
	// Remotes how many each has. Their versions are their places: see package coordinatorlog.
	Remote  []txnproto.Put
	Remotes []int32
}

// ResetEntry makes e an empty entry of kind k. Its slices keep their memory.
func ResetEntry(e *Entry, k EntryKind) {
	if e.Kind == EntryBatch || e.Kind == EntryCommitAll {
		e.Batch.Reset()
		e.Remote, e.Remotes = e.Remote[:0], e.Remotes[:0]
	}
	e.Kind, e.Outcome, e.Versioned, e.Extends, e.More, e.Coordinator = k, 0, false, false, false, 0
	e.Attempt, e.Client, e.Request, e.Txn, e.TS, e.FirstTS, e.CommitTS, e.Watermark, e.Tag = 0, 0, 0, 0, 0, 0, 0, 0, 0
	e.Participants = e.Participants[:0] // one by one: only then is just the length stored
	e.Puts = e.Puts[:0]
	e.Forget = e.Forget[:0]
	e.Data = e.Data[:0]
	e.Guards = e.Guards[:0]
}

const (
	entryHead = 82 // the fixed fields and the lengths of the lists

	// Flags in the encoded kind.
	versionedBit = 0x80
	dataBit      = 0x40 // Data follows the head, with its length
	guardsBit    = 0x20 // Guards follow Data, with their number
	extendsBit   = 0x10
)

// perPut is what each write takes, encoded.
func (e *Entry) perPut() int {
	if e.Versioned {
		return codec.PutBytes + codec.VersionBytes
	}
	return codec.PutBytes
}

// Size is the entry's encoded size plus the rows' payload, in bytes.
func (e *Entry) Size(valueBytes int) int {
	n := entryHead + 4*len(e.Participants) + 8*len(e.Forget) + len(e.Puts)*(e.perPut()+valueBytes)
	if len(e.Data) > 0 && !e.Kind.hasNote() {
		n += 4 + len(e.Data)
	}
	if len(e.Guards) > 0 {
		n += 4 + len(e.Guards)*commit.GuardBytes
	}
	if e.Kind == EntryBatch {
		n += batchHead + e.Batch.Bytes()
	}
	if e.Kind == EntryCommitAll {
		n += 4*len(e.Remotes) + len(e.Remote)*(codec.PutBytes+codec.VersionBytes+valueBytes)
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
	if len(e.Data) > 0 {
		kind |= dataBit
	}
	if len(e.Guards) > 0 {
		kind |= guardsBit
	}
	if e.Extends {
		kind |= extendsBit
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
	if len(e.Data) > 0 {
		b = append(le.AppendUint32(b, uint32(len(e.Data))), e.Data...)
	}
	if len(e.Guards) > 0 {
		b = appendGuards(b, e.Guards)
	}
	for _, s := range e.Participants {
		b = le.AppendUint32(b, uint32(s))
	}
	for i := range e.Puts {
		b = codec.AppendPut(b, &e.Puts[i])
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
	e.Kind, e.Versioned = EntryKind(b[0]&^(versionedBit|dataBit|guardsBit|extendsBit)), b[0]&versionedBit != 0
	e.Extends = b[0]&extendsBit != 0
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
	r := codec.Reader{Rest: b[entryHead:]}
	if e.Data = e.Data[:0]; b[0]&dataBit != 0 {
		n := r.U32()
		if r.Bad = r.Bad || n == 0 || n < noteHead && e.Kind.hasNote() || uint64(n) > uint64(len(r.Rest)); !r.Bad {
			e.Data = append(e.Data, r.Take(int(n))...)
		}
	}
	if e.Guards = e.Guards[:0]; b[0]&guardsBit != 0 {
		e.Guards = readGuards(&r, e.Guards)
	}
	last := e.Kind == EntryBatch || e.Kind == EntryCommitAll // more follows the lists
	if lists := uint64(np)*4 + uint64(nw)*uint64(e.perPut()) + uint64(nf)*8; lists > uint64(len(r.Rest)) || !last && lists < uint64(len(r.Rest)) {
		r.Bad = true
	}
	if r.Bad || e.Kind > EntryClose || e.Outcome > txnproto.Aborted {
		return fmt.Errorf("nodes: log entry of %d bytes is malformed", len(b))
	}
	e.Participants, e.Puts, e.Forget = e.Participants[:0], e.Puts[:0], e.Forget[:0]
	e.Remote, e.Remotes = e.Remote[:0], e.Remotes[:0]
	e.Batch.Reset()
	for range np {
		e.Participants = append(e.Participants, txnproto.ShardID(r.U32()))
	}
	for i := range nw {
		e.Puts = append(e.Puts, r.Put())
		if e.Versioned {
			e.Puts[i].Version = txnproto.Version(r.U64())
		}
	}
	for range nf {
		e.Forget = append(e.Forget, txnproto.TxnID(r.U64()))
	}
	if e.Kind == EntryCommitAll && !readRemote(&r, e) {
		return fmt.Errorf("nodes: log entry of %d bytes has malformed writes of participants", len(b))
	}
	if e.Kind == EntryBatch && !readBatch(&r, &e.Batch) {
		return fmt.Errorf("nodes: log entry of %d bytes has a malformed batch", len(b))
	}
	return nil
}

func appendRemote(b []byte, e *Entry) []byte {
	le := binary.LittleEndian
	if len(e.Remotes) != len(e.Participants) {
		panic(fmt.Sprintf("nodes: %v commits at %d shards with the writes of %d", e.Txn, len(e.Participants), len(e.Remotes)))
	}
	for _, n := range e.Remotes {
		b = le.AppendUint32(b, uint32(n))
	}
	for i := range e.Remote {
		b = le.AppendUint64(codec.AppendPut(b, &e.Remote[i]), uint64(e.Remote[i].Version))
	}
	return b
}

// readRemote reads the participants' writes, which end the buffer, and reports whether
// they are well formed.
func readRemote(r *codec.Reader, e *Entry) bool {
	sum := uint64(0)
	for range e.Participants {
		n := r.U32()
		sum += uint64(n)
		e.Remotes = append(e.Remotes, int32(n))
	}
	if r.Bad || sum*(codec.PutBytes+codec.VersionBytes) != uint64(len(r.Rest)) {
		return false
	}
	for range sum {
		p := r.Put()
		p.Version = txnproto.Version(r.U64())
		e.Remote = append(e.Remote, p)
	}
	return true
}

// CopyInfo sets the fields of i that the log keeps. It leaves the others unchanged.
func CopyInfo(e *Entry, i *txnproto.Info) {
	i.ID, i.Request, i.Client, i.Attempt, i.TS, i.FirstTS, i.CommitTS = e.Txn, e.Request, e.Client, int(e.Attempt), e.TS, e.FirstTS, e.CommitTS
}

// SetInfo is the inverse of CopyInfo.
func SetInfo(e *Entry, i *txnproto.Info) {
	e.Txn, e.Request, e.Client, e.Attempt, e.TS, e.FirstTS, e.CommitTS = i.ID, i.Request, i.Client, int32(i.Attempt), i.TS, i.FirstTS, i.CommitTS
}

// carry installs a participant's writes of a commit, once.
func (m *Machine) carry(e *Entry) {
	if m.HasCarried(e.Client, e.Txn) {
		e.Puts = e.Puts[:0]
		return
	}
	*freelist.At(&m.carried, int(e.Client)) = e.Txn
	m.install(e.Puts, e)
}

// HasCarried reports whether the commit's writes here are installed.
func (m *Machine) HasCarried(c txnproto.ClientID, t txnproto.TxnID) bool {
	return int(c) < len(m.carried) && m.carried[c] >= t
}
