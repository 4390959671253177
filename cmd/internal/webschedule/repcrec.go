package webschedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/course/run/repcrec"
	"interleave/txnproto"
)

// repCRecInput is a file of RepCRec tests.
type repCRecInput struct {
	text string
	file *repcrec.File
}

func readRepCRec(text string) (input, error) {
	file, err := repcrec.Parse(text)
	return &repCRecInput{text, file}, err
}

func (*repCRecInput) kind() string                   { return "a RepCRec test" }
func (*repCRecInput) protocols() []string            { return repcrec.Protocols() }
func (*repCRecInput) favourites() []string           { return repcrec.Protocols() }
func (*repCRecInput) params(string) []txnproto.Param { return nil }
func (*repCRecInput) canRetry(string) bool           { return false }

func (in *repCRecInput) run(s settings) (*Result, error) {
	tests, err := in.file.Trace(s.protocol)
	if err != nil {
		return nil, err
	}
	result, f := &Result{Report: repcrec.Report(tests, layout.Styler{})}, &finder{text: in.text}
	for _, test := range tests {
		if err := checkSize(len(test.Steps), len(test.Transactions)); err != nil {
			return nil, err
		}
		run := repCRecSteps(test, f)
		e := ending{txns: len(test.Transactions)}
		for _, t := range test.Transactions {
			switch t.Outcome {
			case repcrec.Committed:
				e.committed = append(e.committed, t.Txn)
			case repcrec.Aborted:
				e.addAbort(t.Txn, cmp.Or(repCRecCauses[t.Reason], string(t.Reason)))
			default:
			}
		}
		for _, step := range test.Steps {
			if step.Event == repcrec.Waiting {
				e.waited = appendNew(e.waited, step.Txn)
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

var repCRecCauses = map[repcrec.Reason]string{
	repcrec.SiteFailure: "site failure", repcrec.NoSnapshot: "no snapshot", repcrec.FirstCommitter: "first committer wins",
	repcrec.RWCycle: "serialization cycle",
}

var repCRecTones = map[repcrec.Event]Tone{
	repcrec.Committed: Good, repcrec.Aborted: Bad, repcrec.Failed: Bad, repcrec.Waiting: Waits, repcrec.Deferred: Waits,
}

// sitesLane has the instructions that belong to no transaction.
const sitesLane = "Sites"

func repCRecSteps(test *repcrec.Result, f *finder) Run {
	var names []string
	for _, s := range test.Steps {
		names = appendNew(names, cmp.Or(s.Txn, sitesLane))
	}
	var run Run
	for _, name := range names {
		run.Lanes = append(run.Lanes, Lane{Name: name})
	}
	locks := slices.ContainsFunc(test.Steps, func(s repcrec.Step) bool { return s.Snapshot.Locks != nil })
	spans := map[int]*Span{}
	var waits []stepWaits
	for i, s := range test.Steps {
		if spans[s.Origin.Number] == nil {
			spans[s.Origin.Number] = f.find(s.Origin.Line, s.Origin.Text)
		}
		step := repCRecStep(s)
		step.Lane, step.Span = slices.Index(names, cmp.Or(s.Txn, sitesLane)), spans[s.Origin.Number]
		state, graph := s.Snapshot, stepWaits{victim: noVictim}
		if s.Reason == repcrec.Deadlock {
			state, graph.victim, step.Lead = test.Steps[i-1].Snapshot, step.Lane, "Deadlock"
		}
		for _, t := range state.Transactions {
			lane := slices.Index(names, t.Txn)
			if t.WaitsOn != "" && lane != step.Lane {
				step.Waiting = append(step.Waiting, lane)
			}
			for _, blocker := range t.Blockers {
				graph.waits = append(graph.waits, wait{lane, slices.Index(names, blocker), t.WaitsOn})
			}
		}
		step.State = []Table{snapshotTable(state, locks), linesTable(sitesLane, state.Availability, "All sites are up, and all copies are readable.")}
		run.Steps, waits = append(run.Steps, step), append(waits, graph)
	}
	if anyWaits(waits) {
		run.addWaitsFor(waits)
	}
	run.number()
	return run
}

func repCRecStep(s repcrec.Step) Step {
	step := Step{Number: s.Origin.Number, Op: s.Instruction, Outcome: string(s.Event), Tone: repCRecTones[s.Event], Sentence: sentence(s.Text)}
	if s.Resumed && s.Event != repcrec.Aborted {
		step.Again = "resumed"
	}
	switch s.Event {
	case repcrec.WasRead:
		step.Outcome, step.Sentence = fmt.Sprintf("reads %d", *s.Value), sentence(s.Txn+" reads "+s.Text)
	case repcrec.WasWritten:
		step.Sentence = sentence(s.Txn + " " + s.Text)
	case repcrec.Waiting:
		step.Outcome = "waits for " + cmp.Or(strings.Join(s.Conflicts, ", "), "a site")
	case repcrec.Ignored:
		step.NotRun = true
	case repcrec.Dumped:
		var lines []string
		for _, site := range s.Dump {
			lines = append(lines, site.String())
		}
		table := linesTable("Committed values", lines, "")
		step.Sentence, step.Output = "The dump lists the committed values.", &table
	default:
	}
	return step
}

// snapshotTable returns the lock table if the run has locks, and otherwise the read and write sets.
func snapshotTable(s *repcrec.Snapshot, locks bool) Table {
	if !locks {
		t := newTransactionTable()
		t.Heads = t.Heads[:3] // It lists only active transactions, and so has no status.
		for _, x := range s.Transactions {
			t.Rows = append(t.Rows, row(x.Txn, listOrDash(x.Reads), listOrDash(x.Writes)))
		}
		return t
	}
	t := newLockTable()
	for i, l := range s.Locks {
		if i == 0 || l.Variable != s.Locks[i-1].Variable {
			t.Rows = append(t.Rows, row(l.Variable, "", ""))
		}
		chip, column := Chip{Name: l.Txn, Phrase: Phrase{Text: "read"}}, 1
		if l.Exclusive {
			chip.Text = "write"
		}
		if l.Waiting {
			chip.Tone, column = Waits, 2
		}
		cell := &t.Rows[len(t.Rows)-1][column]
		cell.Chips = append(cell.Chips, chip)
	}
	return t
}
