package shardlog

import (
	"encoding/binary"
	"slices"

	"interleave/internal/base/freelist"
	"interleave/nodes/storage/codec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// journal is the replicated state of a commit.Executor. The Data of an EntryBatch or an EntryRan is
// a commit.Note. Neither it nor the journal counts towards a modelled size.
type journal struct {
	batches, writes noteQueue
	written         []txnproto.TxnID // by client: the newest attempt with an EntryRan
}

// noteHead is the size of a note's Place and Floor.
const noteHead = 16

// SetNote makes n the content of an EntryBatch or an EntryRan.
func SetNote(e *Entry, n commit.Note) {
	le := binary.LittleEndian
	e.Data = append(le.AppendUint64(le.AppendUint64(e.Data[:0], uint64(n.Place)), uint64(n.Floor)), n.Data...)
}

func decodeNote(b []byte) commit.Note {
	le := binary.LittleEndian
	return commit.Note{Place: txnproto.Place(le.Uint64(b)), Floor: txnproto.Place(le.Uint64(b[8:])), Data: b[noteHead:]}
}

func (k EntryKind) hasNote() bool { return k == EntryBatch || k == EntryRan }

// NoteBytes returns by how much an encoded entry is longer than its Size says, because of a note.
func NoteBytes(encoded []byte) int {
	if kind := encoded[0]; kind&dataBit == 0 || !EntryKind(kind&^(versionedBit|dataBit)).hasNote() {
		return 0
	}
	return 4 + int(binary.LittleEndian.Uint32(encoded[entryHead:]))
}

// apply keeps e's note, if it has one. REQUIRES: e has Data.
func (j *journal) apply(e *Entry) {
	switch e.Kind {
	case EntryBatch:
		j.batches.push(e.Data)
	case EntryRan:
		j.writes.push(e.Data)
		written := freelist.At(&j.written, int(e.Client))
		*written = max(*written, e.Txn) // shards do not follow a client's order
	default:
	}
}

// noteQueue holds encoded notes in log order, each preceded by its length.
type noteQueue struct {
	buf  []byte
	head int
}

// push appends a note, and drops the oldest ones as long as they are below its floor.
func (q *noteQueue) push(note []byte) {
	le, floor := binary.LittleEndian, decodeNote(note).Floor
	for q.head < len(q.buf) && txnproto.Place(le.Uint64(q.buf[q.head+4:])) < floor {
		q.head += 4 + int(le.Uint32(q.buf[q.head:]))
	}
	if q.head > len(q.buf)/2 {
		q.buf, q.head = append(q.buf[:0], q.buf[q.head:]...), 0
	}
	q.buf = append(le.AppendUint32(q.buf, uint32(len(note))), note...)
}

// notes returns the notes, and whether they are well formed. They are valid until the next push.
func (q *noteQueue) notes() (notes []commit.Note, ok bool) {
	for r := (codec.Reader{Rest: q.buf[q.head:]}); len(r.Rest) > 0; {
		n := uint64(r.U32())
		if r.Bad || n < noteHead || n > uint64(len(r.Rest)) {
			return nil, false
		}
		notes = append(notes, decodeNote(r.Take(int(n))))
	}
	return notes, true
}

// appendTo appends the journal's section of a snapshot, which is empty if the journal is.
func (j *journal) appendTo(b []byte) []byte {
	if j.size() == 0 {
		return b
	}
	le := binary.LittleEndian
	for _, q := range [...]*noteQueue{&j.batches, &j.writes} {
		b = append(le.AppendUint64(b, uint64(len(q.buf)-q.head)), q.buf[q.head:]...)
	}
	b = le.AppendUint64(b, uint64(len(j.written)))
	for _, txn := range j.written {
		b = le.AppendUint64(b, uint64(txn))
	}
	return b
}

// size is the length of that section.
func (j *journal) size() int {
	if n := len(j.batches.buf) - j.batches.head + len(j.writes.buf) - j.writes.head; n > 0 {
		return n + 8*(3+len(j.written))
	}
	return 0
}

func (j *journal) read(r *codec.Reader) {
	for _, q := range [...]*noteQueue{&j.batches, &j.writes} {
		n := r.U64()
		if r.Bad = r.Bad || n > uint64(len(r.Rest)); r.Bad {
			return
		}
		q.buf = slices.Clone(r.Take(int(n)))
		_, ok := q.notes()
		r.Bad = !ok
	}
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		j.written = append(j.written, txnproto.TxnID(r.U64()))
	}
}

// Notes implements commit.Journal. They are valid until the next entry is applied.
func (m *Machine) Notes() (batches, writes []commit.Note) {
	batches, _ = m.journal.batches.notes()
	writes, _ = m.journal.writes.notes()
	for _, a := range m.RanAhead() {
		if len(a.Note()) > 0 {
			writes = append(writes, decodeNote(a.Note()))
		}
	}
	return batches, writes
}

// HasWritten implements commit.Journal.
func (m *Machine) HasWritten(tx *txnproto.Info) bool {
	written := m.journal.written
	return int(tx.Client) < len(written) && written[tx.Client] >= tx.ID || m.Applying(tx.ID)
}

// Applying implements commit.Journal.
func (m *Machine) Applying(txn txnproto.TxnID) bool { return m.Ahead.Get(txn) != nil }

// NoteBytes returns how much of a snapshot is not part of its modelled size.
func (m *Machine) NoteBytes() int {
	n := m.journal.size()
	for _, a := range m.RanAhead() {
		if len(a.Note()) > 0 {
			n += 4 + len(a.Note())
		}
	}
	return n
}
