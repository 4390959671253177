package sessions

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/workloads/sql"
)

// comparePlans replays an interleaving under each plan that the server may choose instead, and adds a
// caveat for those that give another result.
func (r *Result) comparePlans(plans []sql.OtherPlan, replay func(sql.OtherPlan) (*run, error)) error {
	for _, plan := range plans {
		for more := true; more; {
			other, err := replay(plan)
			if err != nil {
				return fmt.Errorf("%s: %w", plan.Change, err)
			}
			if difference := r.difference(other.out); difference != "" {
				r.addPlanCaveat(&plan, difference)
				break
			}
			plan, more = other.db.NextPlan()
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

// difference says how another run of the same interleaving ended otherwise, or returns "".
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
	events := slices.Clone(r.Events)
	slices.SortStableFunc(events, func(a, b Event) int { return strings.Compare(a.Session, b.Session) })
	var all []string
	for _, e := range events {
		if e.Waits == waits {
			rows := slices.SortedFunc(slices.Values(toTheSecond(e.Rows)), slices.Compare)
			all = append(all, fmt.Sprintf("%q %q %q %q %q", e.Session, e.Text, e.Tag, e.Code, rows))
		}
	}
	return all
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
