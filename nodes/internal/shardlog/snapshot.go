package shardlog

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"interleave/nodes/storage"
	"interleave/nodes/storage/codec"
	"interleave/txnproto"
)

// The first byte of a snapshot says which optional sections it has.
const (
	hasClosed  = 1 << iota // Machine.closed is not 0
	hasJournal             // Machine.journal is not empty
)

func (m *Machine) rows() storage.Codec { return storage.Codec{Store: m.Store} }

// snapshotHead returns the start of a snapshot. The rows follow it.
func (m *Machine) snapshotHead() []byte {
	var sections byte
	if m.closed != 0 {
		sections |= hasClosed
	}
	if m.journal.size() > 0 {
		sections |= hasJournal
	}
	return binary.LittleEndian.AppendUint64([]byte{sections}, m.index)
}

// appendProtocolState appends the end of a snapshot: the state of atomic commit.
func (m *Machine) appendProtocolState(b []byte) []byte {
	le := binary.LittleEndian
	b = le.AppendUint64(b, uint64(m.Prepared.Len()))
	for _, p := range m.InDoubt() {
		b = le.AppendUint64(m.appendRecord(b, p), p.order)
	}
	b = le.AppendUint64(b, uint64(m.Decided.Len()+m.Kept.Len()))
	for _, r := range slices.Concat(ByTxn(&m.Decided), ByTxn(&m.Kept)) {
		b = m.appendRecord(b, r)
	}
	b = le.AppendUint64(b, uint64(len(m.last)))
	for _, l := range m.last {
		b = le.AppendUint64(b, uint64(l.request))
		b = le.AppendUint64(b, uint64(l.txn))
	}
	b = le.AppendUint64(b, uint64(len(m.carried)))
	for _, t := range m.carried {
		b = le.AppendUint64(b, uint64(t))
	}
	b = le.AppendUint64(b, uint64(m.Ahead.Len()))
	for _, a := range m.RanAhead() {
		e := Entry{Kind: a.Kind, Outcome: txnproto.Committed, Coordinator: a.Coordinator, Puts: a.Puts, Versioned: true, Data: a.Note()}
		SetInfo(&e, &a.Info)
		b = AppendSized(b, &e)
	}
	if m.closed != 0 {
		b = le.AppendUint64(b, uint64(m.closed))
	}
	return m.journal.appendTo(b)
}

func (m *Machine) appendRecord(b []byte, r *Record) []byte {
	e := r.entry()
	e.Versioned = len(e.Puts) > 0 && storage.Versioning(m.Store) == txnproto.VersionByExposure
	return AppendSized(b, &e)
}

// AppendSized appends the length of the encoded entry, in four bytes, and then the entry.
func AppendSized(b []byte, e *Entry) []byte {
	at := len(b)
	b = append(b, 0, 0, 0, 0)
	b = e.AppendTo(b)
	binary.LittleEndian.PutUint32(b[at:], uint32(len(b)-at-4))
	return b
}

// Values returns how many row values a snapshot holds: those of written rows, old versions and
// unfinished commits. Rows that were never written are not part of a snapshot.
func (m *Machine) Values() int {
	n := m.rows().Values()
	for _, r := range slices.Concat(ByTxn(&m.Prepared), ByTxn(&m.Decided), ByTxn(&m.Kept)) {
		e := r.entry()
		n += len(e.Puts) + len(e.Remote)
	}
	for _, a := range m.RanAhead() {
		n += len(a.Puts)
	}
	return n
}

// Snapshot writes the whole state.
func (m *Machine) Snapshot(w io.Writer) error {
	b := m.rows().AppendRows(m.snapshotHead())
	_, err := w.Write(m.appendProtocolState(m.rows().AppendOld(b)))
	return err
}

// Restore replaces the state by one that Snapshot wrote. After an error, the state is unchanged.
func (m *Machine) Restore(rd io.Reader) error {
	b, err := io.ReadAll(rd)
	if err != nil {
		return fmt.Errorf("nodes: reading a snapshot: %w", err)
	}
	r := codec.Reader{Rest: b}
	sections := r.U8()
	if sections > hasClosed|hasJournal {
		return fmt.Errorf("nodes: snapshot begins with the byte %d, want 0 to %d", sections, hasClosed|hasJournal)
	}
	n := NewMachine(storage.Empty(m.Store))
	n.index = r.U64()
	n.rows().ReadRows(&r)
	n.rows().ReadOld(&r)
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		e := readEntry(&r)
		n.keep(&n.Prepared, &e, e.Puts).order = r.U64()
	}
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		if e := readEntry(&r); e.Kind == EntryKeep {
			n.keep(&n.Kept, &e, e.Puts)
		} else {
			n.keep(&n.Decided, &e, nil)
		}
	}
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		n.last = append(n.last, lastCommit{txnproto.RequestID(r.U64()), txnproto.TxnID(r.U64())})
	}
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		n.carried = append(n.carried, txnproto.TxnID(r.U64()))
	}
	for i := r.U64(); i > 0 && !r.Bad; i-- {
		e := readEntry(&r)
		n.ran++
		n.keep(&n.Ahead, &e, e.Puts).order = n.ran
	}
	if sections&hasClosed != 0 {
		n.closed = txnproto.Timestamp(r.U64())
	}
	if sections&hasJournal != 0 {
		n.journal.read(&r)
	}
	if r.Bad || len(r.Rest) != 0 {
		return errors.New("nodes: snapshot is truncated or has trailing data")
	}
	*m = *n
	return nil
}

func readEntry(r *codec.Reader) Entry {
	var e Entry
	n := r.U32()
	if uint64(n) > uint64(len(r.Rest)) {
		r.Bad = true
		return e
	}
	if err := e.Decode(r.Take(int(n))); err != nil {
		r.Bad = true
	}
	return e
}
