package phases

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// generator draws each request from a generator of the phase in which it arrived.
type generator struct {
	set    *Set
	seed   rng.Seed
	name   string
	client txnproto.ClientID

	phase   int
	current txnproto.Generator
	// earlier has the generators of other phases, if several zones share this one. Each zone has its own queue of arrivals, so
	// one can still be in a phase that another has left.
	earlier map[int]txnproto.Generator
	// foreign says that a recycled program may be one that the current generator does not accept.
	foreign bool

	origin uint64 // valid if earlier is set
}

// SetOrigin implements clienthook.OriginSetter.
func (g *generator) SetOrigin(client uint64) {
	if g.earlier == nil {
		g.earlier = map[int]txnproto.Generator{}
	}
	g.origin = client
}

// SetProgress implements clienthook.ProgressSetter.
func (g *generator) SetProgress(p clienthook.Progress) {
	if p.Phase != g.phase {
		g.enter(p.Phase)
	}
	if own, ok := g.current.(clienthook.ProgressSetter); ok {
		own.SetProgress(p)
	}
}

func (g *generator) enter(phase int) {
	next := g.earlier[phase]
	if next == nil {
		next = g.set.phases[phase].generator(g.seed, streamName(g.name, phase), g.client)
	}
	if successor, ok := next.(clienthook.Successor); ok {
		successor.Succeed(g.current)
	} else {
		g.foreign = true
	}
	if g.earlier != nil {
		g.earlier[g.phase] = g.current
	}
	g.phase, g.current = phase, next
}

// Next implements txnproto.Generator.
func (g *generator) Next(recycled txnproto.Program) txnproto.Program {
	if g.foreign {
		recycled = nil
	}
	if own, ok := g.current.(clienthook.OriginSetter); ok && g.earlier != nil {
		own.SetOrigin(g.origin)
	}
	return g.current.Next(recycled)
}
