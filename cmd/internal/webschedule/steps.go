package webschedule

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// traceRun is a run in the form of package trace.
type traceRun struct {
	steps      []trace.Step
	spans      []*Span              // of the operations
	timestamps []schedule.Timestamp // nil if they decide nothing
	explained  string               // the title of the explanations, or "" if the state has all that they say
}

// convert returns the run's lanes and steps.
func (t traceRun) convert() Run {
	var run Run
	txns := t.txns()
	for _, txn := range txns {
		lane := Lane{Name: txn.String()}
		if at := slices.IndexFunc(t.timestamps, func(ts schedule.Timestamp) bool { return ts.Txn == txn }); at >= 0 {
			lane.Detail = fmt.Sprintf("TS %d", t.timestamps[at].Value)
		}
		run.Lanes = append(run.Lanes, lane)
	}
	panels := panelsOf(t.steps)
	var waits []stepWaits
	blocked := make([]bool, len(txns))
	for i := range t.steps {
		s := &t.steps[i]
		if s.ImplicitBegin() || i+1 < len(t.steps) && abortsRequester(s, &t.steps[i+1]) {
			continue
		}
		step := t.step(i)
		step.Lane = slices.Index(txns, s.Txn)
		step.Waiting = otherLanes(blocked, step.Lane)
		blocked[step.Lane] = s.Decision == trace.Blocked || s.Decision == trace.Deferred
		state, victim := s.State, noVictim
		if isDeadlockVictim(s) && s.Before != nil {
			state, victim = s.Before, step.Lane // The state before the abort still has the cycle.
		}
		if state != nil {
			step.State = panels.tables(state, s)
			waits = append(waits, stepWaits{laneWaits(state.Waits, txns), victim})
		}
		if t.explained != "" {
			step.State = append(step.State, linesTable(t.explained, s.Explanation, "None."))
		}
		run.Steps = append(run.Steps, step)
	}
	if len(waits) == len(run.Steps) {
		run.addWaitsFor(waits, panels.locks && !panels.versions)
	}
	run.number()
	return run
}

func (t traceRun) txns() (txns []schedule.Txn) {
	for i := range t.steps {
		txns = appendNew(txns, t.steps[i].Txn)
	}
	slices.Sort(txns)
	return txns
}

func isDeadlockVictim(s *trace.Step) bool {
	return s.Decision == trace.Aborted && s.Reason.Kind.Is(txnproto.Deadlock)
}

// abortsRequester reports whether a wait closes a deadlock whose victim is the waiter. The view shows that as one step.
func abortsRequester(s, next *trace.Step) bool {
	return s.Decision == trace.Blocked && s.Reason.Cycle != nil && isDeadlockVictim(next) && next.Txn == s.Txn
}

// step converts all of step i that does not depend on the lanes.
func (t traceRun) step(i int) Step {
	s := &t.steps[i]
	step := Step{Number: s.Number, Op: s.Op.Short, Sentence: tracefmt.Sentence(t.steps, i), NotRun: s.Decision == trace.NotRun}
	step.Outcome, step.Tone = outcomeOf(s)
	switch {
	case s.Attempt > 1:
		step.Again = fmt.Sprintf("attempt %d", s.Attempt)
	case s.Resumed && s.Decision != trace.Aborted && s.Decision != trace.NotRun:
		step.Again = "resumed"
	}
	switch {
	case s.Reason.Cycle != nil:
		step.Lead = "Deadlock"
	case s.Number > len(t.spans):
		step.Lead = "Implicit commit"
	}
	if s.Number > 0 && s.Number <= len(t.spans) {
		step.Span = t.spans[s.Number-1]
	}
	if s.Reason.Intersections != nil {
		step.Output = intersectionTable(s.Reason.Intersections)
	}
	return step
}

// outcomeOf says in a few words what came of a step.
func outcomeOf(s *trace.Step) (string, Tone) {
	switch r := &s.Reason; {
	case r.OnlyWounds():
		return "wounds " + trace.List(r.Txns(true)), Waits
	case s.Decision == trace.Blocked && r.Blockers != nil:
		return "waits for " + trace.List(r.Txns(false)), Waits
	case s.Decision == trace.Blocked:
		return "waits", Waits
	case s.Decision == trace.Deferred:
		return "deferred", Waits
	case s.Decision == trace.Aborted, s.Decision == trace.Unrecoverable:
		return string(s.Decision), Bad
	case s.Decision == trace.Committed, s.Decision == trace.Valid:
		return string(s.Decision), Good
	case s.Finishes:
		return "finishes", Good
	case r.Kind == trace.MissingLock:
		return "without its lock", Bad
	case r.Kind == trace.MissingIntention, r.Kind == trace.LockedChild:
		return "not allowed", Bad
	case r.Kind == trace.PrivateCopy:
		return cmp.Or(valueOf(s), string(s.Op.Action)+"s") + " privately", Neutral
	case s.Decision == trace.Sequenced:
		return "position " + strconv.Itoa(s.Position), Neutral
	default:
		return cmp.Or(valueOf(s), strings.ReplaceAll(string(s.Decision), "-", " ")), Neutral
	}
}

// valueOf returns what a step has read, written or computed, or "" if that is unknown.
func valueOf(s *trace.Step) string {
	switch {
	case s.Result != nil:
		return "= " + s.Result.Number()
	case s.Wrote != nil && s.Wrote.Number() != "":
		return "writes " + s.Wrote.Number()
	case s.Op.Action == trace.Scan && s.Decision == trace.Granted:
		rows := slices.DeleteFunc(slices.Clone(s.Reads), func(v trace.Value) bool { return v.State == trace.Absent || v.State == trace.Skipped })
		return "reads " + countRows(len(rows))
	case len(s.Reads) != 1:
		return ""
	case s.Reads[0].Number() != "":
		return "reads " + s.Reads[0].Number()
	case s.Reads[0].Writer != nil && s.Reads[0].State == trace.Unknown:
		return "reads from " + s.Reads[0].Writer.String()
	default:
		return ""
	}
}

func countRows(n int) string {
	if n == 1 {
		return "1 row"
	}
	return strconv.Itoa(n) + " rows"
}

// otherLanes returns the blocked lanes except one.
func otherLanes(blocked []bool, except int) (lanes []int) {
	for lane, is := range blocked {
		if is && lane != except {
			lanes = append(lanes, lane)
		}
	}
	return lanes
}

func laneWaits(edges []schedule.WaitEdge, txns []schedule.Txn) (waits []wait) {
	for _, e := range edges {
		waits = append(waits, wait{slices.Index(txns, e.From), slices.Index(txns, e.To), e.Over})
	}
	return waits
}

// number sets the steps' IDs and positions. An operation's first step is not one that comes again.
func (r *Run) number() {
	seen := map[int]bool{0: true}
	last, since := 0, 0
	for i := range r.Steps {
		s := &r.Steps[i]
		if seen[s.Number] {
			since++
			s.ID = fmt.Sprintf("%d.%d", last, since)
			continue
		}
		seen[s.Number], last, since = true, s.Number, 0
		if s.ID = strconv.Itoa(s.Number); s.Again == "resumed" {
			s.Again = ""
		}
	}
	r.setPositions()
}

// setPositions counts by the highest operation reached so far, which a step of an earlier operation follows.
func (r *Run) setPositions() {
	count, reached := 0, 0
	for i := range r.Steps {
		count = max(count, r.Steps[i].Number)
	}
	for i := range r.Steps {
		s := &r.Steps[i]
		reached = max(reached, s.Number)
		s.Position, s.Moment = fmt.Sprintf("After step %d", reached), fmt.Sprintf("after step %d", reached)
		switch {
		case reached == 0:
			s.Position, s.Moment = "Before step 1", "before step 1"
		case s.Number == reached:
			s.Position = strings.TrimSuffix(fmt.Sprintf("Step %d of %d, %s", reached, count, s.Again), ", ")
			s.Moment = fmt.Sprintf("at step %d", reached)
		case s.Number == 0:
		case s.Again == "resumed":
			s.Position += fmt.Sprintf(": step %d resumes", s.Number)
		case s.Again == "":
			s.Position += fmt.Sprintf(": the outcome of step %d", s.Number)
		default:
			s.Position += fmt.Sprintf(": %s of step %d", s.Again, s.Number)
		}
	}
}
