package labs

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// blockers returns the transactions that a step waits for. A lock holder that the request
// wounds is aborted at the same instant, so it causes no wait.
func blockers(r *stepwise.Result, step *stepwise.Step) []schedule.Txn {
	if step.Event != stepwise.StepWaits {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(step.For), func(holder schedule.Txn) bool {
		return slices.ContainsFunc(r.Steps, func(s stepwise.Step) bool {
			return s.Txn == holder && s.At == step.At && s.Reason == txnproto.Wounded.String()
		})
	})
}

func scheduleWaits(r *stepwise.Result) []string {
	var all []string
	for i := range r.Steps {
		if holders := blockers(r, &r.Steps[i]); len(holders) > 0 {
			all = append(all, fmt.Sprintf("%v waits for %s", r.Steps[i].Txn, joinTxns(holders)))
		}
	}
	return all
}

var abortLabels = map[string]string{
	"deadlock": "deadlock victim",
	"ts-order": "too late",
	"wait-die": "dies",
}

// scheduleAborts lists the transactions that the protocol aborted, with the reason.
func scheduleAborts(r *stepwise.Result) []string {
	var all []string
	for i := range r.Steps {
		s := &r.Steps[i]
		if s.Event != stepwise.StepAborted {
			continue
		}
		reason := cmp.Or(abortLabels[s.Reason], s.Reason)
		if s.Reason == txnproto.Wounded.String() && s.By != "" {
			reason += " by " + s.By
		}
		all = append(all, fmt.Sprintf("%v (%s)", s.Txn, reason))
	}
	return all
}

func commitOrder(r *stepwise.Result) []string {
	var all []string
	for i := range r.Steps {
		if s := &r.Steps[i]; s.Event == stepwise.StepCommitted {
			all = append(all, s.Txn.String())
		}
	}
	return all
}

func isCommit(s *stepwise.Step) bool {
	return s.Op == schedule.Op{Kind: schedule.Commit, Txn: s.Txn}.String()
}

// states maps a transaction's steps to the five textbook states.
func states(r *stepwise.Result, txn string) []string {
	var path []string
	for i := range r.Steps {
		s := &r.Steps[i]
		if s.Txn.String() != txn {
			continue
		}
		if path == nil {
			path = append(path, "active")
		}
		if isCommit(s) || s.Event == stepwise.StepCommitted {
			path = append(path, "partially committed")
		}
		if s.Event == stepwise.StepCommitted {
			path = append(path, "committed")
		}
		if s.Event == stepwise.StepAborted || s.Event == stepwise.StepRolledBack {
			path = append(path, "failed", "aborted")
		}
	}
	return slices.Compact(path)
}

// phases describes what an optimistic transaction did in each phase.
type phases struct{ read, validation, write string }

// occPhases returns the zero value unless txn ran under an optimistic protocol.
func occPhases(r *stepwise.Result, txn string) phases {
	at := slices.IndexFunc(r.Transactions, func(t stepwise.Txn) bool { return t.Txn.String() == txn })
	if at < 0 || txnproto.MustProtocol(r.Protocol).Family != txnproto.BuiltinProtocol("occ").Family {
		return phases{}
	}
	t := r.Transactions[at]
	var accesses, writes []string
	for _, op := range r.ScheduleText().Of(t.Txn) {
		switch item := string(op.Item); {
		case slices.Contains(t.NotRun, op.String()):
		case op.Kind == schedule.Scan:
			accesses = append(accesses, "reads "+item+".."+string(op.End))
		case op.Kind.Reads():
			accesses = append(accesses, "reads "+item)
		case op.Kind.Writes():
			accesses, writes = append(accesses, "buffers its write of "+item), append(writes, "installs "+item)
		}
	}
	switch t.Outcome {
	case string(stepwise.StepCommitted):
		return phases{list(accesses), "passes", list(writes)}
	case string(stepwise.StepAborted):
		return phases{list(accesses), "fails", "skipped"}
	default:
		return phases{list(accesses), "skipped", "skipped"}
	}
}
