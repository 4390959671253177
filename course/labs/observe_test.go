package labs

import (
	"fmt"
	"slices"
	"strings"

	"interleave/course/sessions"
	"interleave/sim/stepwise"
)

// violations compares a lab's outcomes with its expectations. Every outcome must have one.
func violations(name string, all []Outcome) []string {
	want := expected[name]
	if len(want) != len(all) {
		return []string{fmt.Sprintf("%d outcomes but %d expectations", len(all), len(want))}
	}
	var found []string
	for i := range all {
		o := &all[i]
		if got := observe(o.result); got != want[o.title()] {
			found = append(found, fmt.Sprintf("%s:\ngot  %s\nwant %s", o.title(), got, want[o.title()]))
		}
	}
	if check := claims[name]; check != nil {
		check(all, func(holds bool, claim string) {
			if !holds {
				found = append(found, "does not hold: "+claim)
			}
		})
	}
	return found
}

// observe encodes a structured result in the notation of expected. It uses no output text.
func observe(r *result) string {
	switch {
	case r.sessions != nil:
		return strings.Join(observeSessions(r.sessions), " ")
	case r.schedule != nil:
		return strings.Join(observeSchedule(r.schedule), " ")
	}
	facts := []string{fmt.Sprint(r.run.Verdict), fmt.Sprint("commits=", r.run.Committed)}
	if r.run.AbortedAttempts > 0 {
		facts = append(facts, "aborts")
	}
	return strings.Join(facts, " ")
}

func encodeRows(rows [][]string) string {
	var all []string
	for _, row := range rows {
		all = append(all, strings.Join(row, ":"))
	}
	return strings.Join(all, ",")
}

func observeSessions(r *sessions.Result) []string {
	var facts []string
	begun := map[string]bool{}
	for i := range r.Events {
		switch e := &r.Events[i]; {
		case e.Waits:
			facts = append(facts, e.Session+">"+strings.Join(slices.Compact(slices.Sorted(slices.Values(e.For))), ","))
		case e.Code != "":
			facts = append(facts, e.Session+"!"+e.Code+"@"+strings.Fields(e.Text)[0])
		case e.Columns != nil:
			facts = append(facts, e.Session+"="+encodeRows(e.Rows))
		case e.Tag == "UPDATE 0":
			facts = append(facts, e.Session+":unmatched")
		case strings.HasPrefix(e.Text, "begin"):
			begun[e.Session] = true
		case e.Text == "commit" && !begun[e.Session]:
			facts = append(facts, e.Session+":no-begin")
		}
	}
	for _, session := range r.Open {
		facts = append(facts, session+":open")
	}
	for _, t := range r.Final {
		facts = append(facts, "["+encodeRows(t.Rows)+"]")
	}
	return append(facts, r.Anomalies...)
}

func observeSchedule(r *stepwise.Result) []string {
	var facts []string
	for i := range r.Steps {
		s := &r.Steps[i]
		if holders := blockers(r, s); len(holders) > 0 {
			facts = append(facts, fmt.Sprint(s.Op, ">", holders))
		}
		for _, read := range s.Reads {
			if read.From != "initial" {
				facts = append(facts, s.Op+"="+read.From)
			}
		}
		if len(s.Skipped) > 0 {
			facts = append(facts, fmt.Sprint("skip", s.Skipped))
		}
		if s.Event == stepwise.StepAborted {
			facts = append(facts, fmt.Sprint(s.Txn, "!", s.Reason))
		}
		if s.Event == stepwise.StepCommitted || s.Event == stepwise.StepRolledBack {
			facts = append(facts, s.Op)
		}
	}
	return facts
}
