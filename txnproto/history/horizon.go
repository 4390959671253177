package history

import "slices"

// maxWaitCommits limits how many commits the online check retains on account of an old attempt that is still
// running. Without a limit, an attempt that never commits would keep the whole history in memory.
const maxWaitCommits = 1 << 18

// horizon estimates which transactions are recent, that is, which ones may still gain an incoming edge from a
// future record. It is only a heuristic. If it considers too few transactions recent, a later record may add an
// edge that the online check assumed impossible. The check detects that record, and the result is Undecided.
type horizon struct {
	retain      int         // Online.Retain
	oldestBegin func() Time // Online.OldestBegin
	// catchingUp is set while onlineChecker.catchUp replays the commits that were recorded before the online check
	// began. During the replay, the result of oldestBegin covers only the transactions that are running now. A
	// commit that is still to be replayed may have begun earlier than that result.
	catchingUp bool
	// impatient is set once the wait for an old attempt has become too expensive; see round.hasManyPhantoms. From then
	// on, an attempt is assumed to take at most twice as long as the longest committed one. If the old attempt does
	// commit, the result may be Undecided. A retry always waits.
	impatient bool

	lastEnd         Time // the largest Commit.End
	longestDuration Time // the longest duration of a committed transaction
	// staleness is the longest time so far by which a transaction began after the end of another, and was
	// nevertheless serialized first, for example because it read an old snapshot. See round.staleness.
	staleness Time
}

func (h *horizon) observeCommit(c *Commit) {
	h.lastEnd = max(h.lastEnd, c.End)
	h.longestDuration = max(h.longestDuration, c.End-c.Begin)
}

// cutoff returns a number of commits, such that the records that arrived after that many commits count as recent. A
// transaction with a recent record may still gain an incoming edge from a transaction that is running or installing
// its versions. The argument r is the current round, and the argument commits is the number of commits received.
func (h *horizon) cutoff(r *round, commits int) int {
	w, pending := r.window, r.holds.pending
	earliest := h.lastEnd - 2*h.longestDuration
	if h.oldestBegin != nil {
		oldest := h.oldestBegin()
		isOld := oldest < earliest
		if isOld && r.hasManyPhantoms() && h.retain < minRetryRetain {
			h.impatient = true
		}
		if isOld && !h.impatient || !isOld && !h.catchingUp {
			earliest = oldest
		}
	}
	for node := range w.commits {
		if pending[node] {
			earliest = min(earliest, w.commits[node].begin)
		}
	}
	earliest -= 2 * h.staleness

	first := commits
	if n := slices.IndexFunc(w.commits, func(c liveCommit) bool { return c.end >= earliest }); n >= 0 {
		first = w.commits[n].seq
	}
	return max(first, commits-maxWaitCommits) - h.retain
}
