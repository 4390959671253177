package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/render/label"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// The lanes of the picture of a request's life.
const (
	ownLane schedule.Txn = iota
	otherLane
)

// deedMark is a mark with its moment, by which the marks are ordered.
type deedMark struct {
	at event.Time
	schedule.RunMark
}

// mostDrawn is how many attempts the picture has: beyond them, those in the middle are
// left out.
const mostDrawn = 12

// SVG draws the request's life as an executed schedule is drawn: its attempts, what it waited
// for and why it was aborted, and below that what those in its way did. REQUIRES: the
// request began.
func (l *Life) SVG(title string) string {
	var marks []deedMark
	for i, a := range l.Own {
		if i >= mostDrawn/2 && i < len(l.Own)-mostDrawn/2 {
			if i == mostDrawn/2 {
				marks = append(marks, deedMark{a.Begin, schedule.RunMark{Txn: ownLane, Text: fmt.Sprintf("%d more attempts", len(l.Own)-mostDrawn), Style: schedule.Begin}})
			}
			continue
		}
		marks = append(marks, l.drawn(a)...)
	}
	// What others did before an attempt may have been before the last one's end, or in its way, too.
	slices.SortStableFunc(marks, func(x, y deedMark) int { return cmp.Compare(x.at, y.at) })
	marks = slices.Compact(marks)
	all := make([]schedule.RunMark, len(marks))
	for i := range marks {
		all[i] = marks[i].RunMark
	}
	name := func(t schedule.Txn) string {
		if t == ownLane {
			return l.Own[0].client()
		}
		return "conflicting"
	}
	title = fmt.Sprintf("Request %d of client %d, %s", l.Request, l.Own[0].Client, title)
	return schedule.NamedTimelineSVG(title, strings.Join(l.summary(layout.Styler{}), "; "), name, all)
}

// drawn returns the marks of one attempt and of those in its way.
func (l *Life) drawn(a *Attempt) []deedMark {
	var marks []deedMark
	add := func(at event.Time, m schedule.RunMark) { marks = append(marks, deedMark{at, m}) }
	add(a.Begin, schedule.RunMark{Txn: ownLane, Text: fmt.Sprintf("attempt %d", a.Number), Style: schedule.Begin, Label: clock(a.Begin)})
	seen := map[txnproto.TxnID]bool{}
	for i := range a.Waits {
		w := &a.Waits[i]
		if w.Refused || w.Lasted() < a.worthTelling(false) {
			continue
		}
		m := schedule.RunMark{Txn: ownLane, Text: "wait", Style: schedule.Begin, Waiting: true, Label: clock(w.Begin), Caption: short(w.Lasted()) + " for the epoch"}
		if s := a.access(w.Key, w.End+1); s != nil && len(w.For) > 0 {
			m.Text, m.Style = s.short(w.Key), s.style()
		}
		if len(w.For) > 0 {
			m.Caption = short(w.Lasted()) + " for " + w.For[0].client()
			if o := l.attempt(w.For[0].Txn); o != nil && !seen[o.Txn] {
				seen[o.Txn] = true
				marks = append(marks, o.inTheWay(w.Key, w.Begin, w.End)...)
			}
		}
		add(w.Begin, m)
	}
	at := a.stopped()
	key, o, known := l.Quarrel(a)
	if a.Ending == Aborted && o != nil && !seen[o.Txn] {
		marks = append(marks, o.inTheWay(key, at, at)...)
	}
	end := schedule.RunMark{Txn: ownLane, Text: "commit", Style: schedule.Commit, Label: clock(a.End)}
	switch a.Ending {
	case Committed:
	case Aborted:
		end.Text, end.Style, end.Caption, end.Label = "abort", schedule.Abort, label.Reason(a.Reason), clock(at)
		if known {
			end.Caption += fmt.Sprintf(" on key %d", key)
		}
	case RolledBack:
		end.Text, end.Style = "rollback", schedule.Abort
	case Unfinished:
		end.Text, end.Style = "active", schedule.Begin
	default:
		panic("timeline: unknown ending")
	}
	if a.Ending != Aborted {
		at = a.End
	}
	add(at, end)
	return marks
}

// inTheWay returns what the attempt did with a key before a time, and its commit if that came
// by another.
func (a *Attempt) inTheWay(key txnproto.Key, before, by event.Time) []deedMark {
	var marks []deedMark
	if s := a.access(key, before); s != nil {
		marks = append(marks, deedMark{s.Reached, schedule.RunMark{
			Txn: otherLane, Text: s.short(key), Style: s.style(), Label: clock(s.Reached), Caption: a.client(),
		}})
	}
	if done := a.decided(); done != 0 && done <= by {
		marks = append(marks, deedMark{done, schedule.RunMark{
			Txn: otherLane, Text: "commit", Style: schedule.Commit, Label: clock(done), Caption: a.client(),
		}})
	}
	return marks
}

// short writes the step as a schedule has it, for one of its keys.
func (s *Step) short(key txnproto.Key) string {
	switch s.style() {
	case schedule.Write:
		return fmt.Sprintf("w(%d)", key)
	default:
		return fmt.Sprintf("r(%d)", key)
	}
}

func (s *Step) style() schedule.Kind {
	if s.writes() {
		return schedule.Write
	}
	return schedule.Read
}

// clock writes a moment.
func clock(at event.Time) string { return fmt.Sprintf("%.1f ms", float64(at)/1e6) }
