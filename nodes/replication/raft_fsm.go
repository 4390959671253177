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
	"interleave/nodes/internal/shardlog"
)

// appliedEntry is an entry that an instance has applied.
type appliedEntry struct {
	index uint64
	term  uint64
	entry *shardlog.Entry
}

// raftFSM applies an instance's committed entries to the replica's state machine, on the
// instance's goroutine, and queues them for the applier.
type raftFSM struct {
	rep     *replica
	machine nodes.StateMachine

	mu       sync.Mutex
	held     []*raft.Log // committed while the leader's loop was blocked
	applied  []appliedEntry
	results  []any // always nil, because proposals do not wait for results
	panicked error // the state machine's panic, which the applier raises again
}

var _ raft.BatchingFSM = (*raftFSM)(nil)

// ApplyBatch implements raft.BatchingFSM.
func (f *raftFSM) ApplyBatch(logs []*raft.Log) []any {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.results = slices.Grow(f.results[:0], len(logs))
	if f.rep.loop.blocked {
		f.held = append(f.held, logs...)
	} else {
		f.applyAll(logs)
	}
	return f.results[:len(logs)]
}

// applyHeld applies the held entries, on the event loop's goroutine.
func (f *raftFSM) applyHeld() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.applyAll(f.held)
	clear(f.held)
	f.held = f.held[:0]
}

func (f *raftFSM) applyAll(logs []*raft.Log) {
	defer f.recoverPanic()
	for _, l := range logs {
		if l.Type == raft.LogCommand && f.panicked == nil {
			f.apply(l)
		}
	}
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
	// No-ops are internal to replication. Skipping them keeps the state machine
	// independent of their number.
	if e.Kind != shardlog.EntryNoop {
		f.machine.Apply(l.Index, e)
	}
	f.applied = append(f.applied, appliedEntry{l.Index, l.Term, e})
}

// nextEntry returns an entry to decode into, reusing one from raftLogs.spareApplied if possible.
func (f *raftFSM) nextEntry() *shardlog.Entry {
	if r := f.rep.logs; f.applied == nil {
		f.applied, r.spareApplied = r.spareApplied[:0], nil
	}
	if spare := f.applied[len(f.applied):cap(f.applied)]; len(spare) > 0 && spare[0].entry != nil {
		return spare[0].entry
	}
	return new(shardlog.Entry)
}

// recoverPanic saves a panic of the state machine for the event loop. On this goroutine, it
// would end the process without identifying the run.
func (f *raftFSM) recoverPanic() {
	if v := recover(); v != nil {
		f.panicked = fmt.Errorf("%v\n\n%s", v, debug.Stack())
	}
}

// snapshotDeferrer is a state machine that can defer encoding a snapshot until it is read. The
// function that it returns is valid until its next snapshot.
type snapshotDeferrer interface {
	DeferSnapshot() (encode func() []byte)
}

// valueCounter is a state machine that knows how many row values a snapshot of it would hold.
type valueCounter interface{ Values() int }

// recordPayload records the size of the values in the newest snapshot, which equals the machine's state.
func (f *raftFSM) recordPayload() {
	if m, ok := f.machine.(valueCounter); ok {
		s := f.rep.snapshots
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
