package stepwise

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// notes describes the cluster, names the parameters that had no effect on it, and adds the remarks that apply.
func (g *systemGuide) notes(t *systemTrace, params txnproto.Params) []string {
	pace := fmt.Sprintf(" Operations are submitted %v apart.", t.stepTime)
	if t.input.Timed {
		pace = ""
	}
	notes := []string{"All items are on one shard, clocks are exact, and nothing fails." + pace}
	for _, p := range t.protocol.Params {
		switch needs := p.Requires; {
		case !params.Given(p.Name):
		case slices.Contains(g.inert, p.Name):
			notes = append(notes, fmt.Sprintf("The parameter %s has no effect on such a cluster.", p.Name))
		case slices.ContainsFunc(t.protocol.Params, func(d txnproto.Param) bool { return d.Name == needs.Param && d.Kind == txnproto.ParamBool }) &&
			strconv.FormatBool(params.Bool(needs.Param)) != needs.Value:
			notes = append(notes, fmt.Sprintf("The parameter %s has no effect without %s=%s.", p.Name, needs.Param, needs.Value))
		}
	}
	for _, remark := range g.remarks {
		if text := remark(t); text != "" {
			notes = append(notes, text)
		}
	}
	return notes
}

// A remark says where a user of the real system may see something else than this run shows, or returns "".
type remark func(*systemTrace) string

func textIf(applies bool, text string) string {
	if !applies {
		return ""
	}
	return text
}

func lockFree(t *systemTrace) string {
	return textIf(slices.ContainsFunc(t.input.Ops, isForUpdate), t.protocol.Name+" has no locks, so FOR UPDATE reads run as plain reads.")
}

// sqlUpdate applies to a write of an item that its transaction does not read FOR UPDATE.
func sqlUpdate(t *systemTrace) string {
	unlocked := func(write schedule.Op) bool {
		locks := func(op schedule.Op) bool { return op.Txn == write.Txn && op.Item == write.Item && isForUpdate(op) }
		return write.Kind == schedule.Write && !slices.ContainsFunc(t.input.Ops, locks)
	}
	return textIf(slices.ContainsFunc(t.input.Ops, unlocked),
		"A write stores a value that the client has computed. An SQL UPDATE locks and reads its row first, as in u1(x) w1(x=x+1).")
}

func spannerReadOnly(t *systemTrace) string {
	return textIf(slices.ContainsFunc(t.attempts, func(f *facts) bool { return f != nil && f.tx.ReadOnly && len(f.reads) > 0 }),
		"A transaction that has only plain reads runs as a read-only transaction. In a read-write transaction, the same reads take shared locks.")
}

func spannerForUpdate(params txnproto.Params) remark {
	return func(t *systemTrace) string {
		return textIf(params.Choice("read-for-update") == "exclusive" && slices.ContainsFunc(t.input.Ops, isForUpdate),
			"FOR UPDATE reads take exclusive locks, as in Cloud Spanner. With the parameter read-for-update=shared, they take shared locks.")
	}
}

func cockroachUncertainty(t *systemTrace) string {
	return textIf(slices.ContainsFunc(t.result.Steps, func(s Step) bool { return s.Reason == "uncertainty" }),
		"The gateway and the rows are on different nodes, so a read can be uncertain. The parameter max-offset=0s removes the uncertainty.")
}
