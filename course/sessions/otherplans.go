package sessions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/sim/stepwise/trace"
	"interleave/workloads/sql"
)

// comparePlans replays the interleaving under each plan that the server may choose instead, and adds a
// caveat for those that give another result.
func (r *run) comparePlans() error {
	c := r.config
	for _, c.plan = range r.db.OtherPlans() {
		for more := true; more; {
			other, err := c.simulate(r.result.Order)
			if err != nil {
				return fmt.Errorf("%s: %w", c.plan.Change, err)
			}
			if difference := r.result.difference(other.result); difference != "" {
				r.result.addPlanCaveat(&c.plan, difference)
				break
			}
			c.plan, more = other.db.NextPlan()
		}
	}
	return nil
}

func (r *Result) addPlanCaveat(plan *sql.OtherPlan, difference string) {
	if plan.ScansTables() {
		r.PlanCaveat = plan.Caveat
	}
	if !slices.Contains(r.Notes, plan.Caveat) {
		r.Notes = append(r.Notes, plan.Caveat)
	}
	if outcome := plan.Change + ", " + difference; !slices.Contains(r.OtherPlans, outcome) {
		r.OtherPlans = append(r.OtherPlans, outcome)
	}
}

// difference says how another run of the same interleaving differs, or returns "".
func (r *Result) difference(other *Result) string {
	errors := slices.Sorted(slices.Values(other.Errors()))
	sameErrors := slices.Equal(errors, slices.Sorted(slices.Values(r.Errors())))
	switch {
	case !sameErrors && errors == nil:
		return "no statement fails"
	case !sameErrors:
		return strings.Join(errors, "; ")
	case !slices.EqualFunc(r.Final, other.Final, sameToTheSecond):
		return "the final state differs"
	case !slices.Equal(r.replies(false), other.replies(false)):
		return "statements have other results"
	case !slices.Equal(r.replies(true), other.replies(true)):
		return "other statements wait"
	default:
		return ""
	}
}

// replies lists the waits or the results of each session's statements. It ignores the order of rows,
// and that of different sessions.
func (r *Result) replies(waits bool) []string {
	bySession := make([][]string, len(r.SessionNames))
	for i := range r.Trace {
		s := &r.Trace[i]
		if blocked := s.Decision == trace.Blocked; blocked != waits {
			continue
		}
		reply := cmp.Or(s.Reply, &trace.Reply{})
		rows := slices.SortedFunc(slices.Values(toTheSecond(reply.Rows)), slices.Compare)
		bySession[s.Txn] = append(bySession[s.Txn], fmt.Sprintf("%d %q %q %q %q", s.Txn, s.Op.Text, reply.Tag, reply.Code, rows))
	}
	return slices.Concat(bySession...)
}

func sameToTheSecond(a, b Table) bool {
	return sameRows(Table{Rows: toTheSecond(a.Rows)}, Table{Rows: toTheSecond(b.Rows)})
}

// toTheSecond drops the fractions and zones of timestamps, because each plan takes its own time.
func toTheSecond(rows [][]string) [][]string {
	coarse := make([][]string, len(rows))
	for i, row := range rows {
		for _, value := range row {
			if n := len(time.DateTime); len(value) > n {
				if _, err := time.Parse(time.DateTime, value[:n]); err == nil {
					value = value[:n]
				}
			}
			coarse[i] = append(coarse[i], value)
		}
	}
	return coarse
}

// NotesOf returns the distinct notes of several interleavings.
func NotesOf(all []*Result) []string {
	var notes []string
	for _, r := range all {
		for _, n := range r.Notes {
			if !slices.Contains(notes, n) {
				notes = append(notes, n)
			}
		}
	}
	return notes
}
