package stepwise

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/txnproto/schedule"
)

// TimelineSVG returns the executed schedule as a picture, waiting times shaded.
func (r *Result) TimelineSVG() string {
	var marks []schedule.RunMark
	for i := range r.Steps {
		s := &r.Steps[i]
		if !shownStep(s) || s.Event == StepBegun && s.Number == 0 && s.Attempt == 1 {
			continue
		}
		m := schedule.RunMark{
			Txn: s.Txn, Text: s.short(), Style: s.style(), Waiting: s.Event == StepWaits && !s.onlyWounds(), Caption: s.caption(),
		}
		if s.Number > 0 {
			m.Label = strconv.Itoa(s.Number)
		}
		if r.schedule != nil && r.schedule.Timed {
			m.Label = strings.TrimSpace(m.Label + " " + roundTime(s))
		}
		marks = append(marks, m)
	}
	names := map[schedule.Txn]string{}
	for _, ts := range r.firstTimestamps() {
		names[ts.Txn] = fmt.Sprintf("%v (TS %d)", ts.Txn, ts.Value)
	}
	name := func(t schedule.Txn) string { return cmp.Or(names[t], t.String()) }
	return schedule.NamedTimelineSVG("Execution under "+r.Protocol, "one lane per transaction, time from left to right, waits shaded", name, marks)
}

// style is the kind of operation whose colours the step has.
func (s *Step) style() schedule.Kind {
	switch s.Event {
	case StepBegun, StepMarked, StepPlaced, StepComputed:
		return schedule.Begin
	case StepCommitted:
		return schedule.Commit
	case StepAborted, StepRolledBack:
		return schedule.Abort
	case StepGranted, StepWaits:
		switch {
		case s.onlyWounds():
			return schedule.Begin // the operation itself runs in a later step
		case s.source == nil:
			return schedule.Begin // a predeclared lock
		case s.source.Kind.Writes():
			return schedule.Write
		case s.source.Kind.Reads():
			return schedule.Read
		default:
			return schedule.Begin // a begin, or a commit that waits
		}
	default:
		panic("stepwise: unknown event " + string(s.Event))
	}
}

// caption is what came of the step in a few words.
func (s *Step) caption() string {
	switch s.Event {
	case StepWaits:
		if s.onlyWounds() {
			return "wounds " + schedule.JoinTxns(s.wounds, ", ")
		}
		switch blockers := s.blockers(); {
		case len(blockers) == 0:
			return "blocks"
		case len(blockers) > 3:
			return "waits for " + strconv.Itoa(len(blockers)) + " transactions"
		default:
			return "waits for " + schedule.JoinTxns(blockers, ", ") + " (" + s.Over + ")"
		}
	case StepAborted:
		if s.Comparison != "" && len(s.Comparison) <= 40 {
			return s.Reason + ": " + s.Comparison
		}
		return s.Reason
	case StepComputed:
		return s.computed()
	case StepGranted:
		known := !slices.ContainsFunc(s.Reads, func(x ItemRead) bool { return x.State == stateUnknown && x.From == sourceInitial })
		if d := s.done(); len(d) <= 30 && known {
			return d
		}
		return ""
	case StepBegun:
		if s.Attempt > 1 && s.Timestamp != s.first {
			return fmt.Sprintf("attempt %d, TS %d", s.Attempt, s.Timestamp)
		}
		if s.Attempt > 1 {
			return "attempt " + strconv.Itoa(s.Attempt)
		}
		return ""
	case StepPlaced:
		return "position " + strconv.Itoa(s.Place)
	case StepMarked, StepCommitted, StepRolledBack:
		return ""
	default:
		panic("stepwise: unknown event " + string(s.Event))
	}
}
