package webschedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/course"
	"interleave/course/render"
	"interleave/course/repcrec"
	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// repCRecInput is a file of RepCRec tests.
type repCRecInput struct {
	parsed *course.Input
	text   string
}

func (*repCRecInput) kind() string                   { return "a RepCRec test" }
func (*repCRecInput) protocols() []string            { return repcrec.Protocols() }
func (*repCRecInput) favourites() []string           { return repcrec.Protocols() }
func (*repCRecInput) params(string) []txnproto.Param { return nil }
func (*repCRecInput) canRetry(string) bool           { return false }

func (in *repCRecInput) run(s settings) (*Result, error) {
	x, err := in.parsed.Run(s.protocol, course.Options{State: true})
	if err != nil {
		return nil, err
	}
	tests := x.Tests
	result, f := &Result{Report: render.RepCRec(tests, layout.Styler{})}, &finder{text: in.text}
	for _, test := range tests {
		if err := checkSize(len(test.Trace), len(test.Transactions)); err != nil {
			return nil, err
		}
		run := repCRecSteps(test, f)
		e := ending{txns: len(test.Transactions)}
		for _, t := range test.Transactions {
			switch name := test.Names[t.Txn]; t.Status {
			case trace.StatusCommitted:
				e.committed = append(e.committed, name)
			case trace.StatusAborted:
				e.addAbort(name, cmp.Or(repCRecCauses[t.Cause], string(t.Cause)))
			default:
			}
		}
		for i := range test.Trace {
			if step := &test.Trace[i]; step.Decision == trace.Blocked {
				e.waited = appendNew(e.waited, test.Names[step.Txn])
			}
		}
		run.conclude(s.protocol, e, "", isolation{serializable: test.Serializable})
		run.Name, run.Tables = test.Test, []Table{linesTable("Final values", test.Changed, "All variables have their initial values.")}
		for _, note := range test.Notes {
			run.Notes = append(run.Notes, sentence(note))
		}
		if len(tests) > 1 {
			run.Remark = fmt.Sprintf("The file has %d tests. Each starts from the initial database.", len(tests))
			run.outcome.Values = test.Test
		}
		result.Runs = append(result.Runs, run)
	}
	return result, nil
}

var repCRecCauses = map[trace.Cause]string{
	trace.SiteFailure: "site failure", trace.NoSnapshot: "no snapshot", trace.FirstCommitterWins: "first committer wins",
	trace.RWCycle: "serialization cycle",
}

// sitesLane has the instructions that belong to no transaction.
const sitesLane = "Sites"

func repCRecSteps(test *repcrec.Result, f *finder) Run {
	var run Run
	lanes := make([]int, len(test.Names)) // by transaction, in the order of their first steps
	var seen []schedule.Txn
	for i := range test.Trace {
		if t := test.Trace[i].Txn; !slices.Contains(seen, t) {
			lanes[t], seen = len(seen), append(seen, t)
			run.Lanes = append(run.Lanes, Lane{Name: cmp.Or(test.Names[t], sitesLane)})
		}
	}
	locks := panelsOf(test.Trace).locks
	spans := map[int]*Span{}
	var waits []stepWaits
	for i := range test.Trace {
		s := &test.Trace[i]
		if spans[s.Number] == nil {
			spans[s.Number] = f.find(s.Op.Line, s.Op.Written)
		}
		step := repCRecStep(s, test.Names)
		step.Lane, step.Span = lanes[s.Txn], spans[s.Number]
		state, graph := s.State, stepWaits{victim: noVictim}
		if s.Reason.Kind.Is(txnproto.Deadlock) {
			state, graph.victim, step.Lead = test.Trace[i-1].State, step.Lane, "Deadlock"
		}
		for _, t := range state.Transactions {
			if t.Status == trace.StatusBlocked && t.Txn != s.Txn {
				step.Waiting = append(step.Waiting, lanes[t.Txn])
			}
		}
		for _, e := range state.Waits {
			graph.waits = append(graph.waits, wait{lanes[e.From], lanes[e.To], e.Over})
		}
		step.State = []Table{repCRecTable(state, test.Names, locks), linesTable(sitesLane, state.Availability, "All sites are up, and all copies are readable.")}
		run.Steps, waits = append(run.Steps, step), append(waits, graph)
	}
	run.addWaitsFor(waits, false)
	run.number()
	return run
}

func repCRecStep(s *trace.Step, names trace.Names) Step {
	text := s.Reason.Mechanism
	step := Step{Number: s.Number, Op: s.Op.Text, Outcome: render.InstructionEvent(s), Sentence: sentence(text), NotRun: s.Decision == trace.NotRun}
	if s.Resumed && s.Decision != trace.Aborted {
		step.Again = "resumed"
	}
	switch {
	case s.Reads != nil:
		step.Outcome, step.Sentence = fmt.Sprintf("reads %d", s.Reads[0].Value), sentence(names[s.Txn]+" reads "+text)
	case s.Wrote != nil:
		step.Sentence = sentence(names[s.Txn] + " " + text)
	case s.Decision == trace.Blocked:
		step.Outcome, step.Tone = "waits for "+cmp.Or(strings.Join(names.Of(s.Reason.Txns(false)), ", "), "a site"), Waits
	case s.Decision == trace.Deferred:
		step.Tone = Waits
	case s.Decision == trace.Committed:
		step.Tone = Good
	case s.Decision == trace.Aborted, s.Decision == trace.Done && s.Op.Action == trace.FailSite:
		step.Tone = Bad
	case s.Op.Action == trace.Dump:
		var lines []string
		for _, site := range s.Dumped {
			lines = append(lines, render.SiteLine(site))
		}
		table := linesTable("Committed values", lines, "")
		step.Sentence, step.Output = "The dump lists the committed values.", &table
	}
	return step
}

// repCRecTable returns the lock table if the run has locks, and otherwise the read and write sets.
func repCRecTable(s *trace.State, names trace.Names, locks bool) Table {
	if !locks {
		t := newTransactionTable()
		t.Heads = t.Heads[:3] // It lists only active transactions, and so has no status.
		for _, x := range s.Transactions {
			t.Rows = append(t.Rows, row(names[x.Txn], listOrDash(x.ReadSet), listOrDash(x.WriteSet)))
		}
		return t
	}
	t := newLockTable()
	for _, q := range s.Locks {
		cells := row(string(q.Item), "", "")
		for _, r := range q.Holders {
			cells[1].Chips = append(cells[1].Chips, Chip{Name: names[r.Txn], Phrase: Phrase{Text: r.Mode}})
		}
		for _, r := range q.Queue {
			cells[2].Chips = append(cells[2].Chips, Chip{Name: names[r.Txn], Phrase: Phrase{r.Mode, Waits}})
		}
		t.Rows = append(t.Rows, cells)
	}
	return t
}
