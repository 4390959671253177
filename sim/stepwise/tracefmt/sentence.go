package tracefmt

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

// Sentence explains step i of a run to a reader who sees one step at a time. Unlike a Wording, it names the
// transaction and the operation. It says more if the steps have states.
func Sentence(steps []trace.Step, i int) string {
	n := narrator{Step: &steps[i], earlier: steps[:i]}
	text := n.event()
	if n.Reason.Mechanism != "" {
		text += " (" + n.Reason.Mechanism + ")"
	}
	if n.Sets != nil {
		text += ", which sets " + trace.List(n.Sets)
	}
	if n.Removes != nil {
		var names []string
		for _, v := range n.Removes {
			names = append(names, trace.VersionName(v.Item, v.Version))
		}
		text += "; this removes " + strings.Join(names, ", ")
	}
	return text + unseen(&n.Reason) + "."
}

// narrator words one step.
type narrator struct {
	*trace.Step
	earlier []trace.Step
}

func (n narrator) event() string {
	subject := n.Txn.String()
	if n.Resumed {
		subject += " resumes and"
	}
	switch n.Decision {
	case trace.Begun:
		return n.begin()
	case trace.Granted, trace.Done, trace.Released, trace.Computed:
		return subject + " " + n.action()
	case trace.Blocked:
		return n.wait()
	case trace.Deferred:
		return fmt.Sprintf("%v is still waiting, so its %s is deferred", n.Txn, n.Op.Short)
	case trace.Ignored:
		return fmt.Sprintf("%v's write is obsolete, because %s, so the Thomas write rule ignores it", n.Txn, trace.List(n.Reason.Comparisons))
	case trace.Valid:
		return n.validation()
	case trace.Sequenced:
		return fmt.Sprintf("%v gets position %d in the global order", n.Txn, n.Position)
	case trace.Committed:
		if n.Skipped != nil {
			return fmt.Sprintf("%s commits, and the Thomas write rule ignores its obsolete write of %s", subject, joinItems(n.Skipped))
		}
		return subject + " commits" + n.releases()
	case trace.RolledBack:
		return subject + " rolls back" + n.releases()
	case trace.Aborted:
		return n.abort()
	case trace.NotRun:
		return fmt.Sprintf("%v has been aborted, so its %s is not run", n.Txn, n.Op.Short)
	case trace.Unrecoverable:
		return fmt.Sprintf("%v read %s from %v, but has committed and cannot be rolled back with it", n.Txn, n.Reason.Item, n.Reason.By)
	default:
		panic("tracefmt: unknown decision " + string(n.Decision))
	}
}

func (n narrator) begin() string {
	text := n.Txn.String() + " begins"
	if n.Attempt > 1 {
		text = fmt.Sprintf("%v restarts for attempt %d", n.Txn, n.Attempt)
	}
	switch {
	case n.Timestamp == 0:
		return text
	case n.Attempt > 1 && n.Timestamp == n.FirstTimestamp:
		return fmt.Sprintf("%s, and keeps timestamp %d", text, n.Timestamp)
	default:
		return fmt.Sprintf("%s with timestamp %d", text, n.Timestamp)
	}
}

// action is the predicate of an operation that has been performed.
func (n narrator) action() string {
	items := joinItems(n.Op.Items)
	switch a := n.Op.Action; {
	case n.Finishes:
		return "ends its write phase"
	case a == trace.Begin:
		return "begins"
	case a == trace.Lock:
		return fmt.Sprintf("gets %s on %s%s", lockName(n.Op.Mode), items, n.remark())
	case n.Decision == trace.Released && a == trace.Downgrade:
		return fmt.Sprintf("downgrades its lock on %s%s", items, n.remark())
	case n.Decision == trace.Released:
		return fmt.Sprintf("releases %s on %s%s", lockName(n.Held), items, n.remark())
	case a == trace.Unlock, a == trace.Downgrade:
		return fmt.Sprintf("releases nothing, and %s on %s", done(n.Step, layout.Styler{}), items)
	case a.Reads(), a.Writes():
		return n.access() + n.cover()
	case n.Result != nil && n.Op.Variable != "":
		return "computes " + computed(n.Step)
	default:
		return cmp.Or(computed(n.Step), "executes "+n.Op.Short)
	}
}

func (n narrator) access() string {
	verb := string(n.Op.Action) + "s "
	switch w := n.Wrote; {
	case w != nil && w.Version != nil:
		return textbookAccess(n.Step)
	case w != nil && w.Number() != "":
		return fmt.Sprintf("%s%s=%s", verb, w.Item, w.Number())
	case n.Op.Action.Reads() && accessed(n.Step) != "":
		return accessed(n.Step)
	default:
		return verb + joinItems(n.Op.Items)
	}
}

// cover says which lock protects an access.
func (n narrator) cover() string {
	switch r := &n.Reason; r.Kind {
	case trace.PrivateCopy:
		return " in its private copy, which others cannot see until it commits"
	case trace.MissingLock:
		return " without the lock that this requires"
	case trace.ImplicitLock:
		return fmt.Sprintf(", which %s(%s) locks implicitly", r.Mode, r.Item)
	case trace.NoHierarchy:
		return "; only a hierarchy could tell whether a lock on an ancestor covers it"
	default:
	}
	if n.Op.Action == trace.Scan || len(n.Op.Items) != 1 || n.Reason.Mechanism != "" {
		return ""
	}
	// A shared lock that an earlier read has left does not cover a buffered write.
	if mode := n.State.Held(n.Txn, n.Op.Items[0]).Mode; mode == "X" || mode != "" && n.Op.Action == trace.Read {
		return " under " + lockName(mode)
	}
	return ""
}

// remark is the suffix of a grant or a release.
func (n narrator) remark() string {
	switch r := &n.Reason; r.Kind {
	case trace.MissingIntention:
		return fmt.Sprintf(", although the intention rules require %s(%s) first", r.Mode, r.Item)
	case trace.LockedChild:
		return fmt.Sprintf(", although the intention rules require it to release %s(%s) first", r.Mode, r.Item)
	default:
		return qualification(n.Step, layout.Styler{})
	}
}

// releases is the suffix of a transaction's end, if that frees locks.
func (n narrator) releases() string {
	if len(n.earlier) > 0 && n.earlier[len(n.earlier)-1].State.HoldsLocks(n.Txn) && !n.State.HoldsLocks(n.Txn) {
		return ", which releases its locks"
	}
	return ""
}

func (n narrator) validation() string {
	text := n.Txn.String() + " is valid, because every intersection is empty"
	if len(n.Reason.Intersections) == 0 {
		text = n.Txn.String() + " is valid, because there is no transaction to compare it with"
	}
	if n.Finishes {
		text += ", and it finishes"
	}
	return text
}

// purpose is the infinitive of the operation: to write x.
func (n narrator) purpose() string {
	switch a := n.Op.Action; {
	case a == trace.Scan:
		return fmt.Sprintf("to read the range from %s to %s", n.Op.Items[0], n.Op.Items[len(n.Op.Items)-1])
	case a == trace.Lock, a.Reads(), a.Writes():
		return fmt.Sprintf("to %s %s", a, joinItems(n.Op.Items))
	case a == trace.Commit:
		return "to commit"
	default:
		return "to continue"
	}
}

func (n narrator) wait() string {
	r := &n.Reason
	text := fmt.Sprintf("%v must wait %s", n.Txn, n.purpose())
	switch wounded := r.Txns(true); {
	case r.OnlyWounds():
		return fmt.Sprintf("%v wounds the younger %s %s, and gets the lock after the rollback", n.Txn, trace.List(wounded), n.purpose())
	case wounded != nil:
		text = fmt.Sprintf("%v wounds the younger %s, but must still wait %s", n.Txn, trace.List(wounded), n.purpose())
	case r.Blockers == nil:
		return fmt.Sprintf("%v must wait for its turn %s", n.Txn, n.purpose())
	}
	var obstacles []string
	for _, b := range r.Blockers {
		if !b.Wounded {
			obstacles = append(obstacles, n.obstacle(b))
		}
	}
	text += ", because " + strings.Join(obstacles, " and ") + n.comparisons()
	if r.Cycle != nil {
		text += "; this closes the cycle " + schedule.JoinTxns(r.Cycle, " → ")
	}
	return text
}

// obstacle says how a transaction is in the way.
func (n narrator) obstacle(b trace.Blocker) string {
	r := &n.Reason
	held := n.State.Held(b.Txn, r.Item)
	compatible := held.Mode == "" && held.Gap == "" || held.Mode == "S" && n.State.Queued(n.Txn, r.Item).Mode == "S"
	switch mode := cmp.Or(b.Holds, held.Mode); {
	case r.Kind == trace.UncommittedWrite:
		return fmt.Sprintf("%v's write of %s is uncommitted", b.Txn, cmp.Or(r.Item, "an item"))
	case b.Queued, compatible && n.State.Queued(b.Txn, r.Item) != (trace.LockRequest{}):
		return fmt.Sprintf("%v is ahead in the queue", b.Txn)
	case held.Gap != "" && n.Op.Action == trace.Insert && n.Op.Items[0] != r.Item:
		return fmt.Sprintf("%v has locked the gap before %s", b.Txn, r.Item)
	case mode != "":
		return fmt.Sprintf("%v holds %s on %s", b.Txn, lockName(mode), r.Item)
	case r.LastGap:
		return fmt.Sprintf("%v has locked the last gap", b.Txn)
	case r.Item != "":
		return fmt.Sprintf("it conflicts with %v on %s", b.Txn, r.Item)
	default:
		return fmt.Sprintf("%v has not finished", b.Txn)
	}
}

func (n narrator) comparisons() string {
	if n.Reason.Comparisons == nil {
		return ""
	}
	return " (" + trace.List(n.Reason.Comparisons) + ")"
}

func joinItems(items []schedule.Item) string {
	names := make([]string, len(items))
	for i, item := range items {
		names[i] = string(item)
	}
	return strings.Join(names, ", ")
}

// ModeName spells out the lock modes S, X and U. Other modes keep their abbreviations.
func ModeName(mode string) string {
	switch mode {
	case "S":
		return "shared"
	case "X":
		return "exclusive"
	case "U":
		return "update"
	default:
		return mode
	}
}

// lockName returns "a shared lock" for S.
func lockName(mode string) string {
	if mode == "S" {
		return "a shared lock"
	}
	return "an " + ModeName(mode) + " lock"
}
