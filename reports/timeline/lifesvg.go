package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/kernel/event"
	"interleave/reports/internal/diagram"
	"interleave/reports/render/label"
	"interleave/txnproto"
)

// The lanes in the picture of a request.
const (
	ownLane diagram.Lane = iota
	otherLane
)

// timedMark is a mark with the time by which marks are sorted.
type timedMark struct {
	at event.Time
	diagram.Mark
}

// maxDrawn is the maximum number of attempts in the picture. Those in the middle are omitted.
const maxDrawn = 12

// SVG draws the request as a schedule diagram with two lanes. One lane has the request's attempts, waits and
// aborts, and the other has the conflicting operations of other requests. REQUIRES: the request began.
func (l *Life) SVG(title string) string {
	var marks []timedMark
	for i, a := range l.Own {
		if i >= maxDrawn/2 && i < len(l.Own)-maxDrawn/2 {
			if i == maxDrawn/2 {
				marks = append(marks, timedMark{a.Begin, diagram.Mark{Lane: ownLane, Text: fmt.Sprintf("%d more attempts", len(l.Own)-maxDrawn), Style: diagram.Neutral}})
			}
			continue
		}
		marks = append(marks, l.marksOf(a)...)
	}
	// Sort the marks, because a conflicting operation may precede the end of the previous attempt. Remove
	// duplicates, because the operation may conflict with that attempt too.
	slices.SortStableFunc(marks, func(x, y timedMark) int { return cmp.Compare(x.at, y.at) })
	marks = slices.Compact(marks)
	all := make([]diagram.Mark, len(marks))
	for i := range marks {
		all[i] = marks[i].Mark
	}
	name := func(t diagram.Lane) string {
		if t == ownLane {
			return l.Own[0].client()
		}
		return "conflicting"
	}
	title = fmt.Sprintf("Request %d of client %d, %s", l.Request, l.Own[0].Client, title)
	return diagram.Run(title, strings.Join(l.summary(layout.Styler{}), "; "), name, all)
}

// marksOf returns the marks of one attempt, and of the attempts that conflicted with it.
func (l *Life) marksOf(a *Attempt) []timedMark {
	var marks []timedMark
	add := func(at event.Time, m diagram.Mark) { marks = append(marks, timedMark{at, m}) }
	add(a.Begin, diagram.Mark{Lane: ownLane, Text: fmt.Sprintf("attempt %d", a.Number), Style: diagram.Neutral, Label: clock(a.Begin)})
	seen := map[txnproto.TxnID]bool{}
	for i := range a.Waits {
		w := &a.Waits[i]
		if w.Refused || w.Lasted() < a.minShownWait(false) {
			continue
		}
		m := diagram.Mark{Lane: ownLane, Text: "wait", Style: diagram.Neutral, Waiting: true, Label: clock(w.Begin), Caption: short(w.Lasted()) + " for " + w.awaited()}
		if s := a.access(w.Key, w.End+1); s != nil && len(w.For) > 0 {
			m.Text, m.Style = s.short(w.Key), s.style()
		}
		if len(w.For) > 0 {
			m.Caption = short(w.Lasted()) + " for " + w.For[0].client()
			if o := l.attempt(w.For[0].Txn); o != nil && !seen[o.Txn] {
				seen[o.Txn] = true
				marks = append(marks, o.conflictMarks(w.Key, w.Begin, w.End)...)
			}
		}
		add(w.Begin, m)
	}
	at := a.abortTime()
	key, o, known := l.Quarrel(a)
	if a.Ending == Aborted && o != nil && !seen[o.Txn] {
		marks = append(marks, o.conflictMarks(key, at, at)...)
	}
	end := diagram.Mark{Lane: ownLane, Text: "commit", Style: diagram.Commit, Label: clock(a.End)}
	switch a.Ending {
	case Committed:
	case Aborted:
		end.Text, end.Style, end.Caption, end.Label = "abort", diagram.Abort, label.Reason(a.Reason), clock(at)
		if known {
			end.Caption += fmt.Sprintf(" on key %d", key)
		}
	case RolledBack:
		end.Text, end.Style = "rollback", diagram.Abort
	case Unfinished:
		end.Text, end.Style = "active", diagram.Neutral
	default:
		panic("timeline: unknown ending")
	}
	if a.Ending != Aborted {
		at = a.End
	}
	add(at, end)
	return marks
}

// conflictMarks returns up to two marks for the attempt. One is for its access to key, if that happened earlier
// than the argument before. The other is for its commit, if that happened no later than the argument by.
func (a *Attempt) conflictMarks(key txnproto.Key, before, by event.Time) []timedMark {
	var marks []timedMark
	if s := a.access(key, before); s != nil {
		marks = append(marks, timedMark{s.Reached, diagram.Mark{
			Lane: otherLane, Text: s.short(key), Style: s.style(), Label: clock(s.Reached), Caption: a.client(),
		}})
	}
	if done := a.commitTime(); done != 0 && done <= by {
		marks = append(marks, timedMark{done, diagram.Mark{
			Lane: otherLane, Text: "commit", Style: diagram.Commit, Label: clock(done), Caption: a.client(),
		}})
	}
	return marks
}

// short formats the step's access to one key in schedule notation, such as r(7).
func (s *Step) short(key txnproto.Key) string {
	switch s.style() {
	case diagram.Write:
		return fmt.Sprintf("w(%d)", key)
	default:
		return fmt.Sprintf("r(%d)", key)
	}
}

func (s *Step) style() diagram.Style {
	if s.writes() {
		return diagram.Write
	}
	return diagram.Read
}

// clock formats a point in time.
func clock(at event.Time) string { return fmt.Sprintf("%.1f ms", float64(at)/1e6) }
