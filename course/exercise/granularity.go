package exercise

import (
	"fmt"
	"slices"
	"strings"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto/locking/lockmode"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// granularity has the rules of multiple-granularity locking (Gray, Lorie, Putzolu and Traiger 1976), as the
// textbooks of Silberschatz and of Elmasri state them. Without a hierarchy, a lock covers only its own item.
type granularity struct {
	tree  *notation.Hierarchy
	items []string
	// undeclared is set if intention locks imply a hierarchy that the exercise does not give.
	undeclared bool
}

// heldLocks returns the mode in which one transaction has locked an item explicitly.
type heldLocks func(item string) lockmode.Mode

func granularityOf(e *notation.Exercise) granularity {
	intends := slices.ContainsFunc(e.Steps, func(s notation.Step) bool { return strings.Contains(string(s.Mode), "I") })
	return granularity{e.Hierarchy, items(e), e.Hierarchy == nil && intends}
}

// implicit returns the mode in which a lock on a node locks its descendants.
func implicit(held lockmode.Mode) lockmode.Mode {
	switch {
	case held == lockmode.X:
		return lockmode.X
	case covers(held, lockmode.S):
		return lockmode.S
	default:
		return lockmode.None
	}
}

// intention returns the weakest mode of the parent that allows a lock on a node.
func intention(mode lockmode.Mode) lockmode.Mode {
	if covers(mode, lockmode.IX) {
		return lockmode.IX
	}
	return lockmode.IS
}

// needed returns the mode that a read or a write needs.
func needed(s notation.Step) lockmode.Mode {
	if s.Action == notation.Write {
		return lockmode.X
	}
	return lockmode.S
}

// cover says which lock covers a read or a write. The reason is zero if that is a lock on the item itself.
func (g granularity) cover(held heldLocks, s notation.Step) trace.Reason {
	item, mode := s.Items[0], needed(s)
	if covers(held(item), mode) {
		return trace.Reason{}
	}
	for _, a := range g.tree.Ancestors(item) {
		if covers(held(a), mode) {
			return trace.Reason{Kind: trace.ImplicitLock, Item: schedule.Item(a), Mode: held(a).String()}
		}
	}
	if g.undeclared && slices.ContainsFunc(g.items, func(other string) bool { return covers(held(other), mode) }) {
		return trace.Reason{Kind: trace.NoHierarchy, Item: schedule.Item(item)}
	}
	return trace.Reason{Kind: trace.MissingLock, Item: schedule.Item(item), Mode: mode.String()}
}

// missingIntention names the lock on the parent that a lock on item lacks. The reason is zero if it lacks none.
func (g granularity) missingIntention(held heldLocks, item string, mode lockmode.Mode) trace.Reason {
	if g.tree == nil || g.tree.Parents[item] == "" || covers(held(g.tree.Parents[item]), intention(mode)) {
		return trace.Reason{}
	}
	return trace.Reason{Kind: trace.MissingIntention, Item: schedule.Item(g.tree.Parents[item]), Mode: intention(mode).String()}
}

// lockedChild names a lock on a child of item that the lock on item no longer allows. The reason is zero if there is none.
func (g granularity) lockedChild(held heldLocks, item string) trace.Reason {
	for _, child := range g.items {
		if mode := held(child); mode != lockmode.None && string(g.missingIntention(held, child, mode).Item) == item {
			return trace.Reason{Kind: trace.LockedChild, Item: schedule.Item(child), Mode: mode.String()}
		}
	}
	return trace.Reason{}
}

// conflict describes the lock of another transaction that conflicts with a lock on item, explicitly or through an
// implicit lock. It returns "" if there is none.
func (g granularity) conflict(other heldLocks, item string, mode lockmode.Mode) string {
	if !grantable(other(item), mode) {
		return fmt.Sprintf("%v(%s)", other(item), item)
	}
	for i := 0; g.tree != nil && i < len(g.items); i++ {
		switch node, held := g.items[i], other(g.items[i]); {
		case held == lockmode.None:
		case g.tree.Contains(node, item) && !grantable(implicit(held), mode):
			return fmt.Sprintf("%v(%s), which locks %s implicitly", held, node, item)
		case g.tree.Contains(item, node) && !grantable(held, implicit(mode)):
			return fmt.Sprintf("%v(%s), which lies below %s", held, node, item)
		}
	}
	return ""
}

// Needs are the locks that one access must request, from the root down.
type Needs struct {
	Access string       `json:"access"`      // the read or write as text
	Txn    schedule.Txn `json:"transaction"` // its transaction
	Locks  []NodeLock   `json:"locks"`       // the locks that it must request, from the root down
}

// NodeLock is a lock on a node of the hierarchy.
type NodeLock struct {
	Mode string `json:"mode"` // the mode, such as IX
	Item string `json:"item"` // the node
}

// String returns IS(db).
func (l NodeLock) String() string { return l.Mode + "(" + l.Item + ")" }

// withLocks answers an exercise that has a hierarchy and no lock requests. It returns the exercise with the
// weakest requests before each access, which are held until the transaction ends.
func withLocks(e *notation.Exercise) (*notation.Exercise, []Needs) {
	out, g := *e, granularityOf(e)
	out.Steps = nil
	var all []Needs
	held := map[int32]map[string]lockmode.Mode{}
	for _, s := range e.Steps {
		if held[s.Txn] == nil {
			held[s.Txn] = map[string]lockmode.Mode{}
		}
		if mine := held[s.Txn]; s.Action == notation.Read || s.Action == notation.Write {
			needs := Needs{Access: s.String(), Txn: schedule.Txn(s.Txn), Locks: []NodeLock{}}
			request := func(node string, mode lockmode.Mode) {
				if !covers(mine[node], mode) {
					mine[node] = lockmode.Join(mine[node], mode)
					needs.Locks = append(needs.Locks, NodeLock{mine[node].String(), node})
					lock := notation.Step{Action: notation.Lock, Txn: s.Txn, Mode: notation.Mode(mine[node].String()), Items: []string{node}}
					out.Steps = append(out.Steps, lock.At(s.Span().From, s.Span().To))
				}
			}
			if g.cover(func(item string) lockmode.Mode { return mine[item] }, s).Kind == trace.MissingLock {
				for _, node := range slices.Backward(e.Hierarchy.Ancestors(s.Items[0])) {
					request(node, intention(needed(s)))
				}
				request(s.Items[0], needed(s))
			}
			all = append(all, needs)
		}
		out.Steps = append(out.Steps, s)
	}
	return &out, all
}
