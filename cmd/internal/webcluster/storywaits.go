package webcluster

import (
	"fmt"
	"slices"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
)

func (s *teller) addDoubts() {
	for _, d := range s.doubts {
		for _, h := range d.Holders {
			label := "in doubt"
			if holding := s.holding(h.DoubtBegan); holding != "" {
				label += ", " + holding
			}
			s.bars = append(s.bars, Bar{Span: s.span(h.Span), Lane: s.lane(runevent.AtReplica(h.Replica)), InDoubt: true, Label: label})
		}
	}
}

// addWaits adds the transaction's own waits, and the longest wait of another client for it.
func (s *teller) addWaits() {
	var longest *replay.Wait
	for _, w := range s.joinedWaits() {
		switch other := s.transaction.transaction(w.Txn); {
		case !s.window.overlaps(s.span(w.Span)) || other == nil:
		case w.Txn == s.Txn:
			s.addOwnWait(&w)
		case other.Client != s.Client && (longest == nil || s.span(w.Span).length() > s.span(longest.Span).length()):
			longest = &w
		}
	}
	if longest == nil {
		return
	}
	s.waiter = s.transaction.transaction(longest.Txn)
	lane := s.lane(runevent.AtClient(s.waiter.Client))
	s.bars = append(s.bars, Bar{Span: s.span(longest.Span), Lane: lane, Label: fmt.Sprintf("%v waits for %s", longest.Txn, s.awaited(longest.WaitBegan))})
	if longest.Granted && s.covers(longest.End) {
		s.add(longest.End, Step{
			Title: fmt.Sprintf("%v can continue.", longest.Txn), Label: fmt.Sprint(longest.Txn, " continues"), Marks: []Mark{{At: longest.End, Lane: lane, Shape: dot}},
			Text: fmt.Sprintf("It has waited %s for %v on %v, because it needs %s.", lengthText(longest.End-longest.Begin), list(longest.For), longest.Shard, s.awaited(longest.WaitBegan)),
		})
	}
}

// joinedWaits returns the waits of the transaction and for it. It joins those that differ only in the other transactions
// that they are for. A joined wait for the transaction is for all of those.
func (s *teller) joinedWaits() (all []replay.Wait) {
	for _, w := range s.Waits {
		if w.Txn != s.Txn && !slices.Contains(w.For, s.Txn) {
			continue
		}
		// A leader that is paused or cut off keeps a wait after its client has given up.
		if waiter := s.transaction.transaction(w.Txn); waiter != nil && waiter.Attempt.End < w.End {
			w.End, w.Granted = waiter.Attempt.End, false
		}
		if w.End < w.Begin {
			continue
		}
		if earlier := find(all, func(e *replay.Wait) bool {
			return e.Txn == w.Txn && e.Replica == w.Replica && e.Key == w.Key && e.End == w.Begin
		}); earlier != nil {
			earlier.End, earlier.Granted = w.End, w.Granted
			if w.Txn != s.Txn {
				earlier.For = slices.Compact(slices.Sorted(slices.Values(slices.Concat(earlier.For, w.For))))
			}
		} else {
			all = append(all, w)
		}
	}
	return all
}

func (s *teller) addOwnWait(w *replay.Wait) {
	awaited := s.awaited(w.WaitBegan)
	s.bars = append(s.bars, Bar{Span: s.span(w.Span), Lane: s.lane(runevent.AtClient(s.Client)), Label: "waits for " + awaited})
	if !s.covers(w.Begin) {
		return
	}
	text := "The shard’s concurrency control holds it back."
	if len(w.For) > 0 {
		text = fmt.Sprintf("It conflicts with %s.", list(w.For))
	}
	for _, txn := range w.For {
		if other := s.transaction.transaction(txn); other != nil && other.doubtAt(w.Replica, w.Begin) != nil {
			text = sentences(text, fmt.Sprintf("%v is in doubt there.", txn))
		}
	}
	s.add(w.Begin, Step{Title: fmt.Sprintf("%v waits for %s on %v.", s.Txn, awaited, w.Shard), Text: text})
}
