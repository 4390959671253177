package shard

import (
	"encoding/binary"
	"errors"
	"slices"

	"interleave/experiments/realcluster/transport"
	"interleave/nodes/storage"
	"interleave/nodes/storage/codec"
	"interleave/txnproto"
)

// State is the replicated state machine of a shard: its committed rows, and the writes that are in doubt.
type State struct {
	store   *storage.Store
	staged  map[txnproto.TxnID]*Entry
	applied uint64
}

var errTruncated = errors.New("a log entry or a snapshot is truncated")

// NewState returns a shard's initial state.
func NewState(id txnproto.ShardID, db *transport.Database) *State {
	return &State{store: storage.NewStore(id, db.Placement, db.Workload, db.Protocol.Versioning), staged: map[txnproto.TxnID]*Entry{}}
}

// Apply applies a committed log entry, and returns it.
func (s *State) Apply(data []byte) (*Entry, error) {
	r := &codec.Reader{Rest: data}
	e := readEntry(r)
	if r.Bad {
		return nil, errTruncated
	}
	switch e.Kind {
	case stageEntry:
		s.staged[e.Txn] = e
	case commitEntry:
		s.install(e.puts, e.Version)
	case finishEntry:
		s.finish(e)
	}
	for _, txn := range e.forget {
		delete(s.staged, txn)
	}
	s.store.Collect(e.Watermark)
	s.applied++
	return e, nil
}

// finish installs and returns the staged writes of a finishEntry. A leader calls it before the entry is in the log. When
// the entry is applied, there or on top of the leader's snapshot, nothing is staged any more.
func (s *State) finish(e *Entry) []txnproto.Put {
	staged := s.staged[e.Txn]
	if staged == nil {
		return nil
	}
	delete(s.staged, e.Txn)
	s.install(staged.puts, e.Version)
	return staged.puts
}

// install commits writes, and sets their versions.
func (s *State) install(puts []txnproto.Put, version txnproto.Version) {
	for i := range puts {
		if storage.Versioning(s.store) == txnproto.VersionByExposure {
			version = puts[i].Version
		}
		puts[i].Version = s.store.Install(&puts[i], version)
	}
}

// Applied returns the number of entries that the state reflects.
func (s *State) Applied() uint64 { return s.applied }

// Written returns the newest version of every row that has been written or deleted, in no particular order.
func (s *State) Written() []txnproto.Row { return slices.Collect(storage.Written(s.store)) }

// Snapshot encodes the state.
func (s *State) Snapshot() []byte {
	rows := storage.Codec{Store: s.store}
	b := rows.AppendOld(rows.AppendRows(binary.LittleEndian.AppendUint64(nil, s.applied)))
	for _, e := range s.staged { // order: Restore puts them into a map again
		b = e.appendTo(b)
	}
	return b
}

// Restore replaces the state with a snapshot.
func (s *State) Restore(snapshot []byte) error {
	r := &codec.Reader{Rest: snapshot}
	*s = State{store: storage.Empty(s.store), staged: map[txnproto.TxnID]*Entry{}, applied: r.U64()}
	rows := storage.Codec{Store: s.store}
	rows.ReadRows(r)
	rows.ReadOld(r)
	for len(r.Rest) > 0 && !r.Bad {
		e := readEntry(r)
		s.staged[e.Txn] = e
	}
	if r.Bad {
		return errTruncated
	}
	return nil
}
