package trace

import (
	"cmp"
	"fmt"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/course/schedule"
	"interleave/txnproto"
)

// Simulated is the Wording of a run under a simulated protocol.
func Simulated(s *Step, style layout.Styler) string {
	r := &s.Reason
	if r.Mechanism != "" && s.Decision == Aborted {
		return style.Bad("ABORTED") + ": " + string(r.Kind) + "; " + r.Mechanism
	}
	text := s.outcome(style)
	switch {
	case r.Comparisons == nil:
	case r.Kind.Is(txnproto.Deadlock):
		text += "; victim by age: " + List(r.Comparisons)
	default:
		text += ": " + List(r.Comparisons)
	}
	if r.Mechanism != "" {
		text += "; " + r.Mechanism
	}
	if s.Decision == Blocked {
		text += s.deadlock(style)
	}
	return text
}

func (s *Step) outcome(style layout.Styler) string {
	switch s.Decision {
	case Begun:
		return s.begins(style)
	case Computed:
		return cmp.Or(s.computed(), "ok")
	case Granted:
		return s.resumes() + cmp.Or(s.accessed(), "ok")
	case Blocked:
		return s.blocks(style)
	case Committed:
		out := s.resumes() + style.Good("committed")
		for _, it := range s.Skipped {
			out += "; obsolete write of " + string(it) + " ignored (Thomas write rule)"
		}
		return out
	case RolledBack:
		return "rolled back"
	case Aborted:
		return style.Bad("ABORTED") + ": " + s.Reason.abort()
	case Done:
		return "ok"
	case Sequenced:
		return fmt.Sprintf("sequenced at position %d", s.Position)
	default:
		panic("trace: a simulated protocol has decided " + string(s.Decision))
	}
}

func (s *Step) begins(style layout.Styler) string {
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

func (s *Step) blocks(style layout.Styler) string {
	blocks := style.Wait("blocks") + s.Reason.waitTarget()
	if s.Resumed {
		blocks = "now " + blocks
	}
	wounded := s.Reason.Txns(true)
	if wounded == nil {
		return blocks
	}
	wounds := style.Bad("wounds") + " " + List(wounded) + " (younger); "
	if s.Reason.OnlyWounds() {
		return wounds + "gets the lock after the rollback"
	}
	return wounds + blocks
}

// waitTarget names the item and the transactions that block a step: " on x, waiting for T2".
func (r *Reason) waitTarget() string {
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

func (r *Reason) abort() string {
	out := string(r.Kind)
	if r.FirstCommitter != "" {
		verb := "wrote"
		if r.FirstCommitter == Lock {
			verb = "locked"
		}
		return fmt.Sprintf("%s (first committer wins: %v %s %s and committed first)", out, r.By, verb, r.Item)
	}
	if why := r.Kind.help(); why != "" {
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
		out += "; would block" + r.waitTarget()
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

// help returns the phrase that follows an abort reason's name, if it needs one.
func (c Cause) help() string {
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
