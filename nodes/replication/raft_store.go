package replication

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// raftStore is a replica's log and stable store. It keeps the library's data in memory,
// together with a list of the operations that the log disk has not synced yet:
//
//	write ─▶ log, vars           (read by the library at once)
//	     └─▶ ops ── sync() ─▶ data file, if there is one
//	              └ crash() ─▶ rolled back
//
// A data file therefore holds what the simulated disk has synced, and a crash loses
// exactly the rest. The event loop writes the file between inputs, because a system call
// during an input would change the order in which the library's goroutines run.
type raftStore struct {
	mu   sync.Mutex // synchronizes the instance's goroutines
	log  raftLog
	vars map[string][]byte

	valueBytes int // the size of a row's value

	ops            []storeOp // not synced, oldest first
	entries, bytes int       // of the operations that have not been given to the disk
	dirty          bool      // one of those operations needs a sync

	totalEntries, totalBytes int64 // given to the disk since the store was opened

	file *boltFile
}

// storeOp is one write. It has what is needed to undo it and, with a data file, to redo it.
type storeOp struct {
	kind  storeOpKind
	index uint64     // append, delete: of the first entry
	to    uint64     // append, delete: of the last entry
	logs  []raft.Log // append: the entries, with a file
	cut   raftLog    // delete: the deleted entries
	key   string     // set
	old   []byte     // set: the previous value, or nil
	value []byte
}

type storeOpKind uint8

const (
	opAppend storeOpKind = iota
	opDeleteHead
	opDeleteTail
	opSet
)

// errNotFound has the text by which the library recognizes a missing key.
var errNotFound = errors.New("not found")

var (
	_ raft.LogStore          = (*raftStore)(nil)
	_ raft.StableStore       = (*raftStore)(nil)
	_ raft.MonotonicLogStore = (*raftStore)(nil)
)

func newRaftStore(valueBytes int) *raftStore {
	return &raftStore{vars: map[string][]byte{}, valueBytes: valueBytes}
}

// logBytes returns the size of an entry on disk and in messages.
func logBytes(l *raft.Log, valueBytes int) int {
	if l.Type == raft.LogCommand {
		return commandBytes(l.Data, valueBytes)
	}
	return internalEntryBytes + len(l.Data)
}

// IsMonotonic implements raft.MonotonicLogStore: a log has no gaps.
func (s *raftStore) IsMonotonic() bool { return true }

// FirstIndex implements raft.LogStore.
func (s *raftStore) FirstIndex() (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	first, _ := s.log.span()
	return first, nil
}

// LastIndex implements raft.LogStore.
func (s *raftStore) LastIndex() (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, last := s.log.span()
	return last, nil
}

// GetLog implements raft.LogStore.
func (s *raftStore) GetLog(index uint64, l *raft.Log) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.log.get(index, l) {
		return raft.ErrLogNotFound
	}
	return nil
}

// next returns a copy of the entry after an index, or nil at the end of the log.
func (s *raftStore) next(index uint64) *raft.Log {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, last := s.log.span(); index >= last {
		return nil
	}
	l := new(raft.Log)
	if !s.log.get(index+1, l) {
		panic(fmt.Sprintf("nodes: entry %d is needed after it was compacted", index+1))
	}
	return l
}

// last returns the last entry, or zero.
func (s *raftStore) last() logPosition {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.log) == 0 {
		return logPosition{}
	}
	tail := &s.log[len(s.log)-1]
	return logPosition{tail.first.Term, tail.lastIndex()}
}

func (s *raftStore) contains(p logPosition) bool {
	var l raft.Log
	return s.GetLog(p.index, &l) == nil && l.Term == p.term
}

// beforeTermOf returns the last index before the term of the entry at index, but at least floor.
func (s *raftStore) beforeTermOf(index, floor uint64) uint64 {
	var l raft.Log
	if s.GetLog(index, &l) != nil {
		return floor
	}
	for index > floor && s.contains(logPosition{l.Term, index}) {
		index--
	}
	return index
}

// StoreLog implements raft.LogStore.
func (s *raftStore) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore.
func (s *raftStore) StoreLogs(logs []*raft.Log) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range logs {
		if _, last := s.log.span(); last != 0 && l.Index != last+1 {
			return fmt.Errorf("nodes: entry %d stored after %d", l.Index, last)
		}
		s.log.add(l)
		s.bytes += logBytes(l, s.valueBytes)
	}
	s.entries += len(logs)
	op := storeOp{kind: opAppend, index: logs[0].Index, to: logs[len(logs)-1].Index}
	if s.file != nil {
		for _, l := range logs {
			op.logs = append(op.logs, *l)
		}
	}
	s.ops = append(s.ops, op)
	s.dirty = true
	return nil
}

// DeleteRange implements raft.LogStore. The library deletes from either end.
func (s *raftStore) DeleteRange(lo, hi uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	first, last := s.log.span()
	if first == 0 {
		return nil
	}
	lo, hi = max(lo, first), min(hi, last)
	switch {
	case lo > hi:
		return nil
	case lo == first:
		// A snapshot has made these entries obsolete. Nothing depends on their removal,
		// so it needs no sync of its own and becomes durable with the next one.
		op := storeOp{kind: opDeleteHead, index: lo, to: hi}
		op.cut, s.log = s.log.split(hi + 1)
		s.ops = append(s.ops, op)
	case hi == last:
		op := storeOp{kind: opDeleteTail, index: lo, to: hi}
		s.log, op.cut = s.log.split(lo)
		s.ops = append(s.ops, op)
		s.bytes += internalEntryBytes
		s.dirty = true
	default:
		return fmt.Errorf("nodes: entries %d to %d deleted from the middle of %d to %d", lo, hi, first, last)
	}
	return nil
}

// Set implements raft.StableStore.
func (s *raftStore) Set(key, val []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	old, ok := s.vars[string(key)]
	if ok && string(old) == string(val) {
		return nil // the library sets the term again at every start
	}
	v := slices.Clone(val)
	if v == nil {
		v = []byte{}
	}
	s.vars[string(key)] = v
	s.ops = append(s.ops, storeOp{kind: opSet, key: string(key), old: old, value: v})
	s.bytes += varBytes
	s.dirty = true
	return nil
}

// Get implements raft.StableStore.
func (s *raftStore) Get(key []byte) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	v, ok := s.vars[string(key)]
	if !ok {
		return nil, errNotFound
	}
	return v, nil
}

// SetUint64 implements raft.StableStore.
func (s *raftStore) SetUint64(key []byte, val uint64) error {
	return s.Set(key, binary.BigEndian.AppendUint64(nil, val))
}

// GetUint64 implements raft.StableStore.
func (s *raftStore) GetUint64(key []byte) (uint64, error) {
	v, err := s.Get(key)
	if err != nil {
		return 0, err
	}
	return binary.BigEndian.Uint64(v), nil
}

// takePending returns the entries and bytes written since the last call, the total number of
// unsynced operations, and whether any new operation needs a sync.
func (s *raftStore) takePending() (entries, bytes, ops int, dirty bool) {
	entries, bytes, dirty = s.entries, s.bytes, s.dirty
	s.entries, s.bytes, s.dirty = 0, 0, false
	s.totalEntries, s.totalBytes = s.totalEntries+int64(entries), s.totalBytes+int64(bytes)
	return entries, bytes, len(s.ops), dirty
}

// sync makes the n oldest operations durable. It returns any error of the data file,
// but the operations count as durable regardless.
func (s *raftStore) sync(n int) error {
	var err error
	if s.file != nil {
		err = s.file.write(s.ops[:n])
	}
	s.ops = dropFront(s.ops, n)
	return err
}

// syncedUpTo returns the index up to which the log is durable, given the index at which it ends.
func (s *raftStore) syncedUpTo(last uint64) uint64 {
	for i := range s.ops {
		if op := &s.ops[i]; op.kind == opAppend {
			last = min(last, op.index-1)
		}
	}
	return last
}

// crash rolls back the unsynced operations, newest first.
func (s *raftStore) crash() {
	for _, op := range slices.Backward(s.ops) {
		switch op.kind {
		case opAppend:
			s.log, _ = s.log.split(op.index)
		case opDeleteTail:
			s.log = append(s.log, op.cut...)
		case opDeleteHead:
			s.log = append(op.cut, s.log...)
		case opSet:
			if op.old == nil {
				delete(s.vars, op.key)
			} else {
				s.vars[op.key] = op.old
			}
		default:
			panic("nodes: unknown write of a log store")
		}
	}
	s.ops, s.entries, s.bytes, s.dirty = s.ops[:0], 0, 0, false
}
