//go:build !webcore

package replication

import (
	"bytes"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"interleave/nodes"
)

// note is one entry that an instance has applied.
type note struct {
	index uint64
	term  uint64
	entry *nodes.Entry
}

// raftFSM gives an instance's committed entries to the replica's state machine,
// on the instance's goroutine, and notes them for the loop to take up.
type raftFSM struct {
	rep     *replica
	machine nodes.StateMachine

	mu       sync.Mutex
	notes    []note
	results  []any // all nil: Propose does not wait for any
	panicked error // the machine did; the loop panics with it
}

var _ raft.BatchingFSM = (*raftFSM)(nil)

// ApplyBatch implements raft.BatchingFSM.
func (f *raftFSM) ApplyBatch(logs []*raft.Log) (results []any) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.results = slices.Grow(f.results[:0], len(logs))
	results = f.results[:len(logs)]
	defer f.catch()
	for _, l := range logs {
		if l.Type == raft.LogCommand && f.panicked == nil {
			f.apply(l)
		}
	}
	return results
}

// Apply implements raft.FSM.
func (f *raftFSM) Apply(l *raft.Log) any {
	f.ApplyBatch([]*raft.Log{l})
	return nil
}

func (f *raftFSM) apply(l *raft.Log) {
	e := f.nextEntry()
	if err := decodeCommand(l.Data, e); err != nil {
		panic(fmt.Sprintf("nodes: %v applies entry %d: %v", f.rep, l.Index, err))
	}
	// A no-op is the replication's own. Leaving it out keeps the machine's
	// state independent of how many were needed.
	if e.Kind != nodes.EntryNoop {
		f.machine.Apply(l.Index, e)
	}
	f.notes = append(f.notes, note{l.Index, l.Term, e})
}

// nextEntry returns the entry for the next note: that of the note's previous use, if any.
func (f *raftFSM) nextEntry() *nodes.Entry {
	if r := f.rep.logs; f.notes == nil {
		f.notes, r.spareNotes = r.spareNotes[:0], nil
	}
	if spare := f.notes[len(f.notes):cap(f.notes)]; len(spare) > 0 && spare[0].entry != nil {
		return spare[0].entry
	}
	return new(nodes.Entry)
}

// catch keeps a panic of the state machine for the loop: on this goroutine it
// would end the process without a word about the run.
func (f *raftFSM) catch() {
	if v := recover(); v != nil {
		f.panicked = fmt.Errorf("%v\n\n%s", v, debug.Stack())
	}
}

// snapshotDeferrer is a state machine that can put off encoding a snapshot until it is read. The
// function that it returns is valid until its next snapshot.
type snapshotDeferrer interface {
	DeferSnapshot() (encode func() []byte)
}

// valueCounter is a state machine that knows how many row values a snapshot of it would hold.
type valueCounter interface{ Values() int }

// recordPayload notes the size of the values in the newest snapshot, which equals the machine's state.
func (f *raftFSM) recordPayload() {
	if m, ok := f.machine.(valueCounter); ok {
		s := f.rep.snaps
		s.mu.Lock()
		defer s.mu.Unlock()
		s.payload = m.Values() * f.rep.store.valueBytes
		if m, ok := m.(interface{ NoteBytes() int }); ok {
			s.payload -= m.NoteBytes()
		}
	}
}

// Snapshot implements raft.FSM.
func (f *raftFSM) Snapshot() (raft.FSMSnapshot, error) {
	f.recordPayload()
	if m, ok := f.machine.(snapshotDeferrer); ok {
		encode := m.DeferSnapshot()
		return fsmSnapshot(func() []byte {
			f.mu.Lock() // a leader may apply entries while it sends the snapshot
			defer f.mu.Unlock()
			return encode()
		}), nil
	}
	var b bytes.Buffer
	if err := f.machine.Snapshot(&b); err != nil {
		return nil, err
	}
	return fsmSnapshot(b.Bytes), nil
}

// Restore implements raft.FSM.
func (f *raftFSM) Restore(rc io.ReadCloser) error {
	defer f.recordPayload()
	return f.machine.Restore(rc)
}

// fsmSnapshot returns the encoded state of a state machine.
type fsmSnapshot func() []byte

// Persist implements raft.FSMSnapshot. The library closes the sink.
func (s fsmSnapshot) Persist(sink raft.SnapshotSink) error {
	sink.(*snapshotSink).source = s
	return nil
}

// Release implements raft.FSMSnapshot.
func (s fsmSnapshot) Release() {}
