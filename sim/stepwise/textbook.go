package stepwise

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/registry"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// Textbook is the run of textbook timestamp ordering on a schedule that the protocol runs differently.
type Textbook struct {
	Algorithm string `json:"algorithm"`
	schedule.TimestampTrace
	// Difference is what the protocol does that the textbook's algorithm does not.
	Difference string `json:"difference"`
}

// textbook returns the textbook's run of r's schedule, or nil if p is not single-version timestamp
// ordering or its first attempts have the same outcome at every step.
func textbook(p *txnproto.Protocol, r *Result, retry bool) *Textbook {
	if r.TimestampUse != TimestampsOrder || p.Versioning.KeepsOld() {
		return nil
	}
	thomas, strict := p.Versioning == txnproto.VersionByAge, registry.Is(registry.Protocol, p.Name, "to-strict")
	t := &Textbook{
		Algorithm:      "basic timestamp ordering",
		TimestampTrace: *schedule.TraceTimestampOrder(r.schedule, thomas),
		Difference:     "sets WTS at commit and waits for older writers",
	}
	rejected, differs := map[int]bool{}, false
	for i := range r.Steps {
		if s := &r.Steps[i]; s.Attempt == 1 {
			rejected[s.op] = rejected[s.op] || s.reason == txnproto.TSOrder
			// The strict protocol of the textbooks waits too.
			differs = differs || s.Event == StepWaits && !strict || s.Skipped != nil || s.Event == StepAborted && s.op >= len(t.Steps)
		}
	}
	if !differs && !slices.ContainsFunc(t.Steps, func(s schedule.TimestampStep) bool {
		return s.Outcome == schedule.OpIgnored || rejected[s.Number-1] != (s.Outcome == schedule.OpRejected)
	}) {
		return nil
	}
	if thomas {
		t.Algorithm = "timestamp ordering with the Thomas write rule"
	}
	if strict {
		t.Difference = "waits for writers and restores WTS after an abort"
	}
	if retry {
		t.Difference += "; it also restarts aborted transactions"
	}
	return t
}

// summary says in one line which operations are not accepted.
func (t *Textbook) summary() string {
	var out []string
	for _, s := range t.Steps {
		switch s.Outcome {
		case schedule.OpRejected:
			out = append(out, fmt.Sprintf("rolls back %v at %s", s.Txn, s.Op))
		case schedule.OpIgnored:
			out = append(out, "ignores "+s.Op)
		case schedule.OpAccepted, schedule.OpNotRun:
		default:
			panic("stepwise: unknown outcome " + string(s.Outcome))
		}
	}
	if out == nil {
		return "accepts every operation without waiting"
	}
	return few(strings.Join(out, ", "))
}

// textbook writes the textbook's steps, and the heading of the protocol's.
func (t *report) textbook(book *Textbook) {
	t.Line("")
	t.Line("Textbook " + book.Algorithm)
	var columns layout.Columns
	for _, x := range t.r.Transactions {
		columns.Fit(x.Txn.String(), "")
	}
	for _, s := range book.Steps {
		columns.Fit(s.Txn.String(), schedule.ShortName(s.Op, s.Txn))
	}
	t.Line("  step  " + columns.Heads())
	for _, s := range book.Steps {
		text := string(s.Outcome)
		switch s.Outcome {
		case schedule.OpRejected:
			text = fmt.Sprintf("%s: %s; %v is rolled back", t.style.Bad("REJECTED"), s.Comparison, s.Txn)
		case schedule.OpIgnored:
			text += " (Thomas write rule): " + s.Comparison
		case schedule.OpAccepted, schedule.OpNotRun:
		default:
			panic("stepwise: unknown outcome " + string(s.Outcome))
		}
		if s.Sets != nil {
			text += "; sets " + strings.Join(s.Sets, ", ")
		}
		t.Wrap(fmt.Sprintf("  %4d  ", s.Number)+columns.Cell(s.Txn.String(), schedule.ShortName(s.Op, s.Txn)), text)
	}
	t.fact("at the end", book.FinalText())
	t.Line("")
	t.Wrap("", "The simulator differs: it "+book.Difference)
}
