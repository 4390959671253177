package exercise

import (
	"slices"

	"interleave/txnproto/locking/lockmode"
	"interleave/txnproto/schedule/notation"
)

func modeOf(m notation.Mode) lockmode.Mode {
	for mode := range lockmode.NumModes {
		if mode.String() == string(m) {
			return mode
		}
	}
	return lockmode.None
}

func covers(held, wanted lockmode.Mode) bool { return lockmode.Join(held, wanted) == held }

// grantable reports whether a request is compatible with another transaction's lock. As in textbooks,
// an update lock admits no new readers.
func grantable(held, wanted lockmode.Mode) bool {
	return lockmode.Compatible(held, wanted) && (held != lockmode.U || wanted != lockmode.S)
}

// nextUnlock returns the first unlock of an item by step i's transaction after that step, unless the
// transaction locks the item again before.
func nextUnlock(steps []notation.Step, i int, item string) (notation.Step, bool) {
	at := slices.IndexFunc(steps[i+1:], func(s notation.Step) bool {
		return s.Txn == steps[i].Txn && (s.Action == notation.Lock || s.Action == notation.Unlock) && s.Items[0] == item
	})
	if at < 0 {
		return notation.Step{}, false
	}
	return steps[i+1+at], steps[i+1+at].Action == notation.Unlock
}

// remaining returns the mode that a transaction keeps on an item after step i, which is an unlock, a
// downgrade, a commit or an abort.
func remaining(steps []notation.Step, i int, item string, held lockmode.Mode) lockmode.Mode {
	s := steps[i]
	next, unlocksLater := nextUnlock(steps, i, item)
	weakened := held
	if covers(held, lockmode.S) {
		weakened = lockmode.S
	}
	switch {
	case s.Action == notation.Downgrade:
		return weakened
	case s.Action != notation.Unlock && unlocksLater: // c1 u1(A)
		return held
	case s.Mode == "":
		return lockmode.None
	case modeOf(s.Mode) != held: // ru1(x) after rl1(x) wl1(x) leaves the write lock
		return held
	case unlocksLater && next.Mode == notation.Shared && held != lockmode.S: // wu1(x) ru1(x)
		return weakened
	}
	return lockmode.None
}
