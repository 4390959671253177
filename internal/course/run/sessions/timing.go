package sessions

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

// noteTiming warns if PostgreSQL resolves a soft deadlock otherwise at typing speed. Which queue it
// reorders depends on whose check finds the cycle: the first waiter's if the statements are milliseconds
// apart, as here, and the last waiter's if they are more than deadlock_timeout apart.
func (r *run) noteTiming(protocol *txnproto.Protocol, params txnproto.Params, dialect *sql.Dialect) error {
	if r.Cluster.Control().Extra["soft-deadlocks"] == 0 || params.Duration("deadlock_timeout") == 0 {
		return nil
	}
	slow, err := r.simulate(protocol, params.With("deadlock_timeout", "0s"), dialect, r.out.Order, sql.OtherPlan{})
	if err != nil {
		return err
	}
	waited := slices.DeleteFunc(completions(r.out.Events), func(c completion) bool { return !c.late })
	others := slices.DeleteFunc(completions(slow.out.Events), func(c completion) bool { return !slices.ContainsFunc(waited, c.sameStatement) })
	for i := range min(len(waited), len(others)) {
		if !waited[i].sameStatement(others[i]) {
			r.out.Notes = append(r.out.Notes, "the grant order after this soft deadlock depends on timing: at typing speed, "+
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
	late    bool
}

func (c completion) sameStatement(o completion) bool { return c.session == o.session && c.n == o.n }

func completions(events []Event) (all []completion) {
	counts := map[string]int{}
	for i := range events {
		if e := &events[i]; !e.Waits {
			counts[e.Session]++
			all = append(all, completion{e.Session, counts[e.Session], e.Late})
		}
	}
	return all
}
