package tracefmt

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

func (n narrator) abort() string {
	r := &n.Reason
	switch {
	case r.Mechanism != "":
		return fmt.Sprintf("%v is aborted", n.Txn)
	case r.Kind.Is(txnproto.Deadlock) && r.Cycle != nil:
		return n.deadlockVictim()
	case r.Kind.Is(txnproto.TSOrder) && r.Comparisons != nil:
		return fmt.Sprintf("%v is too late %s, because %s, so it is aborted", n.Txn, n.purpose(), trace.List(r.Comparisons))
	case n.abortReason() != "":
		return fmt.Sprintf("%v is aborted, because %s%s", n.Txn, n.abortReason(), n.comparisons())
	default:
		return fmt.Sprintf("%v is aborted: %s%s", n.Txn, abortText(r), n.comparisons())
	}
}

func (n narrator) deadlockVictim() string {
	r := &n.Reason
	cause, oldest, youngest := "The waits form the cycle "+schedule.JoinTxns(r.Cycle, " → "), "oldest", "youngest"
	if len(r.Cycle) == 3 {
		cause = fmt.Sprintf("%v and %v now wait for each other", slices.Min(r.Cycle), slices.Max(r.Cycle))
		oldest, youngest = "older one", "younger one"
	}
	switch {
	case r.Comparisons == nil:
		return fmt.Sprintf("%s, and %v is chosen as the victim", cause, n.Txn)
	case r.Comparisons[0].Left.Value > r.Comparisons[0].Right.Value:
		return fmt.Sprintf("%s, so the %s, %v, is aborted", cause, youngest, n.Txn)
	default:
		return fmt.Sprintf("%s, so the %s, %v, is aborted", cause, oldest, n.Txn)
	}
}

// abortReason completes "T1 is aborted, because". It is empty for a reason that has no wording of its own.
func (n narrator) abortReason() string {
	r := &n.Reason
	switch conflict := slices.IndexFunc(r.Intersections, func(x trace.Intersection) bool { return len(x.Common) > 0 }); {
	case conflict >= 0:
		x := r.Intersections[conflict]
		return fmt.Sprintf("%s(%v) and %s(%v) share %s", x.Own.Kind, x.Own.Txn, x.Other.Kind, x.Other.Txn, strings.Join(x.Common, ", "))
	case r.FirstCommitter == trace.Write:
		return fmt.Sprintf("%v also wrote %s and committed first", r.By, r.Item)
	case r.FirstCommitter == trace.Lock:
		return fmt.Sprintf("%v locked %s and committed first", r.By, r.Item)
	case r.Kind.Is(txnproto.WaitDie) && r.By != nil:
		return fmt.Sprintf("it may not wait for the older %v %s", r.By, n.purpose())
	case r.Kind.Is(txnproto.Wounded) && r.By != nil:
		return fmt.Sprintf("the older %v has wounded it", r.By)
	case r.Kind.Is(txnproto.Cascade) && r.By != nil && r.Item != "":
		return fmt.Sprintf("it read %s from %v, which has been rolled back", r.Item, r.By)
	case r.Kind.Is(txnproto.Validation) && r.By != nil:
		return fmt.Sprintf("it has read an item that the validating %v writes", r.By)
	case r.Kind.Is(txnproto.Validation):
		return cmp.Or(n.overwrittenRead(), "it fails validation")
	case r.Kind.Is(txnproto.NoWait), r.Kind.Is(txnproto.CannotLock):
		return "it may not wait for a lock " + n.purpose()
	case r.Kind.Is(txnproto.WriteConflict), r.Kind.Is(txnproto.TSOrder):
		return causeHelp(r.Kind)
	case r.Kind.Is(txnproto.LockTimeout):
		return fmt.Sprintf("it has waited %v %s", r.Waited.Round(10*time.Microsecond), n.purpose())
	default:
		return ""
	}
}

// overwrittenRead names a write that was committed after this attempt had read the item, or returns "".
func (n narrator) overwrittenRead() string {
	var read []schedule.Item
	for i := range n.earlier {
		s := &n.earlier[i]
		if s.Txn == n.Txn && s.Attempt == n.Attempt {
			for _, v := range s.Reads {
				read = append(read, v.Item)
			}
		}
		if s.Decision != trace.Committed || s.State == nil {
			continue
		}
		for _, t := range s.State.Transactions {
			if at := slices.IndexFunc(t.WriteSet, func(x schedule.Item) bool { return slices.Contains(read, x) }); t.Txn == s.Txn && at >= 0 {
				return fmt.Sprintf("it fails validation: %v has committed a write of %s since %v read it", s.Txn, t.WriteSet[at], n.Txn)
			}
		}
	}
	return ""
}
