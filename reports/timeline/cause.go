package timeline

import (
	"fmt"

	"interleave/internal/kernel/event"
	"interleave/reports/render/label"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// cause says why the attempt was aborted, and with whom it conflicted.
func (l *Life) cause(a *Attempt) string {
	text, at := label.Reason(a.Reason), a.abortTime()
	last := a.lastWait(at)
	switch a.Reason {
	case txnproto.Deadlock:
		if last != nil && last.Refused {
			text += fmt.Sprintf(" requesting %s, blocked by %s", l.key(last.Key), last.For[0].client())
		}
		if o, w := l.waiterOn(a, at); o != nil {
			text += fmt.Sprintf(" (was blocking %s on %s)", o.client(), l.key(w.Key))
		}
		return text
	case txnproto.Wounded:
		if o, w := l.waiterOn(a, at); o != nil {
			text += fmt.Sprintf(" by %s, which requested %s", o.client(), l.key(w.Key))
		}
		return text
	case txnproto.LockTimeout, clienthook.DeadlineAbort, clienthook.TimeoutAbort:
		return text
	case txnproto.Validation:
		if !a.requestedCommit() { // another transaction's commit aborted it, so its last operation is not the cause
			if o, key := l.overwriter(a, at); o != nil {
				text += fmt.Sprintf(" when %s committed a write to %s", o.client(), l.key(key))
			}
			return text
		}
	default:
	}
	if last != nil {
		for _, who := range last.For {
			if o := l.attempt(who.Txn); o != nil && o.commitTime() != 0 && o.commitTime() <= at {
				return text + " after " + who.client() + " committed"
			}
		}
	}
	if !a.KeyKnown {
		return text
	}
	text += " on " + l.key(a.Key)
	o := l.conflicting(a)
	if o == nil {
		return text
	}
	if done := o.commitTime(); done != 0 && done <= at {
		return text + fmt.Sprintf(" (%s committed %s earlier)", o.client(), short(at.Sub(done)))
	}
	s := o.access(a.Key, at)
	return text + fmt.Sprintf(" (%s by %s, %s earlier)", s.accessKind(), o.client(), short(at.Sub(s.Reached)))
}

// Quarrel returns the conflict that aborted the attempt: the key, and the other attempt or nil if that is unknown.
// If the description of the abort in Text names several keys, this key is the first of them.
func (l *Life) Quarrel(a *Attempt) (key txnproto.Key, who *Attempt, known bool) {
	at := a.abortTime()
	switch a.Reason {
	case txnproto.Deadlock, txnproto.Wounded:
		if last := a.lastWait(at); a.Reason == txnproto.Deadlock && last != nil && last.Refused {
			return last.Key, l.attempt(last.For[0].Txn), true
		}
		if o, w := l.waiterOn(a, at); o != nil {
			return w.Key, o, true
		}
		return 0, nil, false
	case txnproto.Validation:
		if !a.requestedCommit() {
			o, key := l.overwriter(a, at)
			return key, o, o != nil
		}
	default:
	}
	if !a.KeyKnown {
		return 0, nil, false
	}
	return a.Key, l.conflicting(a), true
}

// lastWait returns the attempt's last lock wait, provided that it ended within the last tenth of the time from the
// attempt's start to its abort at the given time. Otherwise it returns nil.
func (a *Attempt) lastWait(at event.Time) *Wait {
	if n := len(a.Waits); n > 0 && len(a.Waits[n-1].For) > 0 && at.Sub(a.Waits[n-1].End) < at.Sub(a.Begin)/10 {
		return &a.Waits[n-1]
	}
	return nil
}

// requestedCommit reports whether the attempt had requested its commit.
func (a *Attempt) requestedCommit() bool { return len(a.Steps) > 0 && a.Steps[len(a.Steps)-1].Commit }

// waiterOn returns the attempt that was waiting for the attempt a at the given time, and its wait. If there are
// several, it returns the one that began to wait last.
func (l *Life) waiterOn(a *Attempt, at event.Time) (who *Attempt, wait *Wait) {
	for _, o := range l.Others {
		for i := range o.Waits {
			w := &o.Waits[i]
			if w.Begin > at || w.End < at.Add(-at.Sub(a.Begin)/10) || wait != nil && w.Begin <= wait.Begin {
				continue
			}
			for _, x := range w.For {
				if x.Txn == a.Txn {
					who, wait = o, w
				}
			}
		}
	}
	return who, wait
}

// overwriter looks for an attempt that was committing at the given time and had written a key that the attempt a
// accessed. It returns that attempt and the key, or nil if there is none.
func (l *Life) overwriter(a *Attempt, at event.Time) (*Attempt, txnproto.Key) {
	for _, o := range l.Others {
		if done := o.commitTime(); done == 0 || !o.requestedCommit() || o.Steps[len(o.Steps)-1].Reached > at || done < a.Begin {
			continue
		}
		for i := range a.Steps {
			key := a.Steps[i].Key
			if s := o.access(key, at); s != nil && s.writes() && a.Steps[i].covers(key) {
				return o, key
			}
		}
	}
	return nil, 0
}

// conflicting returns the attempt that conflicted with the aborted attempt a on a.Key: either an attempt that was
// still active, or the last one to commit a conflicting access. It returns nil if none is known.
func (l *Life) conflicting(a *Attempt) *Attempt {
	at := a.abortTime()
	own := a.access(a.Key, at+1)
	var committed, open *Attempt
	for _, o := range l.Others {
		s := o.access(a.Key, at)
		if s == nil || !s.writes() && (own == nil || !own.writes()) || a.Reason == txnproto.TSOrder && o.TS < a.TS {
			continue
		}
		switch done := o.commitTime(); {
		case done == 0 && o.End <= at: // o had already aborted
		case o.End < a.Begin && (a.Reason == txnproto.NoWait || a.Reason == txnproto.WaitDie): // no longer holds the lock
		case done == 0 || done > at:
			open = o
		case committed == nil || done > committed.commitTime():
			committed = o
		}
	}
	switch a.Reason {
	case txnproto.Validation, txnproto.WriteConflict:
		return committed
	default:
		if open != nil {
			return open
		}
		return committed
	}
}
