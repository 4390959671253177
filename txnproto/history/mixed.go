package history

import (
	"fmt"
	"slices"
)

// edgeFilter reports whether to include an edge of the serialization graph, given the isolation levels of the
// edge's two transactions and the kind of the edge.
type edgeFilter func(from, to Level, k EdgeKind) bool

// mixedRule is a condition that a history must satisfy if its transactions have their own isolation levels. The field
// includes selects edges of the serialization graph, and the field classes lists the classes of cycles that the
// selected edges must not form. The package comment justifies the rules.
type mixedRule struct {
	includes edgeFilter
	classes  []*cycleClass
}

// mixedRules lists the rules for histories with per-transaction isolation levels, except for the rule on real-time
// order.
var mixedRules = []mixedRule{
	{includes: inMixedGraph, classes: []*cycleClass{writeCycles, dependencyCycles, nonadjacentCycles}},
	{includes: bothRepeatableRead, classes: []*cycleClass{itemCycles}},
	{includes: bothSerializable, classes: []*cycleClass{allCycles}},
}

// inMixedGraph reports whether an edge belongs to Adya's mixed serialization graph. That graph includes an edge
// that arises from a read only if the reader's isolation level constrains the read. A reader at read uncommitted
// has no edges for its reads. A reader at read committed has wr edges but no anti-dependencies. A reader at
// repeatable read has all edges except predicate anti-dependencies.
func inMixedGraph(from, to Level, k EdgeKind) bool {
	switch k {
	case WW:
		return allLevels.has(from) && allLevels.has(to)
	case WR:
		return allLevels.has(from) && atLeastReadCommitted.has(to)
	case RW:
		return (atLeastSnapshot | atLeastRepeatableRead).has(from) && allLevels.has(to)
	case PredicateRW:
		return atLeastSnapshot.has(from) && allLevels.has(to)
	default:
		panic(fmt.Sprintf("history: no levels are asked about an edge of kind %v", k))
	}
}

func bothRepeatableRead(from, to Level, _ EdgeKind) bool {
	return atLeastRepeatableRead.has(from) && atLeastRepeatableRead.has(to)
}

func bothSerializable(from, to Level, _ EdgeKind) bool {
	return atLeastSerializable.has(from) && atLeastSerializable.has(to)
}

func bothStrict(from, to Level, _ EdgeKind) bool {
	return from == StrictSerializable && to == StrictSerializable
}

// cycleParties returns those transactions in the cycle cy whose own isolation level the cycle violates. The argument
// s summarizes the kinds of edges in cy.
//
// REQUIRES: txns.levels is not nil.
func cycleParties(txns *txnTable, cy cycle, s shape) []Party {
	allLinks := func(includes edgeFilter) bool {
		return !slices.ContainsFunc(cy, func(l link) bool { return !includes(txns.levels[l.from], txns.levels[l.to], l.kind) })
	}
	var parties []Party
	add := func(node uint32) { parties = append(parties, Party{txns.ids[node], txns.levels[node]}) }

	switch {
	case s.realTime > 0 && !allLinks(bothStrict):
		// A cycle with real-time edges violates no transaction's level unless all its transactions are strictly
		// serializable, because no other level guarantees the real-time order.
	case s.realTime == 0 && allLinks(inMixedGraph) && s.breaksSnapshot():
		// Blame the reader of each anti-dependency. If there is none (G1c), blame the reader of each wr
		// edge. If there are only ww edges (G0), blame every writer.
		for _, l := range cy {
			switch {
			case l.kind.isAntiDependency(), s.anti == 0 && s.wr == 0:
				add(l.from)
			case s.anti == 0 && l.kind == WR:
				add(l.to)
			}
		}
	case allLinks(bothSerializable), s.predicate == 0 && allLinks(bothRepeatableRead):
		for _, l := range cy {
			add(l.from)
		}
	}
	return parties
}

// dirtyReadParties returns the reader of an aborted or intermediate version, if transactions have
// their own levels and the reader's level prohibits such a read.
func dirtyReadParties(txns *txnTable, reader uint32) []Party {
	if txns.levels == nil || !atLeastReadCommitted.has(txns.levels[reader]) {
		return nil
	}
	return []Party{{txns.ids[reader], txns.levels[reader]}}
}
