package history

import (
	"fmt"
	"slices"
)

// classifier determines the phenomenon of each cycle that a cycleSearch has found, and chooses the edges that
// demonstrate the phenomenon. The search records only the endpoints and the kind of each edge. The classifier
// recovers the keys and versions, in one pass over the graph for all cycles.
type classifier struct {
	graph    *dsg
	evidence map[link]*evidence
	// readOrder has an element for each transaction that may be the reader in an OTV anomaly. The map key is the
	// transaction's index in the graph. The element lists the versions that the transaction's single-key reads saw,
	// in program order, as indexes into the versionOrder.
	readOrder map[uint32][]uint32
}

// evidence holds the conflicts that can explain one step of a cycle, from one transaction to the next. There may be
// a choice, because two transactions may conflict on several keys.
type evidence struct {
	// first is the first conflict that dsg.eachEdge yields with the same endpoints and EdgeKind as the step.
	first edge
	// lostUpdate is the first rw conflict between these endpoints in which the reader later overwrote the key.
	lostUpdate edge

	hasFirst, hasLostUpdate bool
}

// newClassifier returns a classifier for the given cycles. All transactions of the cycles must be in sel.
func newClassifier(g *dsg, sel *selection, cycles []cycle) *classifier {
	c := &classifier{graph: g, evidence: make(map[link]*evidence)}
	for _, cy := range cycles {
		for _, l := range cy {
			c.evidence[l] = &evidence{}
		}
	}
	g.eachEdge(func(e edge) {
		if _, _, ok := sel.vertices(&e); !ok {
			return // e is on no cycle; this test rejects most edges without a map lookup
		}
		ev := c.evidence[link{e.from, e.to, e.kind}]
		if ev == nil {
			return
		}
		if !ev.hasFirst {
			ev.first, ev.hasFirst = e, true
		}
		if e.kind == RW && !ev.hasLostUpdate && c.readerOverwrites(e) {
			ev.lostUpdate, ev.hasLostUpdate = e, true
		}
	})
	return c
}

// readerOverwrites reports whether the reader of the rw edge e also wrote the key, in a version later
// than e.next, which is the version that the reader missed.
func (c *classifier) readerOverwrites(e edge) bool {
	g := c.graph
	for p, ok := g.nextVersion(e.next); ok; p, ok = g.nextVersion(p) {
		if g.versions.writer[p] == e.from {
			return true
		}
	}
	return false
}

// loadReadOrder fills c.readOrder, which the classify method needs in order to recognize OTV.
func (c *classifier) loadReadOrder(cycles []cycle) {
	c.readOrder = make(map[uint32][]uint32)
	for _, cy := range cycles {
		if reader, ok := otvCandidate(cy); ok {
			c.readOrder[reader] = nil
		}
	}
	if len(c.readOrder) > 0 {
		c.graph.source.fillReadSlots(c.readOrder)
	}
}

// classify returns the phenomenon of the cycle cy. The argument s must be cy.shape(). The second result has an
// element for each step of the cycle, with the versions that cause that dependency. The element is zero for a
// real-time dependency.
func (c *classifier) classify(cy cycle, s shape) (Kind, []edge) {
	edges := make([]edge, len(cy))
	for i, l := range cy {
		ev := c.evidence[l]
		if l.kind != RealTime && !ev.hasFirst {
			ids := c.graph.txns.ids
			panic(fmt.Sprintf("history: no reason for %v before %v (%v)", ids[l.from], ids[l.to], l.kind))
		}
		edges[i] = ev.first
	}
	if kind := s.phenomenon(); kind != GSingle {
		return kind, edges
	}

	// Lost update and OTV are special cases of G-single.
	anti := slices.IndexFunc(cy, func(l link) bool { return l.kind.isAntiDependency() })
	if ev := c.evidence[cy[anti]]; s.wr == 0 && ev.hasLostUpdate {
		edges[anti] = ev.lostUpdate
		return LostUpdate, edges
	}
	if reader, ok := otvCandidate(cy); ok {
		if observed, missed, ok := c.findOTV(reader, cy[anti].to); ok {
			edges[1-anti], edges[anti] = observed, missed
			return OTV, edges
		}
	}
	return GSingle, edges
}

// otvCandidate reports whether a cycle consists of one wr edge and one rw edge, as an OTV anomaly does. If so, it
// returns the transaction that made the two reads.
func otvCandidate(cy cycle) (reader uint32, ok bool) {
	if len(cy) != 2 {
		return 0, false
	}
	for i, l := range cy {
		if l.kind == WR && cy[1-i].kind == RW {
			return l.to, true
		}
	}
	return 0, false
}

// findOTV looks for two reads by the given reader. The first must have seen a write of the given writer. The second
// must come later in program order, and must have missed a write of that writer. findOTV returns the wr edge of the
// first read and the rw edge of the second.
func (c *classifier) findOTV(reader, writer uint32) (observed, missed edge, ok bool) {
	hasObserved, hasMissed := false, false
	for _, slot := range c.readOrder[reader] {
		c.graph.itemReadEdges(reader, slot, func(e edge) {
			switch {
			case e.kind == WR && e.from == writer && !hasObserved:
				observed, hasObserved = e, true
			case e.kind == RW && e.to == writer && hasObserved && !hasMissed:
				missed, hasMissed = e, true
			}
		})
	}
	return observed, missed, hasMissed
}
