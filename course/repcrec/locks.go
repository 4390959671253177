package repcrec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/sim/stepwise/trace"
)

type lock struct {
	holder    *txn
	exclusive bool
}

func (l lock) mode() string {
	if l.exclusive {
		return "write"
	}
	return "read"
}

// holds reports whether the holder of want has that lock on r, or a stronger one.
func (r *replica) holds(want lock) bool {
	return slices.ContainsFunc(r.locks, func(l lock) bool { return l.holder == want.holder && (l.exclusive || !want.exclusive) })
}

func (r *replica) grant(want lock) {
	if !r.holds(want) {
		r.locks = append(slices.DeleteFunc(r.locks, func(l lock) bool { return l.holder == want.holder }), want)
	}
}

// A wait is the reason why a read or write cannot run.
type wait struct {
	variable *variable
	want     lock
	sites    []int // where the lock is contended, or of which one must recover
	holders  []lock
	ahead    []*txn // conflicting requests earlier in the queue
	// unavailable explains a wait for a site. Such a wait is in no lock queue.
	unavailable string
	searched    bool // for a deadlock, since it last gained a blocker
}

// lockWait returns what keeps want from being granted on all of replicas, or nil. A request does not
// pass a conflicting one in the queue, even if it is an upgrade.
func lockWait(x *variable, want lock, replicas []*replica, queue []*txn) *wait {
	w := &wait{variable: x, want: want}
	held := false
	for _, r := range replicas {
		held = held || r.holds(want)
		for _, l := range r.locks {
			if l.holder == want.holder || !l.exclusive && !want.exclusive {
				continue
			}
			if !slices.Contains(w.holders, l) {
				w.holders = append(w.holders, l)
			}
			w.sites = append(w.sites, r.site.number)
		}
	}
	w.sites = slices.Compact(w.sites)
	for _, t := range queue {
		if t == want.holder || held { // a lock that it has extends to recovered sites without queuing
			break
		}
		conflicts := t.wait.variable == x && t.wait.unavailable == "" && (want.exclusive || t.wait.want.exclusive)
		if conflicts && !slices.ContainsFunc(w.holders, func(l lock) bool { return l.holder == t }) {
			w.ahead = append(w.ahead, t)
		}
	}
	if w.holders == nil && w.ahead == nil {
		return nil
	}
	return w
}

func (w *wait) blockers() []*txn {
	var txns []*txn
	for _, l := range w.holders {
		txns = append(txns, l.holder)
	}
	return append(txns, w.ahead...)
}

func (w *wait) reason() trace.Cause {
	if w.unavailable != "" {
		return trace.SiteUnavailable
	}
	return trace.LockConflict
}

// String completes "T1 waits for".
func (w *wait) String() string {
	if w.unavailable != "" {
		return w.unavailable
	}
	var causes []string
	if w.holders != nil {
		var held []string
		for _, l := range w.holders {
			held = append(held, fmt.Sprintf("%s (%s)", l.holder.name, l.mode()))
		}
		causes = append(causes, fmt.Sprintf("held by %s at %s", strings.Join(held, ", "), numbered("site", w.sites)))
	}
	if w.ahead != nil {
		causes = append(causes, "requested earlier by "+strings.Join(txnNames(w.ahead), ", "))
	}
	return fmt.Sprintf("a %s lock on %s, %s", w.want.mode(), w.variable, strings.Join(causes, " and "))
}

// waitsFor returns the edges of the waits-for graph that leave t.
func waitsFor(t *txn) []edge {
	if t.wait == nil {
		return nil
	}
	var edges []edge
	label := t.wait.variable.String()
	for _, blocker := range t.wait.blockers() {
		edges = append(edges, edge{t, blocker, label})
	}
	return edges
}
