package history

import "slices"

// window holds the records that an online check has not discarded, in order of arrival. A
// record's reads, scans and writes follow those of the record before it.
type window struct {
	commits  []liveCommit
	reads    []Read // of each commit: its item reads, then what each of its scans saw
	scans    []liveScan
	installs []liveInstall
	writes   []liveWrite
	aborts   []liveAbort

	// The records from these indexes on are new: no round has seen them.
	newCommits, newInstalls, newAborts int
}

// In all records, seq is the number of commits that arrived before.
type liveCommit struct {
	txn          TxnID
	begin, end   Time
	seq          int
	reads, scans uint32
	writes       int32 // expected in the window, or unknownWrites
	level        Level
	settled      bool // it must not gain an incoming edge any more
}

type liveScan struct {
	lo, hi Key
	shard  ShardID
	seen   uint32
}

type liveInstall struct {
	txn    TxnID
	seq    int
	writes int
}

type liveWrite struct {
	key Key
	ver uint64 // as in columns.ver
}

type liveAbort struct {
	txn TxnID
	seq int
}

func (w *window) size() int {
	return len(w.commits) + len(w.reads) + len(w.scans) + len(w.installs) + len(w.writes) + len(w.aborts)
}

func (w *window) addCommit(c *Commit, seq int) {
	w.commits = append(w.commits, liveCommit{
		txn: c.Txn, begin: c.Begin, end: c.End, seq: seq, level: c.Level,
		reads: uint32(len(c.Reads)), scans: uint32(len(c.Scans)), writes: expectedWrites(c.Writes),
	})
	w.reads = append(w.reads, c.Reads...)
	for i := range c.Scans {
		s := &c.Scans[i]
		w.scans = append(w.scans, liveScan{s.Lo, s.Hi, s.Shard, uint32(len(s.Seen))})
		w.reads = append(w.reads, s.Seen...)
		if seen := w.reads[len(w.reads)-len(s.Seen):]; !slices.IsSortedFunc(seen, byKey) {
			slices.SortFunc(seen, byKey)
		}
	}
}

func (w *window) addInstall(txn TxnID, writes []Write, seq int) {
	w.installs = append(w.installs, liveInstall{txn, seq, len(writes)})
	for i := range writes {
		w.writes = append(w.writes, liveWrite{writes[i].Key, writes[i].packed()})
	}
}

// shrink releases unused capacity.
func (w *window) shrink() {
	w.commits, w.reads, w.scans = slices.Clone(w.commits), slices.Clone(w.reads), slices.Clone(w.scans)
	w.installs, w.writes, w.aborts = slices.Clone(w.installs), slices.Clone(w.writes), slices.Clone(w.aborts)
}

// txnRange returns the smallest and largest TxnID.
func (w *window) txnRange() (lo, hi TxnID) {
	lo = ^TxnID(0)
	for i := range w.commits {
		lo, hi = min(lo, w.commits[i].txn), max(hi, w.commits[i].txn)
	}
	for _, in := range w.installs {
		lo, hi = min(lo, in.txn), max(hi, in.txn)
	}
	for _, a := range w.aborts {
		lo, hi = min(lo, a.txn), max(hi, a.txn)
	}
	return lo, hi
}

// keepCommits removes the commits whose element of keep is false.
func (w *window) keepCommits(keep []bool) {
	commits, reads, scans := w.commits[:0], w.reads[:0], w.scans[:0]
	read, scan := 0, 0
	for i := range w.commits {
		c := &w.commits[i]
		own := w.scans[scan : scan+int(c.scans)]
		n := int(c.reads)
		for _, s := range own {
			n += int(s.seen)
		}
		if keep[i] {
			reads, scans, commits = append(reads, w.reads[read:read+n]...), append(scans, own...), append(commits, *c)
		}
		read, scan = read+n, scan+len(own)
	}
	w.commits, w.reads, w.scans, w.newCommits = commits, reads, scans, len(commits)
}
