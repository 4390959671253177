package cli

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/course/run/stepwise"
	"interleave/internal/course/run/textbook"
	"interleave/internal/course/schedule"
)

// scheduleRuns are the runs of a schedule of reads and writes. A protocol such as to is in both lists.
type scheduleRuns struct {
	textbook  []*textbook.Result
	simulated []*stepwise.Result
	// commitBit is the member of textbook that has no simulated counterpart, if it is selected.
	commitBit *textbook.Result
}

// runProtocols runs s under each selected protocol.
func (cmd *scheduleCommand) runProtocols(s *schedule.Schedule) (runs scheduleRuns, err error) {
	names, err := cmd.protocols.forTextbook()
	if err != nil {
		return runs, err
	}
	given, err := cmd.protocols.paramsFor(names)
	if err != nil {
		return runs, err
	}
	state := cmd.format == "json"
	for _, name := range names {
		book := textbook.Run(name, s, textbook.Options{State: state, Explain: cmd.explain})
		if book != nil {
			runs.textbook = append(runs.textbook, book)
		}
		if name == textbook.CommitBit {
			runs.commitBit = book
			continue
		}
		r, err := stepwise.Run(name, given[name], s, stepwise.Options{Retry: cmd.retry, Explain: cmd.explain, State: state})
		if err != nil {
			return runs, bad(err)
		}
		runs.simulated = append(runs.simulated, r)
	}
	switch {
	case len(given[textbook.CommitBit]) > 0:
		return runs, badf("param: %s has no parameters", textbook.CommitBit)
	case cmd.retry && runs.simulated == nil:
		return runs, badf("retry: does not apply to %s, whose rules restart no transaction", textbook.CommitBit)
	case cmd.retry && runs.commitBit != nil && !cmd.protocols.selectsAll():
		cmd.env.note("--retry does not apply to " + textbook.CommitBit + ", whose rules restart no transaction")
	}
	return runs, nil
}

// failed reports whether a run has failed its check or stalled. A deadlock under the textbook's rules counts only
// if the user has named them.
func (runs scheduleRuns) failed(selectsAll bool) bool {
	return !selectsAll && runs.commitBit != nil && runs.commitBit.Stuck ||
		slices.ContainsFunc(runs.simulated, func(r *stepwise.Result) bool { return !r.Kept || r.Stuck })
}

// text shows each run step by step if detail is set, and otherwise the classification. Several runs are then
// summarized, the textbook's first.
func (runs scheduleRuns) text(class *schedule.Classification, detail bool) string {
	var text layout.Styled // Writing to memory cannot fail.
	several := len(runs.simulated) > 1 || len(runs.simulated) == 1 && runs.commitBit != nil
	endSection := func() {
		if several {
			text.WriteString("\n")
		}
	}
	if !detail {
		text.WriteString(class.Report())
		endSection()
	}
	if detail && runs.commitBit != nil {
		text.WriteString(runs.commitBit.Report(styler))
		endSection()
	}
	for i := 0; detail && i < len(runs.simulated); i++ {
		_ = runs.simulated[i].WriteReport(&text)
		endSection()
	}
	if !several {
		return text.String()
	}
	hint := " (--protocol NAME shows each step)"
	if detail {
		hint = ""
	}
	if runs.textbook != nil {
		text.WriteString("Timestamp ordering by the textbook's rules" + hint + "\n" + textbook.Summaries(runs.textbook) + "\n")
	}
	if runs.textbook != nil || !detail {
		text.WriteString("Outcome by protocol" + hint + "\n")
	}
	_ = stepwise.WriteTable(&text, runs.simulated)
	return text.String()
}
