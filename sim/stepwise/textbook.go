package stepwise

import (
	"slices"

	"interleave/sim/stepwise/textbook"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// Textbook is the run of textbook timestamp ordering on a schedule that the protocol runs differently.
type Textbook struct {
	Algorithm string `json:"algorithm"` // the name of the textbook's algorithm
	schedule.TimestampTrace
	// Difference is what the protocol does that the textbook's algorithm does not.
	Difference string `json:"difference"`
}

// differenceOf says how a simulated protocol departs from the textbook rules of the same name.
func differenceOf(protocol string) string {
	switch protocol {
	case "to-strict":
		return "restores WTS after an abort, and commits unfinished transactions"
	case "mvto":
		return "makes a read wait for an uncommitted version, so that no rollback cascades"
	default: // to and to-thomas
		return "sets WTS at commit and waits for older writers"
	}
}

// compareWithTextbook runs the textbook's rules, if the protocol has any. It sets r.Textbook if the first
// attempts wait, abort or skip a write anywhere else than under those rules.
func (r *Result) compareWithTextbook(opt Options) {
	r.book = textbook.Run(r.Protocol, r.schedule, textbook.Options{Explain: opt.Explain})
	if r.book == nil {
		return
	}
	if slices.Equal(interventions(r.book.Trace), interventions(r.Trace)) {
		return
	}
	r.Textbook = &Textbook{Algorithm: r.book.Algorithm, TimestampTrace: outcomes(r.book), Difference: differenceOf(r.Protocol)}
	if slices.ContainsFunc(r.Steps, func(s Step) bool { return s.reason == txnproto.Constraint }) {
		r.Textbook.Difference = "aborts an insert of an item that exists, and " + r.Textbook.Difference
	}
	if opt.Retry {
		r.Textbook.Difference += "; it also restarts aborted transactions"
	}
}

// intervention is a step at which a scheduler does not simply perform an operation.
type intervention struct {
	number   int
	txn      schedule.Txn
	decision trace.Decision
}

func interventions(steps []trace.Step) (all []intervention) {
	for i := range steps {
		s := &steps[i]
		if s.Attempt == 1 && (s.Skipped != nil || slices.Contains([]trace.Decision{trace.Blocked, trace.Ignored, trace.Aborted, trace.Unrecoverable}, s.Decision)) {
			all = append(all, intervention{s.Number, s.Txn, s.Decision})
		}
	}
	return all
}

// outcomes reduces a textbook run to the last decision on each operation. Under multiversion rules, the final
// timestamps of an item are those of its latest version.
func outcomes(book *textbook.Result) schedule.TimestampTrace {
	out := schedule.TimestampTrace{Final: []schedule.ItemTimestamps{}}
	for i := range book.Trace {
		s := &book.Trace[i]
		step := schedule.TimestampStep{Number: s.Number, Txn: s.Txn, Op: s.Op.Text, Outcome: schedule.OpAccepted, Comparison: trace.List(s.Reason.Comparisons)}
		switch s.Decision {
		case trace.Aborted:
			step.Outcome = schedule.OpRejected
		case trace.Ignored:
			step.Outcome = schedule.OpIgnored
		case trace.NotRun:
			step.Outcome = schedule.OpNotRun
		case trace.Blocked, trace.Deferred:
			step.Outcome = schedule.OpDelayed
		default:
		}
		for _, stamp := range s.Sets {
			step.Sets = append(step.Sets, stamp.String())
		}
		if s.Resumed {
			out.Steps[s.Number-1] = step
		} else if s.Number > 0 {
			out.Steps = append(out.Steps, step)
		}
	}
	for _, x := range book.Final.Items {
		if n := len(x.Versions); n > 0 {
			x.RTS, x.WTS = x.Versions[n-1].RTS, x.Versions[n-1].WTS
		}
		out.Final = append(out.Final, schedule.ItemTimestamps{Item: x.Item, Read: *x.RTS, Write: *x.WTS})
	}
	return out
}
