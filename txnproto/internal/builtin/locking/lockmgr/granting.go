package lockmgr

import (
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/internal/base/userbug"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// granting lets a policy.Granting choose among the waiters before rule 3 applies. Unlike Table.Precedes, it leaves the
// queue in order of arrival. So every edge of the waits-for graph stays valid, whatever the policy does, and the only new
// ones lead from the overtaken waiters to the new holders. The choice stands for a priority queue: a grant costs one step,
// as under rule 3.
type granting struct {
	name   string
	policy policy.Granting // nil for fifo, whose choices rule 3 makes without listing the waiters
	order  Order           // the policy, if it is an Order

	// Scratch space. The policy gets a copy, so that one that sorts it is noticed.
	waiters, shown []policy.Waiter
}

// SetGranting sets the granting policy. REQUIRES: the table is empty, and has neither Precedes nor Barging.
func (tab *Table) SetGranting(name string, p policy.Granting) {
	order, _ := p.(Order)
	tab.granting = granting{name: name, policy: p, order: order}
}

// SelectGranting sets the granting policy that a protocol's parameters select, if they do.
func (m *Manager) SelectGranting(params txnproto.Params) {
	selector := param.Granting()
	selector.Default = "" // stays if the protocol lacks the parameter
	name := params.For([]txnproto.Param{selector}).Choice(selector.Name)
	if name == "" || registry.Is(registry.Granting, name, "fifo") {
		return
	}
	p, given := policy.Named(policy.ForGranting, name), map[string]string{}
	for _, d := range p.Params {
		if full := name + "." + d.Name; params.Given(full) {
			given[d.Name] = params.String(full)
		}
	}
	own, err := txnproto.NewParams(name, p.Params, given)
	if err != nil {
		panic(userbug.Errorf("granting policy %v", err))
	}
	instance := p.NewGranting(policy.Env{Params: own, Rand: grantingStream(m.Host)})
	if instance == nil {
		panic(userbug.Errorf("granting policy %s: NewGranting returned nil", name))
	}
	m.Table.SetGranting(name, instance)
}

// grantingStream derives a stream from the controller's, without drawing from it. A host without one has no seed.
func grantingStream(h txnproto.Host) *rng.Stream {
	seed := rng.Seed(h.Shard())
	if h, ok := h.(txnproto.RandHost); ok && h.Rand() != nil {
		clone := *h.Rand()
		seed = rng.Seed(clone.Uint64())
	}
	return seed.Stream("granting")
}

// grantChosen grants e to the waiters that the policy chooses. REQUIRES: e has waiters.
func (tab *Table) grantChosen(e *Entry) {
	g, head := &tab.granting, e.queue.head
	sorted := g.order != nil && e.queue.descents == 0
	if sorted || head.Upgrade || !e.Held.Allows(head.Want) {
		return
	}
	g.waiters = g.waiters[:0]
	for r := range e.Waiters() {
		g.waiters = append(g.waiters, waiter{r})
	}
	passed := 0 // the number of waiters that are ahead of a chosen one
	for len(g.waiters) > 1 && slices.ContainsFunc(g.waiters, policy.Waiter.Grantable) {
		i := g.next()
		if !g.waiters[i].Grantable() {
			break
		}
		tab.Work.Steps++
		tab.grantWaiter(g.waiters[i].(waiter).r)
		g.waiters = slices.Delete(g.waiters, i, i+1)
		passed = max(passed-1, i)
	}
	for _, w := range g.waiters[:passed] {
		r := w.(waiter).r
		r.Txn.Wait.overtaken++
		if !tab.QuietOvertaking {
			tab.reblocked = append(tab.reblocked, r)
		}
	}
}

// next asks the policy, and checks its answer.
func (g *granting) next() int {
	g.shown = append(g.shown[:0], g.waiters...)
	i := g.policy.Next(g.shown)
	if n := len(g.waiters); i < 0 || i >= n {
		panic(userbug.Errorf("granting policy %s: Next returned %d for %d waiters: want an index from 0 to %d", g.name, i, n, n-1))
	}
	if g.shown[i] != g.waiters[i] {
		panic(userbug.Errorf("granting policy %s: Next has reordered the waiters: want an index into the unchanged slice", g.name))
	}
	return i
}

// waiter implements policy.Waiter.
type waiter struct{ r *Request }

func (w waiter) Txn() *txnproto.Txn { return w.r.Txn.Tx }
func (w waiter) Op() *txnproto.Op   { return w.r.Txn.Op }
func (w waiter) Grantable() bool    { return w.r.Entry.Held.AllowsExcept(w.r.Held, w.r.Want) }
func (w waiter) Overtaken() int     { return int(w.r.Txn.Wait.overtaken) }

func (w waiter) AppendBlocked(to []policy.Waiter) []policy.Waiter {
	for _, own := range w.r.Txn.requests {
		if own.Entry.WaitersAllow(own.Held) {
			continue
		}
		for other := range own.Entry.Waiters() {
			if other != own && Conflict(own.Held, other.Want) {
				to = append(to, waiter{other})
			}
		}
	}
	return to
}

// Order is a granting policy that always prefers a to b if it returns true. The table then need not ask it about a queue
// that is in this order already.
type Order func(a, b *Txn) bool

// Next implements policy.Granting.
func (prefers Order) Next(waiters []policy.Waiter) (best int) {
	for i, w := range waiters {
		if prefers(w.(waiter).r.Txn, waiters[best].(waiter).r.Txn) {
			best = i
		}
	}
	return best
}

// descentsAt returns how much waiter r adds to waitQueue.descents.
func (tab *Table) descentsAt(r *Request) int {
	if tab.granting.order == nil {
		return 0
	}
	descent := func(ahead, behind *Request) int {
		if ahead != nil && behind != nil && tab.granting.order(behind.Txn, ahead.Txn) {
			return 1
		}
		return 0
	}
	return descent(r.prevWaiter, r) + descent(r, r.nextWaiter) - descent(r.prevWaiter, r.nextWaiter)
}
