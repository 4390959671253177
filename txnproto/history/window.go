package history

import "slices"

// window holds the records that an online check has not discarded, in order of arrival. The slices reads,
// scans and writes are shared by all records: the elements of each record follow the elements of the
// previous record.
//
// Every record has a sequence number, seq, which is the number of commits that arrived before it.
type window struct {
	commits []liveCommit
	// reads holds, for each commit, the commit's single-key reads followed by the keys that each of its scans saw.
	reads    []Read
	scans    []liveScan
	installs []liveInstall
	writes   []liveWrite
	aborts   []liveAbort

	// newCommits, newInstalls and newAborts are the indexes of the first new record in window.commits,
	// window.installs and window.aborts. A record is new if it arrived after the buffered records were last checked.
	newCommits, newInstalls, newAborts int

	// The following fields describe all commits so far, including the discarded ones.
	ownLevels    bool // some commit is checked against its own level
	anySettled   bool // liveCommit.settled has been set for some commit
	settledBegin Time // the latest Commit.Begin of a commit for which liveCommit.settled has been set
}

type liveCommit struct {
	txn          TxnID
	begin, end   Time
	seq          int
	reads, scans uint32
	writes       int32 // Commit.Writes minus the versions already discarded, or unknownWrites
	level        Level
	// settled is set once the online check assumes that the transaction will gain no more incoming edges.
	settled bool
}

type liveScan struct {
	lo, hi Key
	shard  ShardID
	seen   uint32 // the number of elements of window.reads that belong to this scan
}

type liveInstall struct {
	txn    TxnID
	seq    int
	writes int
}

type liveWrite struct {
	key    Key
	packed uint64 // the version and its tombstone bit, as Write.packed encodes them
}

func (w liveWrite) version() Version { return Version(w.packed >> 1) }

type liveAbort struct {
	txn TxnID
	seq int
}

// size returns the number of buffered records, plus the number of reads, scans and writes in those records.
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

func (w *window) addAbort(txn TxnID, seq int) { w.aborts = append(w.aborts, liveAbort{txn, seq}) }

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

// isSettled reports whether the online check assumes that a transaction will gain no more incoming edges. The
// argument is the transaction's index in the txnTable.
func (w *window) isSettled(node uint32) bool {
	return int(node) < len(w.commits) && w.commits[node].settled
}

// settleExcept marks the committed transactions as settled, that is, assumed to gain no more incoming edges. It skips
// the transaction of w.commits[n] if held[n] is true.
func (w *window) settleExcept(held []bool) {
	for node := range w.commits {
		if held[node] {
			continue
		}
		c := &w.commits[node]
		if !w.anySettled || c.begin > w.settledBegin {
			w.settledBegin = c.begin
		}
		c.settled, w.anySettled = true, true
	}
}

// compact shrinks the buffer after its records have been checked. It removes the records of the transactions that are
// not marked in the slice keep. It also removes each version that is not later than the latest discarded version of
// its key. Finally, it marks all remaining records as already checked.
func (w *window) compact(r *round, keep []bool) {
	w.compactInstalls(r, keep)
	w.aborts = slices.DeleteFunc(w.aborts, func(a liveAbort) bool { return !keep[r.graph.txns.node(a.txn)] })
	w.compactCommits(keep)
	w.newCommits, w.newInstalls, w.newAborts = len(w.commits), len(w.installs), len(w.aborts)
}

func (w *window) compactInstalls(r *round, keep []bool) {
	installs, writes := w.installs[:0], w.writes[:0]
	end := 0
	for n, in := range w.installs {
		node, first := r.installNode[n], end
		end += in.writes
		if !keep[node] {
			continue
		}
		before := len(writes)
		for i := first; i < end; i++ {
			if w.writes[i].version() > r.floor[r.writeKeyID[i]] {
				writes = append(writes, w.writes[i])
			} else if int(node) < len(w.commits) {
				// Decrement the number of writes that the commit is expected to install. Otherwise the next check
				// would count the removed version as missing.
				w.commits[node].writes--
			}
		}
		in.writes = len(writes) - before
		installs = append(installs, in)
	}
	w.installs, w.writes = installs, writes
}

func (w *window) compactCommits(keep []bool) {
	commits, reads, scans := w.commits[:0], w.reads[:0], w.scans[:0]
	firstRead, firstScan := 0, 0
	for node := range w.commits {
		c := &w.commits[node]
		ownScans := w.scans[firstScan : firstScan+int(c.scans)]
		ownReads := int(c.reads)
		for _, s := range ownScans {
			ownReads += int(s.seen)
		}
		if keep[node] {
			reads = append(reads, w.reads[firstRead:firstRead+ownReads]...)
			scans = append(scans, ownScans...)
			commits = append(commits, *c)
		}
		firstRead += ownReads
		firstScan += len(ownScans)
	}
	w.commits, w.reads, w.scans = commits, reads, scans
}

// shrink releases unused capacity.
func (w *window) shrink() {
	w.commits, w.reads, w.scans = slices.Clone(w.commits), slices.Clone(w.reads), slices.Clone(w.scans)
	w.installs, w.writes, w.aborts = slices.Clone(w.installs), slices.Clone(w.writes), slices.Clone(w.aborts)
}
