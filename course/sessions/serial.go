package sessions

import (
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto/history"
	"interleave/workloads/sql/sqlshape"
)

// staleRead is the JSON name of an anomaly that affects query results but not the final state.
const staleRead = "a read that was out of date"

// maxSerialSessions bounds the number of sessions for which all serial orders are tried.
const maxSerialSessions = 4

// compareSerial removes or renames the anomalies that a user could not observe. The history checker sees only the
// versions of rows, and not what a statement does with them. So this compares the run with the serial executions of
// the sessions that had no error:
//
//   - If one of these gives the same replies and the same final state, there is no anomaly.
//   - If one gives only the same final state, and all updates are in place, then no update is lost, and the anomaly
//     is a stale read.
func (r *run) compareSerial() error {
	if !r.comparableWithSerial() {
		return nil
	}
	result := r.result
	succeeded := result.sessionsWithoutErrors()
	sameFinalState := false
	for sessions := range permutations(succeeded) {
		serial, err := r.config.simulate(r.script.serialOrder(result.Order, sessions))
		if err != nil {
			return err
		}
		if !slices.EqualFunc(result.Final, serial.result.Final, sameRows) {
			continue
		}
		sameFinalState = true
		if slices.Equal(result.repliesTo(succeeded), serial.result.repliesTo(succeeded)) {
			result.Anomalies, result.Cycles = nil, nil
			result.Lost = nil
			return nil
		}
	}
	if sameFinalState && r.script.updatesInPlace() {
		result.Lost = nil
		for i, a := range result.Anomalies {
			if affectsFinalState(a) {
				result.Anomalies[i] = staleRead
			}
		}
	}
	return nil
}

// comparableWithSerial reports whether the run has anomalies that its isolation level allows, and whether serial
// executions of whole sessions can stand for it.
func (r *run) comparableWithSerial() bool {
	result := r.result
	allowedAnomaly := len(result.Anomalies) > 0 && result.Kept
	complete := !result.Impossible && len(result.Open) == 0
	// If a transaction survives an error, a session with an error may still have changed the tables.
	partialSession := r.dialect.KeepsTransaction && len(result.failures()) > 0
	return allowedAnomaly && complete && !partialSession && len(r.sessions) <= maxSerialSessions
}

func (r *Result) sessionsWithoutErrors() (sessions []int) {
	for i := range r.SessionNames {
		failed := func(s trace.Step) bool { return int(s.Txn) == i && s.Decision == trace.Failed }
		if !slices.ContainsFunc(r.Trace, failed) {
			sessions = append(sessions, i)
		}
	}
	return sessions
}

// serialOrder returns the steps of an interleaving that belong to the given sessions, one session after another.
func (s *Script) serialOrder(order, sessions []int) (serial []int) {
	for _, session := range sessions {
		for _, i := range order {
			if s.Steps[i].Session == session {
				serial = append(serial, i)
			}
		}
	}
	return serial
}

// affectsFinalState reports whether an anomaly can leave rows that no serial order would.
func affectsFinalState(anomaly string) bool {
	return anomaly == history.LostUpdate.Title() || anomaly == history.G2Item.Title()
}

// updatesInPlace reports whether every update derives a column from its current value, as in
// set n = n + 1, and assigns no other column from a query. A literal counts as such a result if a
// query returns that column, because the script's author may have copied it.
func (s *Script) updatesInPlace() bool {
	var updates []sqlshape.Statement
	var queried []string
	for _, step := range s.Steps {
		for _, t := range step.Text {
			shape := sqlshape.Parse(withoutGset(t).Text)
			queried = append(queried, shape.Queried...)
			if shape.Assignments != nil {
				updates = append(updates, shape)
			}
		}
	}
	inPlace := func(a sqlshape.Assignment) bool { return slices.Contains(a.Reads, a.Column) }
	fromQuery := func(a sqlshape.Assignment) bool {
		return !inPlace(a) && (a.Variables != nil || a.Subquery || slices.Contains(queried, a.Column) || slices.Contains(queried, "*"))
	}
	return !slices.ContainsFunc(updates, func(u sqlshape.Statement) bool {
		return !slices.ContainsFunc(u.Assignments, inPlace) || slices.ContainsFunc(u.Assignments, fromQuery)
	})
}

func sameRows(a, b Table) bool {
	return slices.EqualFunc(a.Rows, b.Rows, slices.Equal[[]string])
}

// repliesTo lists the replies that the given sessions have received, one session after another.
func (r *Result) repliesTo(sessions []int) (replies []string) {
	for _, session := range sessions {
		for i := range r.Trace {
			if s := &r.Trace[i]; int(s.Txn) == session && s.Decision != trace.Blocked {
				replies = append(replies, tracefmt.Statement(s, r.SessionNames))
			}
		}
	}
	return replies
}

// permutations yields all orders of list.
func permutations(list []int) func(func([]int) bool) {
	return func(yield func([]int) bool) {
		var next func(prefix, left []int) bool
		next = func(prefix, left []int) bool {
			if len(left) == 0 {
				return yield(prefix)
			}
			for i := range left {
				rest := slices.Concat(left[:i], left[i+1:])
				if !next(append(slices.Clip(prefix), left[i]), rest) {
					return false
				}
			}
			return true
		}
		next(nil, list)
	}
}
