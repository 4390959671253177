package tracefmt

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/reports/render/schedulesvg"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

// TimelineSVG draws the steps with the waits shaded. A lane's name has its timestamp, if one is given.
func TimelineSVG(protocol string, steps []trace.Step, timestamps []schedule.Timestamp) string {
	var marks []schedulesvg.Mark
	for i := range steps {
		if s := &steps[i]; !s.ImplicitBegin() && s.Decision != trace.Deferred && s.Decision != trace.NotRun {
			marks = append(marks, schedulesvg.Mark{
				Txn: s.Txn, Text: s.Op.Short, Style: colour(s), Waiting: s.Decision == trace.Blocked && !s.Reason.OnlyWounds(),
				Caption: caption(s), Label: strings.TrimSpace(s.Label + " " + s.Time),
			})
		}
	}
	names := map[schedule.Txn]string{}
	for _, ts := range timestamps {
		names[ts.Txn] = fmt.Sprintf("%v (TS %d)", ts.Txn, ts.Value)
	}
	name := func(t schedule.Txn) string { return cmp.Or(names[t], t.String()) }
	return schedulesvg.Execution("Execution under "+protocol, name, marks)
}

// colour is the kind of operation whose colours the step has.
func colour(s *trace.Step) schedule.Kind {
	switch {
	case s.Decision == trace.Committed:
		return schedule.Commit
	case s.Decision == trace.Aborted, s.Decision == trace.RolledBack, s.Decision == trace.Unrecoverable:
		return schedule.Abort
	case s.Reason.OnlyWounds():
		return schedule.Begin // the operation itself runs in a later step
	case s.Op.Action.Writes():
		return schedule.Write
	case s.Op.Action.Reads():
		return schedule.Read
	default:
		return schedule.Begin
	}
}

// caption is what came of the step in a few words.
func caption(s *trace.Step) string {
	switch r := &s.Reason; s.Decision {
	case trace.Blocked:
		switch blockers := r.Txns(false); {
		case r.OnlyWounds():
			return "wounds " + trace.List(r.Txns(true))
		case len(blockers) == 0:
			return "blocks"
		case len(blockers) > 3:
			return "waits for " + strconv.Itoa(len(blockers)) + " transactions"
		default:
			return "waits for " + trace.List(blockers) + " (" + cmp.Or(string(r.Item), "end") + ")"
		}
	case trace.Aborted:
		if text := trace.List(r.Comparisons); text != "" && len(text) <= 40 {
			return string(r.Kind) + ": " + text
		}
		return string(r.Kind)
	case trace.Ignored, trace.Unrecoverable:
		return string(s.Decision)
	case trace.Computed:
		return computed(s)
	case trace.Granted:
		if text := accessed(s); len(text) <= 30 && !slices.ContainsFunc(s.Reads, isTrivial) {
			return text
		}
	case trace.Begun:
		if s.Attempt > 1 && s.Timestamp != s.FirstTimestamp {
			return fmt.Sprintf("attempt %d, TS %d", s.Attempt, s.Timestamp)
		}
		if s.Attempt > 1 {
			return "attempt " + strconv.Itoa(s.Attempt)
		}
	case trace.Sequenced:
		return "position " + strconv.Itoa(s.Position)
	default:
	}
	return ""
}
