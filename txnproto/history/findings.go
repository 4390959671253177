package history

import (
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
)

// findings accumulates the anomalies of a whole history, which may be checked in several pieces.
type findings struct {
	opt *Options
	// broken holds the levels that prohibit some anomaly of the history.
	broken levelSet
	// brokenPromises holds each level L for which an anomaly violates the isolation of a transaction that runs at
	// L. If transactions have their own levels, the verdict is based on this set instead of findings.broken.
	brokenPromises levelSet

	edges     int // the number of edges examined
	counts    [numKinds]int
	truncated [numKinds]bool      // indexed by Kind: whether the count is only a lower bound
	witnesses [numKinds][]Anomaly // indexed by Kind: the examples to report, sorted by Anomaly.betterWitness
	// counted holds an identifying string (see signature) for each anomaly counted so far. An anomaly that is found
	// in several overlapping windows of the history thus counts only once.
	counted map[string]struct{}
}

func newFindings(opt *Options) findings {
	return findings{opt: opt, counted: make(map[string]struct{})}
}

func (f *findings) clone() findings {
	c := *f
	c.counted = maps.Clone(f.counted)
	for k := range c.witnesses {
		c.witnesses[k] = slices.Clone(f.witnesses[k])
	}
	return c
}

// overflows reports whether the number of anomalies of kind k has reached Options.MaxCount, and if so marks that
// count as truncated. It is called for each new anomaly.
func (f *findings) overflows(k Kind) bool {
	if f.counts[k] < f.opt.MaxCount {
		return false
	}
	f.truncated[k] = true
	return true
}

// add counts an anomaly, unless an anomaly with the same signature has already been counted. It also stores the
// anomaly as a witness (an example for the report) if the anomaly ranks among the best Options.Witnesses of its
// kind.
//
// Witnesses are ranked by severity, and then by cycle length. An anomaly that is more severe than all witnesses of
// its kind is accepted even after the count has reached its limit. This ensures that every violated level has a
// witness. For example, a hundred cycles that repeatable read allows must not displace the one cycle that violates
// it.
func (f *findings) add(a Anomaly, breaks levelSet, signature string) {
	f.broken |= breaks
	a.Breaks = breaks.list()
	for _, p := range a.Against {
		f.brokenPromises |= levels(p.Level)
	}
	witnesses := f.witnesses[a.Kind]
	if f.overflows(a.Kind) && !a.moreSevere(&witnesses[0]) {
		return
	}
	if _, ok := f.counted[signature]; ok {
		return
	}
	f.counted[signature] = struct{}{}
	f.counts[a.Kind] = min(f.counts[a.Kind]+1, f.opt.MaxCount)
	a.txnName = f.opt.TxnName
	i := len(witnesses)
	for i > 0 && a.betterWitness(&witnesses[i-1]) {
		i--
	}
	if i >= f.opt.Witnesses {
		return
	}
	witnesses = slices.Insert(witnesses, i, a)
	f.witnesses[a.Kind] = witnesses[:min(len(witnesses), f.opt.Witnesses)]
}

// moreSevere reports whether anomaly a is more severe than anomaly b. An anomaly that violates a transaction's own
// level is more severe than one that does not. If both or neither do, the anomaly that violates more levels is more
// severe.
func (a *Anomaly) moreSevere(b *Anomaly) bool {
	if x, y := len(a.Against) > 0, len(b.Against) > 0; x != y {
		return x
	}
	return len(a.Breaks) > len(b.Breaks)
}

// betterWitness reports whether anomaly a is a better example for the report than anomaly b: it is more severe, or
// is equally severe and has a shorter cycle.
func (a *Anomaly) betterWitness(b *Anomaly) bool {
	return a.moreSevere(b) || !b.moreSevere(a) && len(a.Cycle) < len(b.Cycle)
}

// addCycle adds an anomaly that is a cycle.
func (f *findings) addCycle(a Anomaly, breaks levelSet) {
	parts := make([]uint64, 0, 2*len(a.Cycle))
	for _, e := range a.Cycle {
		parts = append(parts, uint64(e.From), uint64(e.Kind))
	}
	f.add(a, breaks, signature('c', parts...))
}

// blameSharedLevel adds the default isolation level, Options.Promised, to f.brokenPromises if that level is violated
// and all transactions in txns ran at it because none has its own level. This is needed because a later part of the
// history may contain transactions with their own levels. The verdict is then based on f.brokenPromises alone, and
// would otherwise miss this violation.
func (f *findings) blameSharedLevel(txns *txnTable) {
	if txns.levels == nil && f.broken.has(f.opt.Promised) {
		f.brokenPromises |= levels(f.opt.Promised)
	}
}

// abortedRead reports a G1a. The argument aborted is true if the writer aborted, and false if the writer has no
// recorded outcome.
func (f *findings) abortedRead(reader TxnID, r Read, writer TxnID, aborted bool, against []Party) {
	f.broken |= atLeastReadCommitted
	if f.overflows(G1a) && against == nil {
		return
	}
	outcome := "aborted"
	if !aborted {
		outcome = "never committed"
	}
	f.add(Anomaly{
		Kind: G1a, Txns: []TxnID{writer, reader}, Against: against,
		Because: fmt.Sprintf("%s read %s at version %d, written by %s, which %s",
			f.opt.txnName(reader), f.opt.keyName(r.Key), r.Version, f.opt.txnName(writer), outcome),
	}, atLeastReadCommitted, signature('a', uint64(reader), uint64(r.Key), uint64(r.Version)))
}

// intermediateRead reports a G1b.
func (f *findings) intermediateRead(reader TxnID, r Read, writer TxnID, against []Party) {
	f.broken |= atLeastReadCommitted
	if f.overflows(G1b) && against == nil {
		return
	}
	f.add(Anomaly{
		Kind: G1b, Txns: []TxnID{writer, reader}, Against: against,
		Because: fmt.Sprintf("%s read %s at version %d, an intermediate write of %s",
			f.opt.txnName(reader), f.opt.keyName(r.Key), r.Version, f.opt.txnName(writer)),
	}, atLeastReadCommitted, signature('b', uint64(reader), uint64(r.Key), uint64(r.Version)))
}

// inconsistent reports records that contradict each other, which breaks every level.
func (f *findings) inconsistent(t TxnID, text string) {
	f.broken |= allLevels
	f.brokenPromises |= allLevels
	if f.overflows(Inconsistent) {
		return
	}
	f.add(Anomaly{Kind: Inconsistent, Txns: []TxnID{t}, Because: text}, allLevels, "i"+text)
}

// unknownVersion reports a read of a version that was never installed.
func (f *findings) unknownVersion(reader TxnID, r Read) {
	f.broken |= allLevels
	if f.overflows(Inconsistent) {
		return // skip formatting the message, because every read of a history can have this error
	}
	f.inconsistent(reader, fmt.Sprintf("%s read %s at version %d, which was never installed",
		f.opt.txnName(reader), f.opt.keyName(r.Key), r.Version))
}

// duplicateVersion reports an install of version 0, or of a version that the key already has.
func (f *findings) duplicateVersion(t TxnID, k Key, v Version) {
	problem := "which was already installed"
	if v == 0 {
		problem = "which is reserved for the initial state"
	}
	f.inconsistent(t, fmt.Sprintf("%s installed %s at version %d, %s", f.opt.txnName(t), f.opt.keyName(k), v, problem))
}

// unknownPlacement reports that a scan of a single shard cannot be checked, because Options.ShardOf is nil.
func (f *findings) unknownPlacement(t TxnID) {
	f.inconsistent(t, fmt.Sprintf("%s scanned a single shard, but the key placement is unknown", f.opt.txnName(t)))
}

// wrongWriteCount reports a committed transaction that installed a different number of versions than its commit
// record states. The argument missing is the shortfall, and is negative if there are extra versions.
func (f *findings) wrongWriteCount(t TxnID, missing int32) {
	name := f.opt.txnName(t)
	text := fmt.Sprintf("%s has lost writes: installed versions are %d short of the count in its commit record", name, missing)
	if missing < 0 {
		text = fmt.Sprintf("%s has extra writes: installed versions exceed the count in its commit record by %d", name, -missing)
	}
	f.inconsistent(t, text)
}

func (f *findings) committedTwice(t TxnID) {
	f.inconsistent(t, fmt.Sprintf("%s committed twice", f.opt.txnName(t)))
}

func (f *findings) committedAndAborted(t TxnID) {
	f.inconsistent(t, fmt.Sprintf("%s both committed and aborted", f.opt.txnName(t)))
}

// checkCommit reports a commit record that ends before it begins, or that commits a request for the second time.
// The argument repeated is true if another attempt of the same request has already committed.
func (f *findings) checkCommit(c *Commit, repeated bool) {
	if repeated {
		f.inconsistent(c.Txn, fmt.Sprintf("request %d committed again as %s", c.Request, f.opt.txnName(c.Txn)))
	}
	if c.End < c.Begin {
		f.inconsistent(c.Txn, fmt.Sprintf("%s ended at %d ns, before it began at %d ns", f.opt.txnName(c.Txn), c.End, c.Begin))
	}
}

// signature encodes a sequence of numbers as a map key that identifies an anomaly. Cycles, aborted reads and
// intermediate reads use different tags, so that their keys do not collide.
func signature(tag byte, parts ...uint64) string {
	b := []byte{tag}
	for _, p := range parts {
		b = binary.LittleEndian.AppendUint64(b, p)
	}
	return string(b)
}

// result returns the verdict against Options.Promised, with the counts and the witnesses.
func (f *findings) result() *Result {
	r := &Result{Promised: f.opt.Promised, Edges: f.edges, broken: f.broken, realTimeChecked: f.opt.RealTime}
	for k := range numKinds {
		if f.counts[k] > 0 {
			r.Counts = append(r.Counts, Count{Kind: k, N: f.counts[k], AtLeast: f.truncated[k]})
		}
		r.Anomalies = append(r.Anomalies, f.witnesses[k]...)
	}
	for _, l := range Levels() {
		if r.Keeps(l) {
			r.Found = l
		}
	}
	if r.Found == RepeatableRead && r.Keeps(Snapshot) && r.Promised != RepeatableRead {
		r.Found = Snapshot
	}
	r.OK = r.Keeps(r.Promised)
	return r
}
