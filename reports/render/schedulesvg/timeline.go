package schedulesvg

import (
	"fmt"
	"time"

	"interleave/reports/internal/diagram"
	"interleave/txnproto/schedule"
)

// Timeline draws the schedule with one lane per transaction. Operations are numbered boxes, with
// their times if the schedule has times. A long schedule continues in further bands.
func Timeline(s *schedule.Schedule) string {
	plan := diagram.Plan{Title: "Schedule", About: "one lane per transaction, time from left to right"}
	if s.Name != "" {
		plan.Title += " " + s.Name
	}
	plan.Name = func(l diagram.Lane) string {
		if s.Timestamps == nil {
			return schedule.Txn(l).String()
		}
		return fmt.Sprintf("%v (TS %d)", schedule.Txn(l), s.Timestamp(schedule.Txn(l)))
	}
	for _, t := range s.Timestamps {
		plan.LongNames = append(plan.LongNames, plan.Name(diagram.Lane(t.Txn)))
	}
	for i, op := range s.Ops {
		m := diagram.Mark{Lane: diagram.Lane(op.Txn), Text: schedule.ShortName(op.String(), op.Txn), Style: boxStyle(op.Kind)}
		if s.Timed && (i == 0 || s.Ops[i-1].At != op.At) {
			m.Label = time.Duration(op.At).String()
		}
		plan.Marks = append(plan.Marks, m)
	}
	return plan.SVG()
}

// Mark is one step of an executed schedule.
type Mark struct {
	Txn  schedule.Txn
	Text string // in the box
	// Style colours the box as an operation of that kind.
	Style schedule.Kind
	// Waiting is set if the operation waits until the next mark of its transaction, or for ever if there is none.
	Waiting bool
	Label   string // above the box: the operation's position, or its time
	Caption string // below the box: whom it waits for, what it read, or why it was aborted
}

// Execution draws an executed schedule with one lane per transaction, a column for each step, and a shaded bar for each
// wait. A long schedule continues in further bands.
func Execution(title string, name func(schedule.Txn) string, marks []Mark) string {
	const about = "one lane per transaction, time from left to right, waits shaded"
	all := make([]diagram.Mark, len(marks))
	for i, m := range marks {
		all[i] = diagram.Mark{Lane: diagram.Lane(m.Txn), Text: m.Text, Style: boxStyle(m.Style), Waiting: m.Waiting, Label: m.Label, Caption: m.Caption}
	}
	return diagram.Run(title, about, func(l diagram.Lane) string { return name(schedule.Txn(l)) }, all)
}

func boxStyle(k schedule.Kind) diagram.Style {
	switch k {
	case schedule.Read, schedule.Scan:
		return diagram.Read
	case schedule.Write, schedule.Insert, schedule.Delete:
		return diagram.Write
	case schedule.Commit:
		return diagram.Commit
	case schedule.Abort, schedule.RollbackTo:
		return diagram.Abort
	case schedule.Begin, schedule.Savepoint, schedule.Release, schedule.Compute:
		return diagram.Neutral
	default:
		panic(fmt.Sprintf("schedulesvg: unknown kind %d", k))
	}
}
