package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// Reason says why a step was decided as it was. Only the operands that apply to its Kind are set.
type Reason struct {
	// Kind is the cause, which determines the other fields. It is an abort reason (docs/reference/abort-reasons.md), or
	// one of the following.
	Kind Cause `json:"kind"`
	// Item is the item in conflict, or the ancestor or child that the reason concerns.
	Item schedule.Item `json:"item,omitempty"`
	// LastGap is true if the conflict is over the gap after the last item. There is then no "item".
	LastGap bool `json:"last_gap,omitempty"`
	// Mode is the lock on the item that covers an access, that a request needs, or that forbids a release.
	Mode string `json:"mode,omitempty"`
	// Blockers are the blocking transactions, for "lock-conflict" and "uncommitted-write".
	Blockers []Blocker `json:"blockers,omitempty"`
	// By is the transaction that has caused an abort, if it is known.
	By *schedule.Txn `json:"by,omitempty"`
	// Cycle is the deadlock that a wait closes or an abort breaks, or the serialization cycle that a commit would
	// close. Its first transaction is repeated at the end.
	Cycle []schedule.Txn `json:"cycle,omitempty"`
	// Policy is the value of the parameter "victim", for a deadlock in a lock exercise.
	Policy string `json:"policy,omitempty"`
	// FirstCommitter is what the first committer did to the item, for a "write-conflict": "write" or "lock".
	FirstCommitter Action `json:"first_committer,omitempty"`
	// Comparisons are the timestamps that have decided a wait, an abort or an ignored write.
	Comparisons []Comparison `json:"comparisons,omitempty"`
	// Intersections are the sets that an exercise has compared, for "validation" and "no-conflict".
	Intersections []Intersection `json:"intersections,omitempty"`
	// Waited is the length of the wait before a "lock-timeout".
	Waited time.Duration `json:"waited_ns,omitempty"`
	// Unseen is a list of the writes that a read does not return although each is the last of its item, with the reasons.
	Unseen []string `json:"unseen,omitempty"`
	// Every step of a RepCRec test has a Mechanism too.
	Mechanism string `json:"mechanism,omitempty"` // a production system's own account of the step
}

// Cause is the kind of a reason. That of an abort is the name of its txnproto.AbortReason.
type Cause string

// The causes that are not abort reasons.
const (
	LockConflict     Cause = "lock-conflict"
	UncommittedWrite Cause = "uncommitted-write"
	AwaitsTurn       Cause = "awaits-turn"    // the wait is for a batch or a phase, and not for a transaction
	ObsoleteWrite    Cause = "obsolete-write" // the Thomas write rule
	OwnVersion       Cause = "own-version"    // a write overwrites its transaction's version
	AlreadyHeld      Cause = "already-held"
	Upgrade          Cause = "upgrade"
	ImplicitLock     Cause = "implicit-lock"     // a lock on an ancestor covers the access
	MissingLock      Cause = "missing-lock"      // no lock covers the access, or there is none to release
	MissingIntention Cause = "missing-intention" // the parent is not locked in the required mode
	LockedChild      Cause = "locked-child"      // a release leaves a child without the required lock on its parent
	NoHierarchy      Cause = "no-hierarchy"      // only a hierarchy could tell whether a lock covers the access
	PrivateCopy      Cause = "private-copy"      // no other transaction sees the write yet
	UnseenWrite      Cause = "unseen-write"      // the field "unseen" has the explanation
	NoConflict       Cause = "no-conflict"       // a validation succeeds
	SystemRule       Cause = "system-rule"       // the field "mechanism" has the explanation

	SiteUnavailable    Cause = "unavailable"          // only in RepCRec tests
	SiteFailure        Cause = "site-failure"         // only in RepCRec tests
	NoSnapshot         Cause = "no-snapshot"          // only in RepCRec tests
	FirstCommitterWins Cause = "first-committer-wins" // only in RepCRec tests
	RWCycle            Cause = "rw-cycle"             // only in RepCRec tests
)

// CauseOf returns the cause of an abort.
func CauseOf(r txnproto.AbortReason) Cause { return Cause(r.String()) }

// Is reports whether c is the given abort reason.
func (c Cause) Is(r txnproto.AbortReason) bool { return c == CauseOf(r) }

// Blocker is a transaction that is in the way of an operation.
type Blocker struct {
	Txn     schedule.Txn `json:"transaction"`       // the blocking transaction
	Holds   string       `json:"holds,omitempty"`   // its conflicting lock, in a lock exercise
	Queued  bool         `json:"queued,omitempty"`  // whether it has a request ahead in the queue instead
	Wounded bool         `json:"wounded,omitempty"` // whether the operation aborts it
}

// StampKind names a timestamp or a commit bit as textbooks do.
type StampKind string

// The kinds.
const (
	TS        StampKind = "TS"
	RTS       StampKind = "RTS"
	WTS       StampKind = "WTS"
	CommitBit StampKind = "C" // a commit bit
)

// Stamp is the value of a timestamp or of a commit bit. It belongs to a transaction, an item or a version.
type Stamp struct {
	Kind    StampKind     `json:"kind"`                  // the textbook's name for it
	Txn     *schedule.Txn `json:"transaction,omitempty"` // the transaction of a TS
	Item    schedule.Item `json:"item,omitempty"`        // the item of any other kind
	Version *uint64       `json:"version,omitempty"`     // the write timestamp of the version to which it belongs
	Value   uint64        `json:"value"`                 // the timestamp, or 0 or 1 for a commit bit
}

// TimestampOf returns the stamp TS(t).
func TimestampOf(t schedule.Txn, value uint64) Stamp { return Stamp{Kind: TS, Txn: &t, Value: value} }

// String returns TS(T1)=3, RTS(x)=8, RTS(x@2)=8 or C(x)=true.
func (s Stamp) String() string {
	switch s.Kind {
	case TS:
		return schedule.Timestamp{Txn: *s.Txn, Value: s.Value}.String()
	case CommitBit:
		return fmt.Sprintf("C(%s)=%t", s.Item, s.Value != 0)
	default:
		return fmt.Sprintf("%s(%s)=%d", s.Kind, VersionName(s.Item, s.Version), s.Value)
	}
}

// VersionName returns x@2 for the version of x with write timestamp 2, and x if there is no version.
func VersionName(item schedule.Item, version *uint64) string {
	if version == nil {
		return string(item)
	}
	return fmt.Sprintf("%s@%d", item, *version)
}

// Comparison is a pair of different timestamps that has decided a step.
type Comparison struct {
	Left  Stamp `json:"left"`  // the left operand
	Right Stamp `json:"right"` // the right operand
}

// String returns TS(T1)=3 < RTS(x)=8.
func (c Comparison) String() string {
	if c.Left.Value > c.Right.Value {
		return fmt.Sprintf("%v > %v", c.Left, c.Right)
	}
	return fmt.Sprintf("%v < %v", c.Left, c.Right)
}

// List formats values with commas between them.
func List[T fmt.Stringer](values []T) string {
	texts := make([]string, len(values))
	for i, v := range values {
		texts[i] = v.String()
	}
	return strings.Join(texts, ", ")
}

// Intersection is one that a validation requires to be empty.
type Intersection struct {
	Own     Set      `json:"own"`     // a set of the transaction that validates
	Other   Set      `json:"other"`   // a set of another transaction
	Common  []string `json:"common"`  // the items in both
	Overlap Overlap  `json:"overlap"` // why the other transaction counts
}

// Set is a read set or a write set.
type Set struct {
	Kind  string       `json:"kind"`        // "RS" for a read set, or "WS" for a write set
	Txn   schedule.Txn `json:"transaction"` // its owner
	Items []string     `json:"items"`       // its members
}

// Overlap is how another transaction overlaps the one that validates.
type Overlap string

// The overlaps.
const (
	InReadPhase        Overlap = "read-phase"
	Unfinished         Overlap = "unfinished"
	FinishedAfterStart Overlap = "finished-after-start"
)

// Txns returns the blockers that the operation has wounded, or those that it has not.
func (r *Reason) Txns(wounded bool) (txns []schedule.Txn) {
	for _, b := range r.Blockers {
		if b.Wounded == wounded {
			txns = append(txns, b.Txn)
		}
	}
	return txns
}

// OnlyWounds reports whether the operation waits only for its own victims to roll back.
func (r *Reason) OnlyWounds() bool { return r.Txns(true) != nil && r.Txns(false) == nil }

// InNumberOrder reports whether a list of timestamps is in the order of the transactions' numbers.
func InNumberOrder(stamps []schedule.Timestamp) bool {
	return slices.IsSortedFunc(stamps, func(a, b schedule.Timestamp) int { return cmp.Compare(a.Txn, b.Txn) })
}
