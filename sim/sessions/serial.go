package sessions

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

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
			for i := range s.Steps {
				if s.Steps[i].Session == session {
					steps = append(steps, i)
				}
			}
		}
		serial, err := s.Run(protocol, params, dialect, steps)
		if err != nil {
			return err
		}
		if !slices.EqualFunc(r.Final, serial.Final, sameRows) {
			continue
		}
		sameTables = true
		if slices.Equal(r.answers(s, those), serial.answers(s, those)) {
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

// assignment is the first one of an update: set n = n + 1.
var assignment = regexp.MustCompile(`(?is)^\s*update\s.*?\sset\s+(\w+)\s*=(.*)$`)

// computes reports whether all updates set a column to something that depends on it. What others
// set may come from an earlier query, by way of who types.
func (s *Script) computes() bool {
	for _, x := range s.Steps {
		for _, t := range x.Text {
			m := assignment.FindStringSubmatch(t.Text)
			if m != nil && !slices.Contains(strings.FieldsFunc(m[2], func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }), m[1]) {
				return false
			}
		}
	}
	return true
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
				all = append(all, e.answer())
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
