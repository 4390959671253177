//go:build !webcore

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

// snapshots keeps a replica's newest snapshot. A snapshot counts as durable as soon as it is
// complete. The replica's own are assumed to be written in the background, at no cost to the log
// disk; a leader's has been written before the library receives it (raft_catchup.go).
type snapshots struct {
	mu      sync.Mutex
	meta    raft.SnapshotMeta
	state   []byte
	source  fsmSnapshot // if set, state and meta.Size are still to be loaded from it
	has     bool
	unsaved bool // newer than what the data file holds
	payload int  // bytes of the rows' values, which are modelled and not in state, less the notes, which are the reverse
}

var _ raft.SnapshotStore = (*snapshots)(nil)

// load encodes the snapshot if that has been deferred. REQUIRES: s.mu is held.
func (s *snapshots) load() {
	if s.source != nil {
		s.state, s.source = s.source(), nil
		s.meta.Size = int64(len(s.state))
	}
}

// Create implements raft.SnapshotStore.
func (s *snapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration,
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
func (s *snapshots) List() ([]*raft.SnapshotMeta, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.has {
		return nil, nil
	}
	s.load()
	meta := s.meta
	return []*raft.SnapshotMeta{&meta}, nil
}

// Open implements raft.SnapshotStore.
func (s *snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.has || s.meta.ID != id {
		return nil, nil, fmt.Errorf("nodes: no snapshot %s", id)
	}
	s.load()
	meta := s.meta
	return &meta, io.NopCloser(bytes.NewReader(s.state)), nil
}

func (s *snapshots) payloadBytes() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.payload
}

// last returns the last entry that the newest snapshot covers, or zero.
func (s *snapshots) last() logPosition {
	return logPosition{s.meta.Term, s.meta.Index}
}

// snapshotSink takes one snapshot.
type snapshotSink struct {
	store  *snapshots
	meta   raft.SnapshotMeta
	state  bytes.Buffer // a leader's snapshot, written by the library
	source fsmSnapshot  // or the replica's own
	over   bool
}

// Write implements io.Writer.
func (k *snapshotSink) Write(p []byte) (int, error) { return k.state.Write(p) }

// ID implements raft.SnapshotSink.
func (k *snapshotSink) ID() string { return k.meta.ID }

// Cancel implements raft.SnapshotSink.
func (k *snapshotSink) Cancel() error {
	k.over = true
	return nil
}

// Close implements raft.SnapshotSink: the snapshot is complete.
func (k *snapshotSink) Close() error {
	if k.over {
		return nil
	}
	k.over = true
	k.meta.Size = int64(k.state.Len())
	s := k.store
	s.mu.Lock()
	defer s.mu.Unlock()
	s.meta, s.state, s.source, s.has, s.unsaved = k.meta, k.state.Bytes(), k.source, true, true
	return nil
}

// encode returns the snapshot as a data file holds it: the length of the
// description, the description in JSON, the state.
func (s *snapshots) encode() ([]byte, error) {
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

// decode replaces s by an encoded snapshot; an empty one is none.
func (s *snapshots) decode(b []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.meta, s.state, s.source, s.has, s.unsaved = raft.SnapshotMeta{}, nil, nil, false, false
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
	s.state, s.has = b[n:], true
	return nil
}
