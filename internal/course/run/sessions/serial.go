package sessions

import (
	"slices"

	"interleave/internal/sql/sqlshape"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/workloads/sql"
)

// staleRead is the JSON name of an anomaly that affects query results but not the final state.
const staleRead = "a read that was out of date"

// mostSerial bounds how many sessions are tried in all serial orders.
const mostSerial = 4

// compareSerial sets an order with anomalies beside the serial ones, which run one session after
// another. The judge goes by versions of rows, and does not know what a statement made of them. Where
// a serial order gives all the same answers, and the same tables in the end, nobody can tell, and
// there is no anomaly. Where only the tables are the same, and updates compute from the rows that they
// change, somebody has read what was out of date, and nothing is lost.
func (s *Script) compareSerial(r *Result, protocol *txnproto.Protocol, params txnproto.Params, dialect *sql.Dialect) error {
	if len(r.Anomalies) == 0 || !r.Kept || r.Impossible || len(r.Open) > 0 || len(s.Sessions) > mostSerial || dialect.KeepsTransaction && len(r.failures()) > 0 {
		return nil
	}
	var those []int // who has got what he wanted
	for i, x := range s.Sessions {
		if !slices.ContainsFunc(r.Events, func(e Event) bool { return e.Session == x.Name && e.Error != "" }) {
			those = append(those, i)
		}
	}
	sameTables := false
	for order := range permutations(those) {
		var steps []int
		for _, session := range order {
			for _, i := range r.Order {
				if s.Steps[i].Session == session {
					steps = append(steps, i)
				}
			}
		}
		serial, err := s.simulate(protocol, params, dialect, steps, sql.OtherPlan{})
		if err != nil {
			return err
		}
		if !slices.EqualFunc(r.Final, serial.out.Final, sameRows) {
			continue
		}
		sameTables = true
		if slices.Equal(r.answers(s, those), serial.out.answers(s, those)) {
			r.Anomalies, r.Cycles, r.Lost = nil, nil, nil
			return nil
		}
	}
	if sameTables && s.computes() {
		r.Lost = nil
		for i, a := range r.Anomalies {
			if spoilsTables(a) {
				r.Anomalies[i] = staleRead
			}
		}
	}
	return nil
}

// spoilsTables reports whether an anomaly can leave rows that no serial order would.
func spoilsTables(anomaly string) bool {
	return anomaly == history.LostUpdate.Title() || anomaly == history.G2Item.Title()
}

// computes reports whether every update derives a column from its current value, as in
// set n = n + 1, and assigns no other column from a query. A literal counts as such a result if a
// query returns that column, because the script's author may have copied it.
func (s *Script) computes() bool {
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

// answers are what each of those sessions was told, one session after another.
func (r *Result) answers(s *Script, those []int) []string {
	var all []string
	for _, i := range those {
		for j := range r.Events {
			if e := &r.Events[j]; e.Session == s.Sessions[i].Name && !e.Waits {
				all = append(all, e.Answer())
			}
		}
	}
	return all
}

// permutations yields all orders of list.
func permutations(list []int) func(func([]int) bool) {
	return func(yield func([]int) bool) {
		var next func(done, left []int) bool
		next = func(done, left []int) bool {
			if len(left) == 0 {
				return yield(done)
			}
			for i := range left {
				rest := slices.Concat(left[:i], left[i+1:])
				if !next(append(slices.Clip(done), left[i]), rest) {
					return false
				}
			}
			return true
		}
		next(nil, list)
	}
}
