package conflict

import (
	"fmt"
	"slices"

	"interleave/internal/base/units"
	"interleave/reports/render/prose"
	"interleave/txnproto"
)

// story says which clients and keys the transactions and items of a draft stand for, and how it departs from the run.
func (d *draft) story() string {
	var txns, items []string
	for i, t := range d.Txns {
		txns = append(txns, fmt.Sprintf("T%d (client %d)", i+1, t.Client))
	}
	for _, key := range d.keys {
		items = append(items, fmt.Sprintf("%s (key %s)", d.item(key), d.KeyNames[key-1]))
	}
	var story string
	if d.Substitute {
		story = "The conflict that you selected cannot be reproduced in a schedule, so this is the nearest one that can. "
	}
	if d.Reason == "" {
		story += fmt.Sprintf("In the timeline, %s waited %s for %s because of a conflict on %s.", txns[0], units.Time(int64(d.Waited)), txns[1], items[0])
	} else {
		story += fmt.Sprintf("In the timeline, %s aborted after a conflict with %s on %s", txns[0], prose.JoinAnd(txns[1:]), prose.JoinAnd(items))
		story += d.explainAbort()
	}
	if d.Assumed {
		return story + " The timeline lacks the operations of stored procedures, so the schedule assumes that both write the key."
	}
	return story + " The schedule leaves out their other keys."
}

// explainAbort returns the end of the sentence about an abort.
func (c *Candidate) explainAbort() string {
	if c.isWithPendingCommit() {
		return ", while T2 was committing. Here, a commit takes no time."
	}
	reasons := txnproto.Reasons()
	if i := slices.IndexFunc(reasons, func(r txnproto.AbortReason) bool { return r.String() == c.Reason }); i >= 0 {
		return ": " + reasons[i].Help() + "."
	}
	return "."
}
