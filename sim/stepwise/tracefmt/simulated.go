package tracefmt

import (
	"cmp"
	"fmt"
	"time"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// Simulated is the Wording of a run under a simulated protocol.
func Simulated(s *trace.Step, style layout.Styler) string {
	r := &s.Reason
	if r.Mechanism != "" && s.Decision == trace.Aborted {
		return style.Bad("ABORTED") + ": " + string(r.Kind) + "; " + r.Mechanism
	}
	text := outcome(s, style)
	switch {
	case r.Comparisons == nil:
	case r.Kind.Is(txnproto.Deadlock):
		text += "; victim by age: " + trace.List(r.Comparisons)
	default:
		text += ": " + trace.List(r.Comparisons)
	}
	if r.Mechanism != "" {
		text += "; " + r.Mechanism
	}
	text += unseen(r)
	if s.Decision == trace.Blocked {
		text += deadlock(s, style)
	}
	return text
}

func outcome(s *trace.Step, style layout.Styler) string {
	switch s.Decision {
	case trace.Begun:
		return begins(s, style)
	case trace.Computed:
		return cmp.Or(computed(s), "ok")
	case trace.Granted:
		if s.Reason.Kind == trace.PrivateCopy {
			return resumes(s) + cmp.Or(accessed(s), string(s.Op.Action)+"s") + "; private until commit"
		}
		return resumes(s) + cmp.Or(accessed(s), "ok")
	case trace.Blocked:
		return blocksText(s, style)
	case trace.Committed:
		out := resumes(s) + style.Good("committed")
		for _, it := range s.Skipped {
			out += "; obsolete write of " + string(it) + " ignored (Thomas write rule)"
		}
		return out
	case trace.RolledBack:
		return "rolled back"
	case trace.Aborted:
		return style.Bad("ABORTED") + ": " + abortText(&s.Reason)
	case trace.Done:
		return "ok"
	case trace.Sequenced:
		return fmt.Sprintf("sequenced at position %d", s.Position)
	default:
		panic("tracefmt: a simulated protocol has decided " + string(s.Decision))
	}
}

func begins(s *trace.Step, style layout.Styler) string {
	retries := fmt.Sprintf("%s (attempt %d", style.Bad("retries"), s.Attempt)
	switch {
	case s.Attempt == 1 && s.Timestamp == 0:
		return "begins"
	case s.Attempt == 1:
		return fmt.Sprintf("begins (timestamp %d)", s.Timestamp)
	case s.Timestamp == 0:
		return retries + ")"
	case s.Timestamp == s.FirstTimestamp:
		return fmt.Sprintf("%s, keeps timestamp %d)", retries, s.Timestamp)
	default:
		return fmt.Sprintf("%s, timestamp %d, originally %d)", retries, s.Timestamp, s.FirstTimestamp)
	}
}

func blocksText(s *trace.Step, style layout.Styler) string {
	blocks := style.Wait("blocks") + waitTarget(&s.Reason)
	if s.Resumed {
		blocks = "now " + blocks
	}
	wounded := s.Reason.Txns(true)
	if wounded == nil {
		return blocks
	}
	wounds := style.Bad("wounds") + " " + trace.List(wounded) + " (younger); "
	if s.Reason.OnlyWounds() {
		return wounds + "gets the lock after the rollback"
	}
	return wounds + blocks
}

// waitTarget names the item and the transactions that block a step: " on x, waiting for T2".
func waitTarget(r *trace.Reason) string {
	out := ""
	if r.LastGap {
		out = " on the last gap"
	} else if r.Item != "" {
		out = " on " + string(r.Item)
	}
	if blockers := r.Txns(false); blockers != nil {
		out += ", waiting for " + schedule.JoinTxns(blockers, ", ")
	}
	return out
}

func abortText(r *trace.Reason) string {
	out := string(r.Kind)
	if r.FirstCommitter != "" {
		verb := "wrote"
		if r.FirstCommitter == trace.Lock {
			verb = "locked"
		}
		return fmt.Sprintf("%s (first committer wins: %v %s %s and committed first)", out, r.By, verb, r.Item)
	}
	if why := causeHelp(r.Kind); why != "" {
		out += " (" + why + ")"
	}
	if r.Kind.Is(txnproto.LockTimeout) {
		out += " after " + r.Waited.Round(10*time.Microsecond).String()
	}
	if r.By != nil && !r.Kind.Is(txnproto.WaitDie) { // whose comparison names it
		if !r.Kind.Is(txnproto.Wounded) {
			out += ", triggered"
		}
		out += " by " + r.By.String()
	}
	if r.Blockers != nil {
		out += "; would block" + waitTarget(r)
	}
	return out
}

// reasonHelp explains the predefined abort reasons whose names are not self-explanatory.
var reasonHelp = [txnproto.NumReasons]string{
	txnproto.WaitDie:           "conflicts with an older transaction",
	txnproto.NoWait:            "the item is locked",
	txnproto.TSOrder:           "a younger transaction has accessed the item",
	txnproto.Validation:        "read set invalidated by a concurrent write",
	txnproto.Pending:           "conflicts with a validated, uncommitted transaction",
	txnproto.WriteConflict:     "a concurrent transaction wrote the item first",
	txnproto.SSIPivot:          "dangerous structure of two rw-antidependencies",
	txnproto.Cascade:           "read from an aborted transaction",
	txnproto.CannotLock:        "NOWAIT on a locked item",
	txnproto.Constraint:        "duplicate key",
	txnproto.ForwardValidation: "write set overlaps an active transaction's read set",
	txnproto.Reconnaissance:    "the predicted read/write set is stale",
}

// causeHelp returns the phrase that follows an abort reason's name, if it needs one.
func causeHelp(c trace.Cause) string {
	for _, r := range txnproto.Reasons() {
		switch {
		case !c.Is(r):
		case r < txnproto.NumReasons:
			return reasonHelp[r]
		default: // a protocol has declared it
			return r.Help()
		}
	}
	return ""
}
