package webcluster

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/kernel/fault"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

const commitIntervals = 50

// commitRates counts a commit when its client learns of it.
func commitRates(h *history) Commits {
	rates := make([]float64, commitIntervals)
	interval := h.End/commitIntervals + 1
	for _, a := range h.Attempts {
		if a.Outcome == txnproto.Committed {
			rates[a.End/interval] += float64(time.Second) / float64(interval)
		}
	}
	return Commits{rates, "0 to " + units.Count(uint64(slices.Max(rates)+0.5))}
}

func leaders(h *history) []Shard {
	shards := make([]Shard, len(h.Replicas))
	for i := range shards {
		shards[i].Name = txnproto.ShardID(i).String()
	}
	for _, l := range h.Leaderships {
		if l.End > 0 {
			shards[l.Shard].Leaders = append(shards[l.Shard].Leaders, Leader{h.span(l.Span), l.Node.String()})
		}
	}
	return shards
}

// describeFaults also lists the faults that would begin after the run has ended. REQUIRES: the plan is sorted.
func describeFaults(h *history, plan fault.Plan) (all []Fault) {
	for id, f := range plan {
		var nodes []txnproto.NodeID
		if id < len(h.Faults) {
			nodes = h.Faults[id].Nodes
		}
		words := faultWords[f.Kind.Name]
		described := Fault{
			Span: Span{f.At, max(f.At, h.End) + 1}, Kind: f.Kind.Name, State: words.state, End: words.button,
			Text: faultClause(f, nodes, [2]string{"is " + words.lasts, "are " + words.lasts}, "from"),
		}
		if f.Duration > 0 {
			described.To = f.At + f.Duration
			described.Text += " for " + lengthText(f.Duration)
		}
		for _, n := range nodes {
			described.Nodes = append(described.Nodes, int(n))
		}
		all = append(all, described)
	}
	return all
}

func transactions(h *history) (all []Transaction) {
	outcomes := map[txnproto.Outcome]string{txnproto.Aborted: "aborted", txnproto.Undecided: "unfinished"}
	for i := range h.Attempts {
		t := h.transaction(h.Attempts[i].Txn)
		affected := find(h.Faults, func(f *replay.Fault) bool { return t.life().contains(f.Begin) && t.isStruckBy(f) }) != nil
		all = append(all, Transaction{uint64(t.Txn), t.summary(), outcomes[t.outcome()], affected})
	}
	return all
}

// summary says what a transaction does, as in "transfer on account 9 (s1) and account 2 (s3)".
func (t *transaction) summary() string {
	var rows []string
	for _, a := range t.Accesses {
		if row := fmt.Sprintf("%s (%v)", t.keyName(a.Key), a.Shard); !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
	}
	class := "transaction"
	if int(t.Class) < len(t.Classes) {
		class = t.Classes[t.Class]
	}
	switch {
	case len(rows) == 0:
		return class
	case len(rows) > 2 || slices.ContainsFunc(t.Accesses, isScan):
		return class + " on " + list(t.shards())
	default:
		return class + " on " + list(rows)
	}
}
