package sessions

import (
	"slices"

	"interleave/sim/stepwise/trace"
)

// noteTiming warns if PostgreSQL resolves a soft deadlock differently at typing speed. Which queue it
// reorders depends on whose check finds the cycle: the first waiter's if the statements are milliseconds
// apart, as here, and the last waiter's if they are more than deadlock_timeout apart.
func (r *run) noteTiming() error {
	if r.bench.Cluster.Control().Extra["soft-deadlocks"] == 0 || r.params.Duration("deadlock_timeout") == 0 {
		return nil
	}
	c := r.config
	c.params = c.params.With("deadlock_timeout", "0s")
	slow, err := c.simulate(r.result.Order)
	if err != nil {
		return err
	}
	waited := slices.DeleteFunc(r.result.completions(), func(c completion) bool { return !c.resumed })
	others := slices.DeleteFunc(slow.result.completions(), func(c completion) bool { return !slices.ContainsFunc(waited, c.sameStatement) })
	for i := range min(len(waited), len(others)) {
		if !waited[i].sameStatement(others[i]) {
			r.result.Notes = append(r.result.Notes, "the grant order after this soft deadlock depends on timing: at typing speed, "+
				others[i].session+"'s wait ends before "+waited[i].session+"'s (--param deadlock_timeout=0s)")
			break
		}
	}
	return nil
}

// completion is the end of a session's nth statement.
type completion struct {
	session string
	n       int
	resumed bool
}

func (c completion) sameStatement(o completion) bool { return c.session == o.session && c.n == o.n }

// completions lists the statements in the order in which they have ended.
func (r *Result) completions() (all []completion) {
	counts := make([]int, len(r.SessionNames))
	for i := range r.Trace {
		if s := &r.Trace[i]; s.Decision != trace.Blocked {
			counts[s.Txn]++
			all = append(all, completion{r.SessionNames[s.Txn], counts[s.Txn], s.Resumed})
		}
	}
	return all
}
