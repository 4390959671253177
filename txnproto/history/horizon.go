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
	// catchingUp is set while onlineChecker.catchUp replays the commits that were recorded before the
	// online check began. oldestBegin describes the transactions that are running now, so it is not a
	// lower bound for the commits that are still to be replayed.
	catchingUp bool

	lastEnd         Time // the largest Commit.End
	longestDuration Time // the longest duration of a committed transaction
	staleness       Time // the largest value of round.staleness so far
}

func (h *horizon) observeCommit(c *Commit) {
	h.lastEnd = max(h.lastEnd, c.End)
	h.longestDuration = max(h.longestDuration, c.End-c.Begin)
}

// cutoff returns the sequence number (see window) from which records count as recent. A transaction with
// a recent record may still gain an edge from a transaction that is running or installing its versions.
// pending is heldSet.pending, and commits is the number of commits received.
func (h *horizon) cutoff(w *window, pending []bool, commits int) int {
	earliest := h.lastEnd - 2*h.longestDuration
	if h.oldestBegin != nil {
		if oldest := h.oldestBegin(); oldest < earliest || !h.catchingUp {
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
