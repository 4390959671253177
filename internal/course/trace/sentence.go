package trace

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/course/schedule"
)

// Sentence explains step i of a run to a reader who sees one step at a time. Unlike a Wording, it names the
// transaction and the operation. It says more if the steps have states.
func Sentence(steps []Step, i int) string {
	n := narrator{Step: &steps[i], earlier: steps[:i]}
	text := n.event()
	if n.Reason.Mechanism != "" {
		text += " (" + n.Reason.Mechanism + ")"
	}
	if n.Sets != nil {
		text += ", which sets " + List(n.Sets)
	}
	if n.Removes != nil {
		var names []string
		for _, v := range n.Removes {
			names = append(names, versionName(v.Item, v.Version))
		}
		text += "; this removes " + strings.Join(names, ", ")
	}
	return text + "."
}

// narrator words one step.
type narrator struct {
	*Step
	earlier []Step
}

func (n narrator) event() string {
	subject := n.Txn.String()
	if n.Resumed {
		subject += " resumes and"
	}
	switch n.Decision {
	case Begun:
		return n.begin()
	case Granted, Done, Released, Computed:
		return subject + " " + n.action()
	case Blocked:
		return n.wait()
	case Deferred:
		return fmt.Sprintf("%v is still waiting, so its %s is deferred", n.Txn, n.Op.Short)
	case Ignored:
		return fmt.Sprintf("%v's write is obsolete, because %s, so the Thomas write rule ignores it", n.Txn, List(n.Reason.Comparisons))
	case Valid:
		return n.validation()
	case Sequenced:
		return fmt.Sprintf("%v gets position %d in the global order", n.Txn, n.Position)
	case Committed:
		if n.Skipped != nil {
			return fmt.Sprintf("%s commits, and the Thomas write rule ignores its obsolete write of %s", subject, joinItems(n.Skipped))
		}
		return subject + " commits" + n.releases()
	case RolledBack:
		return subject + " rolls back" + n.releases()
	case Aborted:
		return n.abort()
	case NotRun:
		return fmt.Sprintf("%v has been aborted, so its %s is not run", n.Txn, n.Op.Short)
	case Unrecoverable:
		return fmt.Sprintf("%v read %s from %v, but has committed and cannot be rolled back with it", n.Txn, n.Reason.Item, n.Reason.By)
	default:
		panic("trace: unknown decision " + string(n.Decision))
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
	case a == Begin:
		return "begins"
	case a == Lock:
		return fmt.Sprintf("gets %s on %s%s", lockName(n.Op.Mode), items, n.remark())
	case n.Decision == Released && a == Downgrade:
		return fmt.Sprintf("downgrades its lock on %s%s", items, n.remark())
	case n.Decision == Released:
		return fmt.Sprintf("releases %s on %s%s", lockName(n.Held), items, n.remark())
	case a == Unlock, a == Downgrade:
		return fmt.Sprintf("releases nothing, and %s on %s", n.done(layout.Styler{}), items)
	case a.reads(), a.writes():
		return n.access() + n.cover()
	case n.Result != nil && n.Op.Variable != "":
		return "computes " + n.computed()
	default:
		return cmp.Or(n.computed(), "executes "+n.Op.Short)
	}
}

func (n narrator) access() string {
	verb := string(n.Op.Action) + "s "
	switch w := n.Wrote; {
	case w != nil && w.Version != nil:
		return n.textbookAccess()
	case w != nil && w.Number() != "":
		return fmt.Sprintf("%s%s=%s", verb, w.Item, w.Number())
	case n.Op.Action.reads() && n.accessed() != "":
		return n.accessed()
	default:
		return verb + joinItems(n.Op.Items)
	}
}

// cover says which lock protects an access.
func (n narrator) cover() string {
	switch r := &n.Reason; r.Kind {
	case PrivateCopy:
		return " in its private copy"
	case MissingLock:
		return " without the lock that this requires"
	case ImplicitLock:
		return fmt.Sprintf(", which %s(%s) locks implicitly", r.Mode, r.Item)
	case NoHierarchy:
		return "; only a hierarchy could tell whether a lock on an ancestor covers it"
	default:
	}
	if n.Op.Action == Scan || len(n.Op.Items) != 1 || n.Reason.Mechanism != "" {
		return ""
	}
	// A shared lock that an earlier read has left does not cover a buffered write.
	if mode := n.State.held(n.Txn, n.Op.Items[0]).Mode; mode == "X" || mode != "" && n.Op.Action == Read {
		return " under " + lockName(mode)
	}
	return ""
}

// remark is the suffix of a grant or a release.
func (n narrator) remark() string {
	switch r := &n.Reason; r.Kind {
	case MissingIntention:
		return fmt.Sprintf(", although the intention rules require %s(%s) first", r.Mode, r.Item)
	case LockedChild:
		return fmt.Sprintf(", although the intention rules require it to release %s(%s) first", r.Mode, r.Item)
	default:
		return n.qualification(layout.Styler{})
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
	case a == Scan:
		return fmt.Sprintf("to read the range from %s to %s", n.Op.Items[0], n.Op.Items[len(n.Op.Items)-1])
	case a == Lock, a.reads(), a.writes():
		return fmt.Sprintf("to %s %s", a, joinItems(n.Op.Items))
	case a == Commit:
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
		return fmt.Sprintf("%v wounds the younger %s %s, and gets the lock after the rollback", n.Txn, List(wounded), n.purpose())
	case wounded != nil:
		text = fmt.Sprintf("%v wounds the younger %s, but must still wait %s", n.Txn, List(wounded), n.purpose())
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
func (n narrator) obstacle(b Blocker) string {
	r := &n.Reason
	held := n.State.held(b.Txn, r.Item)
	compatible := held.Mode == "" && held.Gap == "" || held.Mode == "S" && n.State.queued(n.Txn, r.Item).Mode == "S"
	switch mode := cmp.Or(b.Holds, held.Mode); {
	case r.Kind == UncommittedWrite:
		return fmt.Sprintf("%v's write of %s is uncommitted", b.Txn, cmp.Or(r.Item, "an item"))
	case b.Queued, compatible && n.State.queued(b.Txn, r.Item) != (LockRequest{}):
		return fmt.Sprintf("%v is ahead in the queue", b.Txn)
	case held.Gap != "" && n.Op.Action == Insert && n.Op.Items[0] != r.Item:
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
	return " (" + List(n.Reason.Comparisons) + ")"
}

func joinItems(items []schedule.Item) string {
	names := make([]string, len(items))
	for i, item := range items {
		names[i] = string(item)
	}
	return strings.Join(names, ", ")
}

var modeNames = map[string]string{"S": "shared", "X": "exclusive", "U": "update"}

// ModeName spells out the lock modes S, X and U. Other modes keep their abbreviations.
func ModeName(mode string) string { return cmp.Or(modeNames[mode], mode) }

// lockName returns "a shared lock" for S.
func lockName(mode string) string {
	if mode == "S" {
		return "a shared lock"
	}
	return "an " + ModeName(mode) + " lock"
}
