package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/course/schedule"
)

// TimelineSVG draws the steps with the waits shaded. A lane's name has its timestamp, if one is given.
func TimelineSVG(protocol string, steps []Step, timestamps []schedule.Timestamp) string {
	var marks []schedule.RunMark
	for i := range steps {
		if s := &steps[i]; !s.ImplicitBegin() && s.Decision != Deferred && s.Decision != NotRun {
			marks = append(marks, schedule.RunMark{
				Txn: s.Txn, Text: s.Op.Short, Style: s.colour(), Waiting: s.Decision == Blocked && !s.Reason.OnlyWounds(),
				Caption: s.caption(), Label: strings.TrimSpace(s.Label + " " + s.Time),
			})
		}
	}
	names := map[schedule.Txn]string{}
	for _, ts := range timestamps {
		names[ts.Txn] = fmt.Sprintf("%v (TS %d)", ts.Txn, ts.Value)
	}
	name := func(t schedule.Txn) string { return cmp.Or(names[t], t.String()) }
	return schedule.NamedTimelineSVG("Execution under "+protocol, "one lane per transaction, time from left to right, waits shaded", name, marks)
}

// colour is the kind of operation whose colours the step has.
func (s *Step) colour() schedule.Kind {
	switch {
	case s.Decision == Committed:
		return schedule.Commit
	case s.Decision == Aborted, s.Decision == RolledBack, s.Decision == Unrecoverable:
		return schedule.Abort
	case s.Reason.OnlyWounds():
		return schedule.Begin // the operation itself runs in a later step
	case s.Op.Action.writes():
		return schedule.Write
	case s.Op.Action.reads():
		return schedule.Read
	default:
		return schedule.Begin
	}
}

// caption is what came of the step in a few words.
func (s *Step) caption() string {
	switch r := &s.Reason; s.Decision {
	case Blocked:
		switch blockers := r.Txns(false); {
		case r.OnlyWounds():
			return "wounds " + List(r.Txns(true))
		case len(blockers) == 0:
			return "blocks"
		case len(blockers) > 3:
			return "waits for " + strconv.Itoa(len(blockers)) + " transactions"
		default:
			return "waits for " + List(blockers) + " (" + cmp.Or(string(r.Item), "end") + ")"
		}
	case Aborted:
		if text := List(r.Comparisons); text != "" && len(text) <= 40 {
			return string(r.Kind) + ": " + text
		}
		return string(r.Kind)
	case Ignored, Unrecoverable:
		return string(s.Decision)
	case Computed:
		return s.computed()
	case Granted:
		if text := s.accessed(); len(text) <= 30 && !slices.ContainsFunc(s.Reads, Value.trivial) {
			return text
		}
	case Begun:
		if s.Attempt > 1 && s.Timestamp != s.FirstTimestamp {
			return fmt.Sprintf("attempt %d, TS %d", s.Attempt, s.Timestamp)
		}
		if s.Attempt > 1 {
			return "attempt " + strconv.Itoa(s.Attempt)
		}
	case Sequenced:
		return "position " + strconv.Itoa(s.Position)
	default:
	}
	return ""
}
