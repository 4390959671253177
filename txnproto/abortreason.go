package txnproto

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// AbortReason says why an attempt was aborted. A rollback by the program itself has none.
type AbortReason uint8

// The predefined reasons. NumReasons never changes; RegisterReason returns values above it.
const (
	NoReason          AbortReason = iota
	Deadlock                      // chosen as the victim of a deadlock
	WaitDie                       // under wait-die, an older transaction held or awaited the requested lock
	Wounded                       // under wound-wait, preempted by an older transaction
	NoWait                        // a lock was held, and the protocol never waits
	LockTimeout                   // waited longer than the lock timeout
	TSOrder                       // a transaction with a later timestamp had accessed the row
	Validation                    // failed backward validation: the read set changed before commit
	WriteConflict                 // a concurrent transaction updated the row first or, with conflict=first-committer, committed first
	SSIPivot                      // serializable snapshot isolation found two consecutive anti-dependencies
	Cascade                       // read from a transaction that aborted
	LeaderChange                  // its locks or other state were lost in a node failure or a leader change
	RPCTimeout                    // a shard did not reply in time
	CannotLock                    // a lock was held, and the statement does not wait, as with NOWAIT
	Constraint                    // violated a constraint
	Reconnaissance                // the predicted read/write set was stale
	Pending                       // conflicted with a validated transaction that awaits its commit decision
	ForwardValidation             // its write set overlapped the read set of an active transaction
	NumReasons
)

type reasonInfo struct{ name, help string }

// reasons is indexed by AbortReason.
var reasons = []reasonInfo{
	NoReason:          {name: "none"},
	Deadlock:          {"deadlock", "chosen as the deadlock victim"},
	WaitDie:           {"wait-die", "an older transaction held or awaited the lock"},
	Wounded:           {"wounded", "preempted by an older transaction"},
	NoWait:            {"no-wait", "a requested lock was held"},
	LockTimeout:       {"lock-timeout", "a lock wait timed out"},
	TSOrder:           {"ts-order", "a newer transaction had accessed the row"},
	Validation:        {"validation", "the read set changed before commit"},
	WriteConflict:     {"write-conflict", "the row was updated concurrently"},
	SSIPivot:          {"ssi-pivot", "two consecutive read-write dependencies"},
	Cascade:           {"cascade", "read from a transaction that aborted"},
	LeaderChange:      {"leader-change", "node failure or leader change"},
	RPCTimeout:        {"rpc-timeout", "a shard did not reply in time"},
	CannotLock:        {"cannot-lock", "a non-blocking lock request failed"},
	Constraint:        {"constraint", "constraint violation"},
	Reconnaissance:    {"reconnaissance", "the predicted read/write set was stale"},
	Pending:           {"pending", "conflict with a committing transaction"},
	ForwardValidation: {"forward-validation", "the write set overlapped an active read set"},
	NumReasons:        {},
}

// RegisterReason declares a protocol's own abort reason, for use wherever a predefined one is allowed,
// as in [Abort] and Host.Kill. Call it in the initializer of a package variable. The name consists of
// lower-case letters, digits and hyphens, and help is a phrase that defines it.
//
// The reason appears in --details, CSV and compare. In metric expressions, range-locked is
// aborts_range_locked; CSV keeps the hyphens. A result file includes the definition, so report and
// compare need not link the protocol. SQL clients see the abort as a serialization failure.
//
// The returned number depends on which packages are linked, so never order or hash by it. Packages
// may use the same name, and the name of a predefined reason returns that reason.
func RegisterReason(name, help string) AbortReason {
	checkDeclaration("abort reason", name, help)
	for i, known := range reasons {
		if r := AbortReason(i); known.name == name && (r < NumReasons || known.help == help) {
			return r
		}
	}
	if len(reasons) > math.MaxUint8 {
		panic(fmt.Sprintf("txnproto: abort reason %s: at most %d can be registered", name, math.MaxUint8-NumReasons))
	}
	reasons = append(reasons, reasonInfo{name, help})
	return AbortReason(len(reasons) - 1)
}

// checkDeclaration panics unless name can be part of a metric's name and help is one line.
func checkDeclaration(kind, name, help string) {
	const letters, longest = "abcdefghijklmnopqrstuvwxyz", 40
	valid := name != "none" && len(name) <= longest && strings.IndexAny(name, letters) == 0
	for word := range strings.SplitSeq(name, "-") {
		valid = valid && word != "" && strings.Trim(word, letters+"0123456789") == ""
	}
	if !valid {
		panic(fmt.Sprintf("txnproto: %s name %q is not allowed: want up to %d lower-case letters, digits and "+
			"hyphens, such as \"lease-expired\", and not \"none\"", kind, name, longest))
	}
	if help == "" || strings.Contains(help, "\n") {
		panic(fmt.Sprintf("txnproto: %s %s: help %q is not allowed: want one line that defines it", kind, name, help))
	}
}

// Reasons returns the predefined and the registered reasons in order of Compare, one for each name.
func Reasons() []AbortReason {
	var all []AbortReason
	for i := range reasons {
		if r := AbortReason(i); r.valid() {
			all = append(all, r)
		}
	}
	slices.SortFunc(all, AbortReason.Compare)
	return slices.CompactFunc(all, func(a, b AbortReason) bool { return a.String() == b.String() })
}

// Compare gives the order of reports: predefined reasons by number, then registered ones by name.
func (r AbortReason) Compare(other AbortReason) int {
	return cmp.Or(cmp.Compare(min(r, NumReasons), min(other, NumReasons)),
		cmp.Compare(r.String(), other.String()), cmp.Compare(r.Help(), other.Help()))
}

func (r AbortReason) valid() bool { return r != NoReason && r != NumReasons && int(r) < len(reasons) }

// String returns the reason's name in reports.
func (r AbortReason) String() string { return reasons[r].name }

// Help returns a phrase that defines the reason.
func (r AbortReason) Help() string { return reasons[r].help }
