package webschedule

import (
	"slices"
	"strings"
	"sync"

	"interleave/course"
	"interleave/internal/base/layout"
	"interleave/internal/base/protofile"
	"interleave/reports/render/schedulesvg"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/textbook"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

// scheduleInput is a textbook schedule of reads and writes.
type scheduleInput struct {
	parsed   *course.Input
	spans    []*Span // of the operations
	classify func() *schedule.Classification
}

func newScheduleInput(text string, parsed *course.Input) *scheduleInput {
	in := &scheduleInput{parsed: parsed}
	in.classify = sync.OnceValue(func() *schedule.Classification { return schedule.Classify(in.parsed.Schedule, schedule.Options{}) })
	for _, at := range parsed.Spans {
		in.spans = append(in.spans, spanOf(text, at.From, at.To))
	}
	return in
}

func (*scheduleInput) kind() string { return "a schedule" }

func (in *scheduleInput) protocols() []string {
	names := in.parsed.Protocols()
	for _, p := range txnproto.AllProtocols() {
		if p.System != nil && !p.Leaderless && !execmode.NeedsFullReplication(p) {
			names = append(names, p.Name)
		}
	}
	return names
}

func (*scheduleInput) favourites() []string {
	return []string{"2pl", "to", "occ", "si", "2pl-ordered", "rc"}
}

func (*scheduleInput) params(protocol string) []txnproto.Param { return declaredParams(protocol) }

func (*scheduleInput) canRetry(protocol string) bool { return protocol != textbook.CommitBit }

func (in *scheduleInput) run(s settings) (*Result, error) {
	class := in.classify()
	result := &Result{
		Written:    []Verdict{serializabilityVerdict("The schedule as written", class), anomalyVerdict(class)},
		Warnings:   in.parsed.Schedule.Warnings(),
		Precedence: precedenceGraph(class),
		Details:    classTables(class),
		diagrams: []diagram{
			{"timeline.svg", "The schedule as written", func() string { return schedulesvg.Timeline(in.parsed.Schedule) }},
			{"precedence.svg", "Its precedence graph", precedenceSVG(class)},
		},
	}
	x, err := in.parsed.Run(s.protocol, s.options())
	if err != nil {
		return nil, err
	}
	book, simulated := x.Textbook, x.Simulated
	if simulated == nil {
		result.Runs, result.Report = []Run{in.textbookRun(book)}, book.Report(layout.Styler{})
		result.addDiagrams(s.protocol, book.TimelineSVG, &book.Waits, nil)
		result.Warnings = append(result.Warnings, timestampWarning(in.parsed.Schedule.Timestamps != nil, textbookTimestamps(book))...)
		return result, nil
	}
	result.Runs, result.Report = in.runs(book, simulated), simulated.Report()
	result.addDiagrams(s.protocol, simulated.TimelineSVG, &simulated.Waits, simulated.Class)
	result.Warnings = append(result.Warnings, timestampWarning(in.parsed.Schedule.Timestamps != nil, simulated.FirstTimestamps())...)
	return result, nil
}

// runs puts the textbook's answer first. As in the command, the simulator's steps are shown only if they add to it.
func (in *scheduleInput) runs(book *textbook.Result, simulated *stepwise.Result) []Run {
	ours := in.simulatedRun(simulated)
	restarts := slices.ContainsFunc(simulated.Transactions, func(t stepwise.Txn) bool { return t.Attempts > 1 })
	if book == nil || simulated.Textbook == nil && restarts {
		return []Run{ours}
	}
	theirs := in.textbookRun(book)
	if simulated.Textbook == nil {
		// The verdict describes the steps that are shown. Only the check of the history is the simulator's.
		theirs.Verdicts, theirs.Notes = nil, append(theirs.Notes, ours.Notes...)
		check, end := isolationOf(simulated), endingOf(book.Trace, book.Stuck)
		// Unlike the simulator, the textbook's rules write in place.
		inOrder := in.classify().Finding(schedule.TimestampOrdering).Holds == schedule.Yes
		check.contrast = in.contrast(inOrder && end.waited == nil && end.aborted == nil, nil)
		theirs.conclude(simulated.Protocol, end, tracefmt.FinalText(simulated.Final), check)
		return []Run{theirs}
	}
	theirs.Name, ours.Name = "Textbook", "Simulator"
	theirs.Remark = "The simulator differs from the textbook: it " + simulated.Textbook.Difference + "."
	ours.Remark = theirs.Remark
	ours.Verdicts[0].Caption += ", as simulated"
	return []Run{theirs, ours}
}

func (in *scheduleInput) textbookRun(book *textbook.Result) Run {
	run := traceRun{steps: book.Trace, spans: in.spans, timestamps: textbookTimestamps(book)}.convert()
	headline, tone := endingOf(book.Trace, book.Stuck).headline(), Neutral
	if book.Stuck {
		tone = Bad
	}
	run.Verdicts = []Verdict{newVerdict("Under textbook "+book.Algorithm, headline, tone, "The scheduler "+book.Summary()+".")}
	run.Notes, run.outcome = book.Notes, Outcome{Headline: headline, Values: "by the textbook's rules"}
	return run
}

func explanationTitle(protocol string) string {
	switch {
	case isSystem(protocol):
		return "Messages of the client"
	case protofile.Named(protocol) != nil:
		return "Calls, prints and fields"
	default:
		return ""
	}
}

func textbookTimestamps(book *textbook.Result) (all []schedule.Timestamp) {
	for _, t := range book.Final.Transactions {
		all = append(all, schedule.Timestamp{Txn: t.Txn, Value: t.Timestamp})
	}
	return all
}

func (in *scheduleInput) simulatedRun(r *stepwise.Result) Run {
	run := traceRun{
		steps: withSkipped(r.Trace, in.parsed.Schedule.Ops), spans: in.spans, timestamps: r.FirstTimestamps(), explained: explanationTitle(r.Protocol),
	}.convert()
	check := isolationOf(r)
	check.contrast = in.contrast(r.AsWritten, r.Executed)
	run.conclude(r.Protocol, endingOf(r.Trace, r.Stuck), tracefmt.FinalText(r.Final), check)
	if run.Notes = r.Notes; r.Server != "" {
		run.Notes = append(run.Notes, r.Server+".")
	}
	return run
}

// contrast returns the sentence that keeps a serializable run from contradicting the anomalies of the schedule as
// written, or "" if that has none. executed may be nil.
func (in *scheduleInput) contrast(asWritten bool, executed *schedule.Schedule) string {
	const maxQuoted = 12 // operations; the text report has a longer schedule
	switch {
	case !slices.ContainsFunc(in.classify().Anomalies, func(a schedule.Anomaly) bool { return a.Group != schedule.Broad }):
		return ""
	case asWritten:
		return "The schedule ran as written, but not every anomaly breaks serializability. "
	case executed == nil || len(executed.Ops) > maxQuoted:
		return "The protocol did not execute the schedule as written. "
	default:
		return "The protocol did not execute the schedule as written, but in effect " + (&schedule.Schedule{Ops: executed.Ops}).String() + ". "
	}
}

func isolationOf(r *stepwise.Result) isolation {
	check := isolation{serializable: r.Found == history.Serializable.String() || r.Found == history.StrictSerializable.String(), kept: r.Kept}
	if c := r.Class; c != nil {
		check.unrecoverable = c.Finding(schedule.ConflictSerializable).Holds == schedule.Yes && c.Finding(schedule.Recoverable).Holds == schedule.No
	}
	for _, name := range r.AnomalyNames {
		check.anomalies = appendNew(check.anomalies, textbookName(name, r.Class))
	}
	return check
}

// textbookName tells a non-repeatable read of one item from read skew across two. The history checker has one name for
// both. executed is nil unless the run is equivalent to a single-version schedule.
func textbookName(anomaly string, executed *schedule.Classification) string {
	if anomaly != history.GSingle.Title() || executed == nil {
		return anomaly
	}
	for _, code := range []schedule.Code{schedule.A5A, schedule.A2} {
		if at := slices.IndexFunc(executed.Anomalies, func(a schedule.Anomaly) bool { return a.Code == code }); at >= 0 {
			return executed.Anomalies[at].Name
		}
	}
	return anomaly
}

// withSkipped adds a step for each operation that does not run in its turn, because the simulator's trace omits those.
func withSkipped(steps []trace.Step, ops []schedule.Op) []trace.Step {
	steps = slices.Clone(steps)
	for i, op := range ops {
		number, turn := i+1, 0
		var previous trace.Decision // of the transaction
		for ; turn < len(steps) && steps[turn].Number < number; turn++ {
			if steps[turn].Txn == op.Txn {
				previous = steps[turn].Decision
			}
		}
		if previous == "" || turn < len(steps) && steps[turn].Number == number {
			continue
		}
		later := slices.IndexFunc(steps, func(s trace.Step) bool { return s.Txn == op.Txn && s.Number >= number })
		runsLater := later >= 0 && steps[later].Number == number
		decision := trace.Deferred
		switch {
		case previous == trace.Aborted, previous == trace.NotRun:
			decision = trace.NotRun
		case runsLater:
			steps[later].Resumed = true
		case previous == trace.Blocked, previous == trace.Deferred:
		case later >= 0: // The operation needs no step.
			continue
		default:
			decision = trace.NotRun
		}
		steps = slices.Insert(steps, turn, trace.Step{Number: number, Txn: op.Txn, Attempt: 1, Op: trace.OpOf(op), Decision: decision, State: steps[turn-1].State})
	}
	return steps
}

// timestampWarning warns if timestamps that are not declared differ from the order of the transactions' numbers.
func timestampWarning(declared bool, stamps []schedule.Timestamp) []string {
	if declared || trace.InNumberOrder(stamps) {
		return nil
	}
	order := make([]string, len(stamps))
	for i, ts := range stamps {
		order[i] = ts.String()
	}
	return []string{"Timestamps follow the order of the first operations: " + strings.Join(order, " < ") +
		". To use the transactions' numbers, start with TS(Ti)=i."}
}

// addDiagrams adds those of a run. executed is nil unless the run is equivalent to a single-version schedule.
func (r *Result) addDiagrams(protocol string, timeline func() string, waits *schedule.WaitsFor, executed *schedule.Classification) {
	if timeline != nil {
		r.diagrams = append(r.diagrams, diagram{protocol + "-timeline.svg", "The execution under " + protocolName(protocol), timeline})
	}
	if executed != nil {
		r.diagrams = append(r.diagrams, diagram{protocol + "-precedence.svg", "The precedence graph of the execution", precedenceSVG(executed)})
	}
	if waits != nil && len(waits.Edges) > 0 {
		r.diagrams = append(r.diagrams, diagram{protocol + "-waits.svg", "The waits-for graph", func() string { return schedulesvg.WaitsFor(waits) }})
	}
}

func precedenceSVG(c *schedule.Classification) func() string {
	return func() string { return schedulesvg.Precedence(c) }
}
