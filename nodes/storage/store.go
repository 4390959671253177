package storage

import (
	"fmt"
	"iter"
	"slices"
	"sort"

	"interleave/internal/base/keytree"
	"interleave/txnproto"
)

// oldVersion is a version that a newer one has superseded.
type oldVersion struct {
	value   txnproto.Value
	version txnproto.Version
	deleted bool
}

// superseded records that a version of key is garbage once no snapshot is older than by.
type superseded struct {
	key     txnproto.Key
	version txnproto.Version
	by      txnproto.Version
}

// Store is one replica's committed rows of one shard: the newest version of
// each row, its number, and, under multiversion protocols, the older versions
// that a snapshot may still need. Initial rows take no memory until they are
// written.
type Store struct {
	shard      txnproto.ShardID
	place      Placement
	base       txnproto.Workload
	sparse     txnproto.Sparse // nil: every key below initial has an initial row
	versioning txnproto.Versioning
	initial    txnproto.Key // all initial rows are below it
	rows       rowTable
	written    int                       // rows written since the start
	inserted   keytree.Set[txnproto.Key] // written keys without an initial row, tombstones included

	chains       [][]oldVersion   // version chains, oldest first
	garbage      []superseded     // in order of installation
	garbageAt    int              // index of the first that is not yet collected
	watermark    txnproto.Version // the highest passed to Collect
	old, peakOld int              // number of old versions
	dead         deadRows
	skipped      uint64 // versions and dead rows that reads have passed; see TakeWork
	revived      uint64 // deleted rows that scans of older snapshots have returned; see TakeWork

	tombstones    int // rows whose newest version is a deletion
	tombstoneRuns tombstoneRuns
	purged        purged
}

// NewStore returns the shard's store in its initial state.
func NewStore(shard txnproto.ShardID, place Placement, base txnproto.Workload, v txnproto.Versioning) *Store {
	sparse, _ := base.(txnproto.Sparse)
	initial := txnproto.Key(base.InitialKeys())
	return &Store{
		shard: shard, place: place, base: base, sparse: sparse, versioning: v, initial: initial,
		rows: newRowTable(shard, place, initial),
	}
}

// unwritten is the cell of every row that was never written. It must not be changed.
var unwritten cell

// find returns the cell of k, which is empty if k was never written.
func (s *Store) find(k txnproto.Key) *cell {
	at, ok := s.rows.find(k)
	if !ok {
		return &unwritten
	}
	return s.rows.at(at)
}

// Get returns the newest committed row of k.
func (s *Store) Get(k txnproto.Key) txnproto.Row {
	if r := s.find(k); !r.empty() {
		return r.row(k)
	}
	return s.initialRow(k)
}

// Present reports whether k has a row. If nothing was deleted, an initial row needs no lookup.
func (s *Store) Present(k txnproto.Key) bool {
	switch {
	case s.tombstones > 0:
		return s.Get(k).Exists
	case s.hasInitial(k):
		return true
	case s.inserted.Len() == 0:
		return false
	default:
		return !s.find(k).empty()
	}
}

// initialRow is the row of k in the initial state.
func (s *Store) initialRow(k txnproto.Key) txnproto.Row {
	if s.hasInitial(k) {
		return txnproto.Row{Key: k, Value: s.base.Initial(k), Exists: true}
	}
	return txnproto.Row{Key: k}
}

// hasInitial reports whether k holds a row in the initial state.
func (s *Store) hasInitial(k txnproto.Key) bool {
	if k >= s.initial || s.sparse == nil {
		return k < s.initial
	}
	next, ok := s.sparse.From(k)
	return ok && next == k
}

// nextInitial returns the shard's first key from k on that holds a row in the initial state.
func (s *Store) nextInitial(k txnproto.Key) (txnproto.Key, bool) {
	for {
		next, ok := s.place.Next(s.shard, k)
		if !ok || next >= s.initial || s.sparse == nil {
			return next, ok && next < s.initial
		}
		if k, ok = s.sparse.From(next); !ok || k == next {
			return k, ok
		}
	}
}

// At returns the newest row of k whose version is not above v; 0 stands for the
// newest of all.
func (s *Store) At(k txnproto.Key, v txnproto.Version) txnproto.Row {
	row := txnproto.Row{Key: k}
	Read(s, &row, v)
	return row
}

// PresentAt is At(k, v).Exists, without charging CPU time for the versions that it skips.
func (s *Store) PresentAt(k txnproto.Key, v txnproto.Version) bool {
	skipped := s.skipped
	exists := s.At(k, v).Exists
	s.skipped = skipped
	return exists
}

// Read is At for row.Key, without copying. REQUIRES: the other fields of row are zero.
func Read(s *Store, row *txnproto.Row, v txnproto.Version) {
	at, ok := s.rows.find(row.Key)
	if ok {
		r := s.rows.at(at)
		if v == 0 || s.versioning == txnproto.VersionLatest || r.version() <= v {
			row.Value, row.Version, row.Exists = r.value, r.version(), !r.deleted()
			return
		}
		chain := s.chainAt(at)
		s.skipped++
		for j := len(chain) - 1; j >= 0; j-- {
			if o := &chain[j]; o.version <= v {
				row.Value, row.Version, row.Exists = o.value, o.version, !o.deleted
				return
			}
			if !s.dead.updates { // else PassDead counts the whole chain
				s.skipped++
			}
		}
	}
	if s.hasInitial(row.Key) {
		row.Value, row.Exists = s.base.Initial(row.Key), true
	}
}

// Install commits p and returns its version: v, or under VersionLatest the next number of the row.
func (s *Store) Install(p *txnproto.Put, v txnproto.Version) txnproto.Version {
	at := s.rows.findOrAdd(p.Key)
	r := s.rows.at(at)
	isNew, wasDeleted := false, r.deleted()
	if r.empty() {
		s.written++
		if isNew = !s.hasInitial(p.Key); isNew {
			s.inserted.Insert(p.Key)
		}
	}
	v = s.installAt(at, p, v)
	if existed := !isNew && !wasDeleted; existed && (p.Deleted || s.dead.updates) && s.versioning.KeepsOld() {
		s.dead.queue = append(s.dead.queue, deadRow{p.Key, v})
	}
	switch {
	case r.deleted() && !wasDeleted:
		s.addTombstone(&s.tombstoneRuns, p.Key)
	case !r.deleted() && (wasDeleted || isNew):
		s.tombstoneRuns.split(p.Key)
	}
	if r.deleted() || wasDeleted || isNew {
		s.updatePurged(p.Key, r)
	}
	return v
}

// installAt is Install for the row at an index, without maintaining the key order.
func (s *Store) installAt(at int, p *txnproto.Put, v txnproto.Version) txnproto.Version {
	r := s.rows.at(at)
	if s.versioning == txnproto.VersionLatest {
		v = r.version() + 1
		s.set(r, oldVersion{p.Value, v, p.Deleted})
		return v
	}
	if limit := s.maxVersion(); v == 0 || v > limit {
		panic(fmt.Sprintf("nodes: key %d gets version %d, want 1 to %d", p.Key, v, limit))
	}
	if !s.versioning.KeepsOld() {
		if v > r.version() { // else a later version has been installed first
			s.set(r, oldVersion{p.Value, v, p.Deleted})
		}
		return v
	}
	s.installVersion(at, p, v)
	return v
}

// Prefetch loads the row of k into the processor cache.
func Prefetch(s *Store, k txnproto.Key) { s.rows.prefetch(k) }

// installVersion adds a version to a row that keeps its older ones.
func (s *Store) installVersion(at int, p *txnproto.Put, v txnproto.Version) {
	r, n := s.rows.at(at), oldVersion{p.Value, v, p.Deleted}
	if r.version() == v {
		panic(fmt.Sprintf("nodes: version %d of key %d is installed twice", v, p.Key))
	}
	if v < r.version() {
		s.insertOld(at, p.Key, n) // a newer version was installed first
		return
	}
	if !r.empty() {
		s.garbage = append(s.garbage, superseded{p.Key, r.version(), v})
		i := s.chainOf(at)
		s.chains[i] = append(s.chains[i], oldVersion{r.value, r.version(), r.deleted()})
		s.countOld(1)
	}
	s.set(r, n)
}

// set makes n the newest version of r.
func (s *Store) set(r *cell, n oldVersion) {
	if r.deleted() {
		s.tombstones--
	}
	r.value, r.state = n.value, uint64(n.version)<<1
	if n.deleted {
		r.state |= 1
		s.tombstones++
	}
}

// insertOld inserts a version into the chain of the row at an index.
func (s *Store) insertOld(row int, k txnproto.Key, n oldVersion) {
	i := s.chainOf(row)
	chain := append(s.chains[i], oldVersion{})
	at := len(chain) - 1
	for at > 0 && chain[at-1].version > n.version {
		chain[at] = chain[at-1]
		at--
	}
	chain[at] = n
	s.chains[i] = chain
	by := s.rows.at(row).version()
	if at+1 < len(chain) {
		by = chain[at+1].version
	}
	s.garbage = append(s.garbage, superseded{k, n.version, by})
	s.countOld(1)
}

// chainOf returns the position in chains of the row at an index, and creates its chain if needed.
func (s *Store) chainOf(at int) uint32 {
	i := s.rows.olderAt(at)
	if *i == 0 {
		s.chains = append(s.chains, nil)
		*i = uint32(len(s.chains))
	}
	return *i - 1
}

func (s *Store) countOld(d int) {
	s.old += d
	s.peakOld = max(s.peakOld, s.old)
}

// longChain is the length above which Collect gives up a chain's memory instead of moving its versions, which would take
// quadratic time at the end of a long snapshot.
const longChain = 256

// Collect drops the versions that no reader at watermark or later can see, in
// the order in which they were superseded. All replicas are told the same
// watermarks by the log.
func (s *Store) Collect(watermark txnproto.Version) {
	s.watermark = max(s.watermark, watermark)
	PurgeDead(s, watermark)
	for s.garbageAt < len(s.garbage) {
		g := s.garbage[s.garbageAt]
		if g.by > watermark {
			break
		}
		s.garbageAt++
		at, _ := s.rows.find(g.key)
		i := s.chainOf(at)
		chain := s.chains[i]
		for j := range chain {
			if chain[j].version == g.version {
				if j == 0 && len(chain) > longChain {
					s.chains[i] = chain[1:]
				} else {
					s.chains[i] = append(chain[:j], chain[j+1:]...)
				}
				s.countOld(-1)
				break
			}
		}
	}
	if s.garbageAt > 1024 && 2*s.garbageAt > len(s.garbage) {
		n := copy(s.garbage, s.garbage[s.garbageAt:])
		s.garbage, s.garbageAt = s.garbage[:n], 0
	}
}

// writtenRow is a row that has been written since the start.
type writtenRow struct {
	key txnproto.Key
	at  int // its index in the row table
	*cell
}

// all yields the written rows, in no particular order.
func (s *Store) all(yield func(writtenRow) bool) {
	for at, k := range s.rows.all {
		if !yield(writtenRow{k, at, s.rows.at(at)}) {
			return
		}
	}
}

// sortedRows returns the rows written since the start, in key order.
func (s *Store) sortedRows() []writtenRow {
	out := make([]writtenRow, 0, s.written)
	for r := range s.all {
		out = append(out, r)
	}
	sort.Slice(out, func(i, j int) bool { return out[i].key < out[j].key })
	return out
}

// AppendDeleted appends the keys of the deleted initial rows, in no particular order.
func AppendDeleted(s *Store, keys []txnproto.Key) []txnproto.Key {
	if s.tombstones == 0 {
		return keys
	}
	for r := range s.all {
		if r.deleted() && s.hasInitial(r.key) {
			keys = append(keys, r.key)
		}
	}
	return keys
}

// AppendChanged appends the keys of the initial rows that have been updated or deleted, in no particular order.
func AppendChanged(s *Store, keys []txnproto.Key) []txnproto.Key {
	keys = slices.Grow(keys, s.written-s.inserted.Len())
	for r := range s.all {
		if s.hasInitial(r.key) {
			keys = append(keys, r.key)
		}
	}
	return keys
}

// Differs returns a key whose row is not the same in s and o.
func Differs(s, o *Store) (txnproto.Key, bool) {
	k, ok := s.findMismatch(o)
	if !ok && s.written != o.written { // s has every row of o, so it can differ only by having more
		k, ok = o.findMismatch(s)
	}
	return k, ok
}

// findMismatch returns a key written in o whose row differs in s.
func (s *Store) findMismatch(o *Store) (txnproto.Key, bool) {
	for theirs := range o.all {
		mine, ok := s.rows.find(theirs.key)
		if !ok || *s.rows.at(mine) != *theirs.cell || !slices.Equal(s.visibleOld(mine), o.visibleOld(theirs.at)) {
			return theirs.key, true
		}
	}
	return 0, false
}

// chainAt returns the old versions of the row at an index, oldest first.
func (s *Store) chainAt(at int) []oldVersion {
	if at >= len(s.rows.older) || s.rows.older[at] == 0 {
		return nil
	}
	return s.chains[s.rows.older[at]-1]
}

// visibleOld returns the old versions that a reader at or after the watermark can see. Which of the
// others remain depends on the order of installation, which differs on a leader that ran ahead of
// its log.
func (s *Store) visibleOld(at int) []oldVersion {
	chain := s.chainAt(at)
	for len(chain) > 0 {
		by := s.rows.at(at).version()
		if len(chain) > 1 {
			by = chain[1].version
		}
		if by > s.watermark {
			break
		}
		chain = chain[1:]
	}
	return chain
}

// Empty returns a store of the same shard in its initial state.
func Empty(s *Store) *Store { return NewStore(s.shard, s.place, s.base, s.versioning) }

// Shard is the shard whose rows s holds.
func Shard(s *Store) txnproto.ShardID { return s.shard }

// Versioning is how s numbers versions.
func Versioning(s *Store) txnproto.Versioning { return s.versioning }

// OldVersions returns the current and the peak number of superseded versions.
func OldVersions(s *Store) (now, peak int) { return s.old, s.peakOld }

// TakeWork returns the work of reads since the last call that EstimateRows cannot foresee: the versions and dead rows
// that they have passed, and the rows that scans have returned although they are deleted by now.
func TakeWork(s *Store) (steps, rows uint64) {
	steps, rows = s.skipped, s.revived
	s.skipped, s.revived = 0, 0
	return steps, rows
}

// Written yields the rows written since the start, deleted ones included, in no particular order.
func Written(s *Store) iter.Seq[txnproto.Row] {
	return func(yield func(txnproto.Row) bool) {
		for r := range s.all {
			if !yield(r.row(r.key)) {
				return
			}
		}
	}
}

// AppendInserted appends the written keys that had no initial row, deleted ones included.
func AppendInserted(s *Store, keys []txnproto.Key) []txnproto.Key {
	keys = slices.Grow(keys, s.inserted.Len())
	s.inserted.Ascend(0, func(k txnproto.Key) bool {
		keys = append(keys, k)
		return true
	})
	return keys
}
