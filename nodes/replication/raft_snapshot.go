package replication

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

// snapshotStore keeps a replica's newest snapshot. A snapshot counts as durable as soon as it is
// complete. The replica's own are assumed to be written in the background, at no cost to the log
// disk; a leader's has been written before the library receives it (raft_catchup.go).
type snapshotStore struct {
	mu      sync.Mutex
	meta    raft.SnapshotMeta
	state   []byte
	source  fsmSnapshot // if set, state and meta.Size have not been loaded from it yet
	exists  bool
	unsaved bool // newer than what the data file holds
	payload int  // modelled size minus len(state): row values count but are not stored, and notes are stored but do not count
}

var _ raft.SnapshotStore = (*snapshotStore)(nil)

// load encodes the snapshot if that has been deferred. REQUIRES: s.mu is held.
func (s *snapshotStore) load() {
	if s.source != nil {
		s.state, s.source = s.source(), nil
		s.meta.Size = int64(len(s.state))
	}
}

// Create implements raft.SnapshotStore.
func (s *snapshotStore) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration,
	cIndex uint64, _ raft.Transport,
) (raft.SnapshotSink, error) {
	if v != raft.SnapshotVersionMax {
		return nil, fmt.Errorf("nodes: snapshot of version %d, want %d", v, raft.SnapshotVersionMax)
	}
	return &snapshotSink{store: s, meta: raft.SnapshotMeta{
		Version: v, ID: fmt.Sprintf("%d-%d", term, index), Index: index, Term: term,
		Configuration: c, ConfigurationIndex: cIndex,
	}}, nil
}

// List implements raft.SnapshotStore.
func (s *snapshotStore) List() ([]*raft.SnapshotMeta, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.exists {
		return nil, nil
	}
	s.load()
	meta := s.meta
	return []*raft.SnapshotMeta{&meta}, nil
}

// Open implements raft.SnapshotStore.
func (s *snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.exists || s.meta.ID != id {
		return nil, nil, fmt.Errorf("nodes: no snapshot %s", id)
	}
	s.load()
	meta := s.meta
	return &meta, io.NopCloser(bytes.NewReader(s.state)), nil
}

func (s *snapshotStore) payloadBytes() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.payload
}

// last returns the last entry that the newest snapshot covers, or zero.
func (s *snapshotStore) last() logPosition {
	return logPosition{s.meta.Term, s.meta.Index}
}

// snapshotSink receives one snapshot.
type snapshotSink struct {
	store  *snapshotStore
	meta   raft.SnapshotMeta
	state  bytes.Buffer // a leader's snapshot, written by the library
	source fsmSnapshot  // or the replica's own
	closed bool
}

// Write implements io.Writer.
func (k *snapshotSink) Write(p []byte) (int, error) { return k.state.Write(p) }

// ID implements raft.SnapshotSink.
func (k *snapshotSink) ID() string { return k.meta.ID }

// Cancel implements raft.SnapshotSink.
func (k *snapshotSink) Cancel() error {
	k.closed = true
	return nil
}

// Close implements raft.SnapshotSink: the snapshot is complete.
func (k *snapshotSink) Close() error {
	if k.closed {
		return nil
	}
	k.closed = true
	k.meta.Size = int64(k.state.Len())
	s := k.store
	s.mu.Lock()
	defer s.mu.Unlock()
	s.meta, s.state, s.source, s.exists, s.unsaved = k.meta, k.state.Bytes(), k.source, true, true
	return nil
}

// encode returns the snapshot in the format of a data file: the length of the metadata,
// the metadata in JSON, and the state.
func (s *snapshotStore) encode() ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.load()
	meta, err := json.Marshal(s.meta)
	if err != nil {
		return nil, fmt.Errorf("snapshot %s: %w", s.meta.ID, err)
	}
	b := binary.LittleEndian.AppendUint32(nil, uint32(len(meta)))
	return append(append(b, meta...), s.state...), nil
}

// decode replaces s by an encoded snapshot; empty input means that there is none.
func (s *snapshotStore) decode(b []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.meta, s.state, s.source, s.exists, s.unsaved = raft.SnapshotMeta{}, nil, nil, false, false
	if len(b) == 0 {
		return nil
	}
	if len(b) < 4 || uint64(len(b)) < 4+uint64(binary.LittleEndian.Uint32(b)) {
		return fmt.Errorf("snapshot of %d bytes is truncated", len(b))
	}
	n := 4 + binary.LittleEndian.Uint32(b)
	if err := json.Unmarshal(b[4:n], &s.meta); err != nil {
		return fmt.Errorf("snapshot metadata: %w", err)
	}
	s.state, s.exists = b[n:], true
	return nil
}
