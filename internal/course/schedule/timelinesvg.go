package schedule

import (
	"fmt"
	"time"

	"interleave/internal/render/diagram"
)

// TimelineSVG draws the schedule with one lane per transaction. Operations are numbered boxes, with
// their times if the schedule has times. A long schedule continues in further bands.
func TimelineSVG(s *Schedule) string {
	plan := diagram.Plan{Title: "Schedule", About: "one lane per transaction, time from left to right"}
	if s.Name != "" {
		plan.Title += " " + s.Name
	}
	plan.Name = func(l diagram.Lane) string {
		if s.Timestamps == nil {
			return Txn(l).String()
		}
		return fmt.Sprintf("%v (TS %d)", Txn(l), s.Timestamp(Txn(l)))
	}
	for _, t := range s.Timestamps {
		plan.LongNames = append(plan.LongNames, plan.Name(diagram.Lane(t.Txn)))
	}
	for i, op := range s.Ops {
		m := diagram.Mark{Lane: diagram.Lane(op.Txn), Text: short(op), Style: boxStyle(op.Kind)}
		if s.Timed && (i == 0 || s.Ops[i-1].At != op.At) {
			m.Label = time.Duration(op.At).String()
		}
		plan.Marks = append(plan.Marks, m)
	}
	return plan.SVG()
}

// RunMark is one step of an executed schedule, as RunTimelineSVG shows it.
type RunMark struct {
	Txn  Txn
	Text string // in the box
	// Style colours the box as an operation of that kind.
	Style Kind
	// Waiting is set if the operation waits until the next mark of its transaction, or for ever if there is none.
	Waiting bool
	Label   string // above the box: the operation's position, or its time
	Caption string // below the box: whom it waits for, what it read, or why it was aborted
}

// RunTimelineSVG draws an executed schedule with one lane per transaction, a column for each step, and a
// shaded bar for each wait. A long schedule continues in further bands.
func RunTimelineSVG(title string, marks []RunMark) string {
	return NamedTimelineSVG(title, "one lane per transaction, time from left to right, waits shaded", Txn.String, marks)
}

// NamedTimelineSVG is RunTimelineSVG with other names for the lanes; about says what it shows.
func NamedTimelineSVG(title, about string, name func(Txn) string, marks []RunMark) string {
	all := make([]diagram.Mark, len(marks))
	for i, m := range marks {
		all[i] = diagram.Mark{Lane: diagram.Lane(m.Txn), Text: m.Text, Style: boxStyle(m.Style), Waiting: m.Waiting, Label: m.Label, Caption: m.Caption}
	}
	return diagram.Run(title, about, func(l diagram.Lane) string { return name(Txn(l)) }, all)
}

func boxStyle(k Kind) diagram.Style {
	switch k {
	case Read, Scan:
		return diagram.Read
	case Write, Insert, Delete:
		return diagram.Write
	case Commit:
		return diagram.Commit
	case Abort, RollbackTo:
		return diagram.Abort
	case Begin, Savepoint, Release, Compute:
		return diagram.Neutral
	default:
		panic(fmt.Sprintf("schedule: unknown kind %d", k))
	}
}
