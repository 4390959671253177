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

// Retry reports whether the caller should record and check the history again. That is normally the case if res is
// Undecided, and Retry then raises o.Retain for the next try. There is one exception: Retry returns false if res
// already shows a violation and o.Retain has grown beyond about a million commits. The check has then failed,
// whatever a retry would find.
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
	// The online check processes the history in batches, called rounds. maxRoundItems is the usual size of a batch,
	// counted as the number of new records plus the reads, scans and writes in those records. The value is small
	// enough that the tables built for a batch fit the L2 cache. If Options.WindowBytes/bytesPerRoundItem is smaller,
	// that quotient is used instead.
	maxRoundItems     = 1 << 14
	bytesPerRoundItem = 32
	// Each round (batch) of the online check examines again the records retained from earlier rounds. To keep this
	// repeated work a small share of the total, the next round waits until the new records are newPerRetained times
	// as large as the retained records, as measured by window.size. The size that this rule waits for is capped at
	// maxNewFactor times onlineChecker.roundItems.
	newPerRetained = 6
	maxNewFactor   = 16
)

// onlineChecker is the Sink of an online check. It buffers the records in its field window, and checks them in
// batches. The check of one batch is called a round.
//
// The checker distinguishes two states of a committed transaction. A held transaction may still gain an incoming edge
// in the serialization graph, from a record that has not arrived yet. A settled transaction is assumed to gain no
// more incoming edges. A round has four steps:
//
//  1. The method round.load builds the graph of the buffered records. It verifies that no new record gives a settled
//     transaction an incoming edge.
//  2. The horizon and heldSet types determine which transactions are held. All other committed transactions become
//     settled.
//  3. The retention type chooses the transactions that stay in memory: the held ones, and the settled ones that are
//     reachable from a held one. It reports the cycles among the remaining transactions.
//  4. The remaining transactions are discarded: the discardedState type summarizes them, and their records are
//     removed from the buffer.
//
// The package comment argues why step 4 loses no anomaly.
type onlineChecker struct {
	opt      *Options
	findings *findings

	window window
	// The field round holds the state for checking one batch of records. It is not a local variable, so that each
	// batch can reuse the memory of the previous batch.
	round     round
	horizon   horizon
	retention retention
	discarded discardedState
	requests  recentIDs // the RequestIDs of all commits
	commits   int       // the number of commits received

	// roundItems is the least amount by which window.size must grow before the next batch of records is checked.
	roundItems int
	nextRound  int // the value of window.size at which the next batch of records is checked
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

// giveUp marks the check as undecided. The arguments name the transaction whose record could not be checked, and the
// reason. If giveUp is called several times, only the first reason is kept.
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

// checkAndDiscard completes the check of a batch of records whose graph is in r. It determines which transactions can
// no longer join a new cycle, reports the cycles among them, and discards them. These are steps 2 to 4 in the comment
// on onlineChecker.
func (o *onlineChecker) checkAndDiscard(r *round) {
	cutoff := o.horizon.cutoff(r, o.commits)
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

// scheduleRound sets o.nextRound, the buffer size at which the next batch of records is checked. It also releases the
// memory that is no longer needed. lastSize is the value that window.size had just before the last batch was checked.
//
// The buffer must at least double in size before the next check. At least half of the input of each check is
// therefore new, so the total cost of all checks is linear in the length of the history.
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
