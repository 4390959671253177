package history

import "fmt"

// Online makes a Recorder check a long history while it is recorded, and discard the
// transactions that can no longer join a cycle. The package comment describes the method.
//
// The fields decide only how many transactions are retained. If too few are retained, the result is
// Undecided, but never wrong.
type Online struct {
	// Retain is the minimum number of recent commits retained (default 64).
	Retain int
	// OldestBegin, if not nil, returns a lower bound on the Begin of all future commits. If it is nil,
	// the check assumes that no transaction takes more than twice as long as the longest one so far.
	OldestBegin func() Time
}

// Retry reports whether the caller should record and check the history again, because res is Undecided. It raises
// o.Retain for the next try. If res already shows a violation, the check has failed in any case, so Retry gives up
// and returns false once o.Retain exceeds about a million commits.
func (o *Online) Retry(res *Result) bool {
	if !res.Undecided {
		return false
	}
	o.widen()
	return res.OK || o.Retain <= maxRetainAfterViolation
}

func (o *Online) widen() { o.Retain = max(retryFactor*o.Retain, minRetryRetain) }

const (
	defaultRetain           = 64
	retryFactor             = 16
	minRetryRetain          = 1 << 12
	maxRetainAfterViolation = 1 << 20
	// onlineAfterBytes is the default size of the recording at which the online check begins: about
	// 40,000 transactions of ten operations. Shorter histories are checked as a whole.
	onlineAfterBytes = 4 << 20
	// maxRoundItems is the usual number of new items (records, reads, scans and writes) that start a round of the
	// online check. It is small enough that the tables of a round fit the L2 cache. If
	// Options.WindowBytes/bytesPerRoundItem is smaller, that quotient is used instead.
	maxRoundItems     = 1 << 14
	bytesPerRoundItem = 32
	// Each round of the online check examines the retained items again. To keep this repeated work a small share
	// of the total, the next round waits until there are newPerRetained new items for each retained item. This
	// rule raises the number of new items to at most maxNewFactor times onlineChecker.roundItems.
	newPerRetained = 6
	maxNewFactor   = 16
)

// onlineChecker is the Sink of an online check. It collects records in a window, and whenever
// enough have arrived it runs a round:
//
//  1. round.load builds the graph of the window, and verifies that no new record gives a settled
//     transaction an incoming edge.
//  2. horizon and heldSet determine the held transactions, which may still gain such an edge.
//     All others become settled.
//  3. retention chooses the transactions to keep, and reports the cycles among the rest.
//  4. discardedState summarizes the transactions that are not kept, and the window drops their records.
//
// The package comment argues why step 4 loses no anomaly.
type onlineChecker struct {
	opt      *Options
	findings *findings

	window window
	// round is a field, and not a local variable, only so that each round reuses the buffers of the previous
	// round.
	round     round
	horizon   horizon
	retention retention
	discarded discardedState
	requests  recentIDs // the RequestIDs of all commits
	commits   int       // the number of commits received

	roundItems int // the minimum number of new items (see window.size) that start a round
	nextRound  int // the value of window.size at which the next round begins
	largest    int // the largest value of window.size since the buffers were last shrunk

	// The checker ignores all further records once either of the following two fields is set.
	stopped   bool   // every isolation level is violated, so no record can change the verdict
	undecided string // the reason why the check is undecided
}

func newOnlineChecker(opt *Options, online Online, f *findings) *onlineChecker {
	if online.Retain <= 0 {
		online.Retain = defaultRetain
	}
	roundItems := int(min(maxRoundItems, opt.WindowBytes/bytesPerRoundItem))
	return &onlineChecker{
		opt:        opt,
		findings:   f,
		horizon:    horizon{retain: online.Retain, oldestBegin: online.OldestBegin},
		retention:  retention{maxSettled: max(roundItems, online.Retain)},
		discarded:  discardedState{txns: newRecentIDs(online.Retain)},
		requests:   newRecentIDs(online.Retain),
		roundItems: roundItems,
		nextRound:  roundItems,
	}
}

// catchUp checks the records that were recorded before the online check began.
func (o *onlineChecker) catchUp(rec *recording) {
	o.horizon.longestDuration = rec.longestDuration
	o.horizon.catchingUp = true
	rec.replay(o)
	o.horizon.catchingUp = false
}

func (o *onlineChecker) active() bool { return !o.stopped && o.undecided == "" }

// giveUp makes the check undecided because of a record of txn. If it is called several times, only the
// first reason is kept.
func (o *onlineChecker) giveUp(txn TxnID, reason string) {
	if o.undecided == "" {
		o.undecided = fmt.Sprintf("%s %s", o.opt.txnName(txn), reason)
	}
}

// Commit implements Sink.
func (o *onlineChecker) Commit(c *Commit) {
	ownLevel := c.Level != NoLevel && !o.opt.OneLevel
	if !o.active() {
		// The check has stopped and ignores records. If c has its own isolation level, the verdict now depends on
		// whether any transaction's own level was violated. Unless such a violation is already known, one could be
		// among the ignored records, so the result must be Undecided.
		if ownLevel && o.findings.brokenPromises == 0 {
			o.giveUp(c.Txn, "has a level of its own, but the check had stopped")
		}
		return
	}
	repeated, certain := false, true
	if c.Request != 0 {
		repeated, certain = o.requests.has(uint64(c.Request))
		o.requests.add(uint64(c.Request))
	}
	if !certain {
		o.giveUp(c.Txn, "belongs to a request older than those remembered")
	}
	o.findings.checkCommit(c, repeated)
	o.horizon.observeCommit(c)
	o.window.ownLevels = o.window.ownLevels || ownLevel
	o.window.addCommit(c, o.commits)
	o.commits++
	if o.active() && o.window.size() >= o.nextRound {
		size := o.window.size()
		o.runRound()
		o.scheduleRound(size)
	}
}

// Abort implements Sink.
func (o *onlineChecker) Abort(txn TxnID) {
	if o.active() {
		o.window.addAbort(txn, o.commits)
	}
}

// Install implements Sink.
func (o *onlineChecker) Install(txn TxnID, _ ShardID, writes []Write) {
	if o.active() {
		o.window.addInstall(txn, writes, o.commits)
	}
}

// MarkUnfinished implements Sink. It does nothing, because the Recorder remembers the call itself, and passes it
// to checkRetained as the argument unfinished.
func (o *onlineChecker) MarkUnfinished() {}

// loadRound builds the serialization graph of the records in o.window. It returns false if the check has become
// undecided.
func (o *onlineChecker) loadRound(sc scope, f *findings) bool {
	r := &o.round
	r.load(&o.window, &o.discarded, o.opt, sc, f)
	o.horizon.staleness = max(o.horizon.staleness, r.staleness)
	if r.late.reason != "" {
		o.giveUp(r.late.txn, r.late.reason)
	}
	return o.undecided == ""
}

func (o *onlineChecker) runRound() {
	if !o.loadRound(scope{partial: true}, o.findings) {
		return
	}
	if o.findings.counts[Inconsistent] > 0 {
		o.stopped = true
	} else {
		o.checkAndDiscard(&o.round)
	}
	o.findings.blameSharedLevel(&o.round.graph.txns)
}

// checkAndDiscard performs steps 2 to 4 of a round, as listed at onlineChecker.
func (o *onlineChecker) checkAndDiscard(r *round) {
	cutoff := o.horizon.cutoff(&o.window, r.holds.pending, o.commits)
	r.holds.complete(&r.graph, &o.window, cutoff)
	for node := range r.graph.txns.committed {
		if r.holds.held[node] && o.window.isSettled(node) {
			o.giveUp(r.graph.txns.ids[node], "depends on a record that arrived long after its commit")
			return
		}
	}
	o.window.settleExcept(r.holds.held)

	keep := o.retention.choose(r, o.findings)
	o.stopped = !o.retention.counting() && o.findings.broken == allLevels && !o.window.ownLevels

	o.discarded.advanceBases(r, keep)
	r.holds.keepUncommitted(&r.graph.txns, cutoff, keep)
	o.discarded.addTxns(r.graph.txns.ids, keep)
	o.window.compact(r, keep)
}

// scheduleRound sets o.nextRound, and releases the memory that is no longer needed. lastSize is the value that
// window.size had before the last round. At least half of the items of each round are new, so the total cost of
// all rounds is linear in the length of the history.
func (o *onlineChecker) scheduleRound(lastSize int) {
	if !o.active() {
		o.window, o.round, o.discarded = window{}, round{}, discardedState{}
	}
	retained := o.window.size()
	o.nextRound = retained + max(o.roundItems, min(newPerRetained*retained, maxNewFactor*o.roundItems), retained)
	o.largest = max(o.largest, lastSize)
	if o.largest > 4*o.nextRound {
		o.window.shrink()
		o.round, o.largest = round{}, 0
	}
}

// checkRetained adds the anomalies of the retained transactions to f, as if the history ended here.
// It discards nothing.
func (o *onlineChecker) checkRetained(f *findings, unfinished bool) {
	if o.active() && o.loadRound(scope{unfinished: unfinished}, f) {
		checkGraph(&o.round.graph, f)
		f.blameSharedLevel(&o.round.graph.txns)
	}
	for k := range numKinds {
		if !o.active() || k.isCycle() && !o.retention.counting() {
			f.truncated[k] = true
		}
	}
}
