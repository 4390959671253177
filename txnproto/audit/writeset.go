package audit

import (
	"slices"

	"interleave/txnproto"
)

// writeSet is the latest write of a transaction to each key, as its program has issued them.
type writeSet struct {
	writes     []write              // in order of the first write to each key
	filter     [filterWords]uint64  // a bit for the hash of each key, which spares most searches
	found      int                  // where the latest search ended; the next key is often that one or its successor
	index      map[txnproto.Key]int // into writes, once they are too many to search
	savepoints []savepoint
	undo       []undoRecord
}

type write struct {
	key       txnproto.Key
	value     txnproto.Value
	exists    bool
	installed bool
}

func (w *write) content() content { return content{w.value, w.exists} }

// savepoint has the lengths of writes and undo when it was set.
type savepoint struct{ name, writes, undo int }

// undoRecord is writes[at] before it was overwritten.
type undoRecord struct {
	at     int
	before write
}

const (
	minWrites   = 8 // the initial capacity
	maxSearched = 256
	filterWords = 4
)

// filterBit returns the word of the filter for k, and k's bit in it.
func (s *writeSet) filterBit(k txnproto.Key) (*uint64, uint64) {
	h := uint64(k) * 0x9e3779b97f4a7c15 >> 56
	return &s.filter[h/64], 1 << (h % 64)
}

func (s *writeSet) reset() {
	s.writes, s.savepoints, s.undo = slices.Grow(s.writes[:0], minWrites), s.savepoints[:0], s.undo[:0]
	s.filter, s.index, s.found = [filterWords]uint64{}, nil, 0
}

// search returns the index of the write to k, or -1.
func (s *writeSet) search(k txnproto.Key) int {
	if word, bit := s.filterBit(k); *word&bit == 0 {
		return -1
	}
	if s.index != nil {
		if i, ok := s.index[k]; ok {
			return i
		}
		return -1
	}
	for i, n := s.found, len(s.writes); n > 0; i, n = i+1, n-1 {
		if i >= len(s.writes) {
			i = 0
		}
		if s.writes[i].key == k {
			s.found = i
			return i
		}
	}
	return -1
}

// get returns the write to k, or nil.
func (s *writeSet) get(k txnproto.Key) *write {
	if i := s.search(k); i >= 0 {
		return &s.writes[i]
	}
	return nil
}

func (s *writeSet) set(k txnproto.Key, c content) {
	w := write{key: k, value: c.value, exists: c.exists}
	if i := s.search(k); i >= 0 {
		if len(s.savepoints) > 0 {
			s.undo = append(s.undo, undoRecord{i, s.writes[i]})
		}
		s.writes[i] = w
		return
	}
	word, bit := s.filterBit(k)
	s.writes, *word = append(s.writes, w), *word|bit
	if len(s.writes) > maxSearched && s.index == nil {
		s.index = map[txnproto.Key]int{}
	}
	for i := len(s.index); s.index != nil && i < len(s.writes); i++ {
		s.index[s.writes[i].key] = i
	}
}

// setSavepoint sets or moves a savepoint.
func (s *writeSet) setSavepoint(name int) {
	s.savepoints = slices.DeleteFunc(s.savepoints, func(p savepoint) bool { return p.name == name })
	s.savepoints = append(s.savepoints, savepoint{name, len(s.writes), len(s.undo)})
}

// rollBackTo undoes the writes since a savepoint, which remains set.
func (s *writeSet) rollBackTo(name int) {
	i := slices.IndexFunc(s.savepoints, func(p savepoint) bool { return p.name == name })
	if i < 0 {
		return // the client rejects the program
	}
	p := s.savepoints[i]
	for _, u := range slices.Backward(s.undo[p.undo:]) {
		s.writes[u.at] = u.before
	}
	for _, w := range s.writes[p.writes:] {
		delete(s.index, w.key)
	}
	s.writes, s.undo, s.savepoints = s.writes[:p.writes], s.undo[:p.undo], s.savepoints[:i+1]
}

// first returns the first write that is, or is not, installed; nil if there is none.
func (s *writeSet) first(installed bool) *write {
	if i := slices.IndexFunc(s.writes, func(w write) bool { return w.installed == installed }); i >= 0 {
		return &s.writes[i]
	}
	return nil
}
