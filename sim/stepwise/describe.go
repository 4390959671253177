package stepwise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// short is the step's operation without its transaction's number.
func (s *Step) short() string {
	if s.Event == StepBegun {
		return "begin"
	}
	return schedule.ShortName(s.Op, s.Txn)
}

// describe returns the result of the step's operation, and the timestamps that decided it.
func (s *Step) describe(style layout.Styler) string {
	switch {
	case s.Comparison == "":
		return s.outcome(style)
	case s.Reason == txnproto.Deadlock.String():
		return s.outcome(style) + "; victim by age: " + s.Comparison
	default:
		return s.outcome(style) + ": " + s.Comparison
	}
}

func (s *Step) outcome(style layout.Styler) string {
	resumes := ""
	if s.Late {
		resumes = "resumes: "
	}
	switch s.Event {
	case StepBegun:
		return s.describeBegin(style)
	case StepComputed:
		return cmp.Or(s.computed(), "ok")
	case StepGranted:
		return resumes + s.done()
	case StepWaits:
		return s.describeWait(style)
	case StepCommitted:
		out := resumes + style.Good("committed")
		for _, it := range s.Skipped {
			out += "; obsolete write of " + string(it) + " ignored (Thomas write rule)"
		}
		return out
	case StepRolledBack:
		return "rolled back"
	case StepAborted:
		return style.Bad("ABORTED") + ": " + s.describeAbort()
	case StepMarked:
		return "ok"
	case StepPlaced:
		return fmt.Sprintf("sequenced at position %d", s.Place)
	default:
		panic("stepwise: unknown event " + string(s.Event))
	}
}

func (s *Step) describeBegin(style layout.Styler) string {
	retries := fmt.Sprintf("%s (attempt %d", style.Bad("retries"), s.Attempt)
	switch {
	case s.Attempt == 1 && s.Timestamp == 0:
		return "begins"
	case s.Attempt == 1:
		return fmt.Sprintf("begins (timestamp %d)", s.Timestamp)
	case s.Timestamp == 0:
		return retries + ")"
	case s.Timestamp == s.first:
		return fmt.Sprintf("%s, keeps timestamp %d)", retries, s.Timestamp)
	default:
		return fmt.Sprintf("%s, timestamp %d, originally %d)", retries, s.Timestamp, s.first)
	}
}

// computed gives the result of a computation, or "" if it is unknown.
func (s *Step) computed() string {
	variable, _, assigns := strings.Cut(s.short(), " := ")
	switch {
	case s.Result == "":
		return ""
	case assigns:
		return variable + "=" + s.Result
	default:
		return "displays " + s.Result
	}
}

func (s *Step) describeWait(style layout.Styler) string {
	blocks := style.Wait("blocks") + s.waitTarget()
	if s.Late {
		blocks = "now " + blocks
	}
	if len(s.wounds) == 0 {
		return blocks
	}
	wounds := style.Bad("wounds") + " " + schedule.JoinTxns(s.wounds, ", ") + " (younger); "
	if s.onlyWounds() {
		return wounds + "gets the lock after the rollback"
	}
	return wounds + blocks
}

// waitTarget names the item and the transactions that block the step: " on x, waiting for T2".
func (s *Step) waitTarget() string {
	out := ""
	if s.Over == "end" {
		out = " on the last gap"
	} else if s.Over != "" {
		out = " on " + s.Over
	}
	if blockers := s.blockers(); len(blockers) > 0 {
		out += ", waiting for " + schedule.JoinTxns(blockers, ", ")
	}
	return out
}

// blockers returns the transactions that the step waits for and has not wounded.
func (s *Step) blockers() []schedule.Txn {
	return slices.DeleteFunc(slices.Clone(s.For), func(t schedule.Txn) bool { return slices.Contains(s.wounds, t) })
}

// onlyWounds reports whether the step waits only for its own victims to roll back.
func (s *Step) onlyWounds() bool { return len(s.wounds) > 0 && len(s.blockers()) == 0 }

func (s *Step) describeAbort() string {
	out := s.Reason
	if s.claim != "" {
		return out + " (first committer wins: " + s.By + " " + s.claim + " " + s.Over + " and committed first)"
	}
	if why := explainReason(s.Reason); why != "" {
		out += " (" + why + ")"
	}
	if s.Reason == txnproto.LockTimeout.String() {
		out += " after " + s.Waited.Round(StepTime/100).String()
	}
	if s.By != "" {
		if s.Reason != txnproto.Wounded.String() {
			out += ", triggered"
		}
		out += " by " + s.By
	}
	if len(s.For) > 0 {
		out += "; would block" + s.waitTarget()
	}
	return out
}

// scans reports whether the operation reads a range.
func (s *Step) scans() bool {
	return strings.Contains(s.Op, "..") && strings.ContainsAny(s.Op[:1], "ru")
}

// reasonHelp explains the abort reasons whose names are not self-explanatory.
var reasonHelp = map[string]string{
	txnproto.WaitDie.String():           "conflicts with an older transaction",
	txnproto.NoWait.String():            "the item is locked",
	txnproto.TSOrder.String():           "a younger transaction has accessed the item",
	txnproto.Validation.String():        "read set invalidated by a concurrent write",
	txnproto.Pending.String():           "conflicts with a validated, uncommitted transaction",
	txnproto.WriteConflict.String():     "a concurrent transaction wrote the item first",
	txnproto.SSIPivot.String():          "dangerous structure of two rw-antidependencies",
	txnproto.Cascade.String():           "read from an aborted transaction",
	txnproto.CannotLock.String():        "NOWAIT on a locked item",
	txnproto.Constraint.String():        "duplicate key",
	txnproto.ForwardValidation.String(): "write set overlaps an active transaction's read set",
	txnproto.Reconnaissance.String():    "the predicted read/write set is stale",
}

// explainReason returns the phrase that follows an abort reason's name, if it needs one.
func explainReason(name string) string {
	for _, r := range txnproto.Reasons() {
		if r > txnproto.NumReasons && r.String() == name {
			return r.Help()
		}
	}
	return reasonHelp[name]
}

// done says what a granted operation found or leaves.
func (s *Step) done() string {
	var reads []string
	for _, x := range s.Reads {
		if x.State == "absent" && s.scans() {
			continue
		}
		reads = append(reads, x.String())
	}
	if len(reads) == 0 && s.scans() {
		return "reads no rows"
	}
	switch {
	case len(reads) > 0:
		return "reads " + strings.Join(reads, ", ")
	case s.Wrote != nil:
		return fmt.Sprintf("writes %d", *s.Wrote)
	case s.Result != "":
		return "writes " + s.Result
	default:
		return "ok"
	}
}

// String describes the read: x=5 from T2.
func (x ItemRead) String() string {
	source := " from " + x.From
	switch x.From {
	case "initial":
		source = ""
	case "own":
		source = " (own write)"
	}
	switch x.State {
	case "known":
		return fmt.Sprintf("%s=%d%s", x.Item, x.Value, source)
	case "fraction":
		return fmt.Sprintf("%s=%s%s", x.Item, x.Fraction, source)
	case "unknown":
		if source == "" {
			source = " (initial value)"
		}
		return string(x.Item) + source
	case "absent":
		return string(x.Item) + " (not found)"
	case "skipped":
		return string(x.Item) + " (locked, skipped)"
	default:
		panic("stepwise: unknown state of an item: " + x.State)
	}
}
