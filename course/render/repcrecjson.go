package render

import (
	"interleave/course/repcrec"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

// testJSON is the released JSON form of a RepCRec test under one protocol.
// docs/reference/schedule-json.md is generated from the comments of its fields.
type testJSON struct {
	Test         string            `json:"test"`                // the heading of the test
	Protocol     string            `json:"protocol"`            // the version of the assignment
	Steps        []instructionJSON `json:"steps"`               // the events, in order
	Transactions []outcomeJSON     `json:"transactions"`        // the outcome of each transaction
	Final        []siteJSON        `json:"final"`               // the sites at the end
	Serializable bool              `json:"serializable"`        // whether the committed transactions are serializable
	Anomalies    []string          `json:"anomalies,omitempty"` // the anomalies that the checker has found
	Notes        []string          `json:"notes,omitempty"`     // warnings
}

type instructionJSON struct {
	Line        int    `json:"line"`              // the line of the file that was being executed
	Instruction string `json:"instruction"`       // the instruction
	Resumed     bool   `json:"resumed,omitempty"` // whether it has waited or been deferred
	Txn         string `json:"txn,omitempty"`     // the name of its transaction
	// Event is "begun", "read", "written", "waiting", "deferred", "committed", "aborted", "ignored", "failed",
	// "recovered", "dumped" or "queried".
	Event string `json:"event"`
	// Reason is "lock" or "unavailable" for a wait. For an abort, it is "deadlock", "wait-die", "site-failure",
	// "no-snapshot", "first-committer-wins" or "rw-cycle".
	Reason   string `json:"reason,omitempty"`
	Variable string `json:"variable,omitempty"` // the variable that is accessed or in conflict
	Value    *int64 `json:"value,omitempty"`    // the value that is read or written
	From     string `json:"from,omitempty"`     // the writer of the value that is read
	Sites    []int  `json:"sites,omitempty"`    // the sites that the step concerns
	// Conflicts are the blockers, the first committer, or the members of the cycle in order.
	Conflicts []string   `json:"conflicts,omitempty"`
	Text      string     `json:"text"`            // the event in words
	Dump      []siteJSON `json:"dump,omitempty"`  // the sites that a dump lists
	State     []string   `json:"state,omitempty"` // the state as --explain shows it
}

type outcomeJSON struct {
	Txn     string `json:"txn"`              // the name of the transaction
	Outcome string `json:"outcome"`          // "committed", "aborted", "waiting" or "active"
	Reason  string `json:"reason,omitempty"` // the reason, as in a step
	Text    string `json:"text"`             // the outcome in words
}

type siteJSON struct {
	Site   int        `json:"site"`   // the number of the site
	Up     bool       `json:"up"`     // whether it is up
	Values []copyJSON `json:"values"` // its committed values
}

type copyJSON struct {
	Variable schedule.Item `json:"variable"` // the name of the variable
	Value    int64         `json:"value"`    // its value at this site
}

func testsJSON(results []*repcrec.Result) []testJSON {
	var all []testJSON
	for _, r := range results {
		test := testJSON{
			Test: r.Test, Protocol: r.Protocol, Transactions: []outcomeJSON{}, Final: sitesJSON(r.Final),
			Serializable: r.Serializable, Anomalies: r.Anomalies, Notes: r.Notes,
		}
		for i := range r.Trace {
			test.Steps = append(test.Steps, newInstructionJSON(&r.Trace[i], r.Names))
		}
		for _, t := range r.Transactions {
			test.Transactions = append(test.Transactions, outcomeJSON{r.Names[t.Txn], statusName(t.Status), causeName(t.Cause), t.Text})
		}
		all = append(all, test)
	}
	return all
}

func newInstructionJSON(s *trace.Step, names trace.Names) instructionJSON {
	out := instructionJSON{
		Line: s.Line, Instruction: s.Op.Text, Resumed: s.Resumed, Txn: names[s.Txn], Event: InstructionEvent(s),
		Reason: causeName(s.Reason.Kind), Variable: string(s.Reason.Item), Sites: s.Sites, Text: s.Reason.Mechanism,
		Dump: sitesJSON(s.Dumped), State: s.Explanation,
	}
	if len(s.Op.Items) > 0 {
		out.Variable = string(s.Op.Items[0])
	}
	if s.Wrote != nil {
		out.Value = &s.Wrote.Value
	}
	for _, read := range s.Reads { // an instruction reads at most one variable
		out.Value = &read.Value
		if read.Writer != nil {
			out.From = names[*read.Writer]
		}
	}
	switch r := &s.Reason; {
	case r.Cycle != nil:
		out.Conflicts = names.Of(r.Cycle[:len(r.Cycle)-1])
	case r.By != nil:
		out.Conflicts = []string{names[*r.By]}
	default:
		out.Conflicts = names.Of(r.Txns(false))
	}
	return out
}

// InstructionEvent is the word for what has happened to a RepCRec instruction, such as written or waiting.
func InstructionEvent(s *trace.Step) string {
	switch {
	case s.Decision == trace.Blocked:
		return "waiting"
	case s.Decision == trace.NotRun:
		return "ignored"
	case s.Decision != trace.Granted && s.Decision != trace.Done:
		return string(s.Decision)
	}
	switch s.Op.Action {
	case trace.Read:
		return "read"
	case trace.Write:
		return "written"
	case trace.FailSite:
		return "failed"
	case trace.RecoverSite:
		return "recovered"
	case trace.Dump:
		return "dumped"
	case trace.QueryState:
		return "queried"
	default:
		panic("render: RepCRec has no instruction " + string(s.Op.Action))
	}
}

func causeName(c trace.Cause) string {
	if c == trace.LockConflict {
		return "lock"
	}
	return string(c)
}

func sitesJSON(sites []trace.Site) []siteJSON {
	var all []siteJSON
	for _, s := range sites {
		site := siteJSON{Site: s.Number, Up: s.Up}
		for _, v := range s.Values {
			site.Values = append(site.Values, copyJSON{v.Item, v.Value})
		}
		all = append(all, site)
	}
	return all
}
