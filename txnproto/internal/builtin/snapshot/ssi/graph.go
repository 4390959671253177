package ssi

import (
	"fmt"
	"iter"
	"strings"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
)

// ID identifies the record of a tracked transaction. IDs are small and reused; 0 means none.
type ID int32

// txn is the record of a transaction on one shard.
type txn struct {
	id       txnproto.TxnID
	slot     int32 // Txn.Slot, until it finishes
	state    state
	snapshot txnproto.Timestamp
	in, out  edgeID // heads of its lists of inConflicts and outConflicts

	readOnly     bool // declared read-only, or committed without writes
	mustNotWrite bool // it has an outConflict to a committed pivot, and must stay read-only (rule 4)

	turn      uint64             // its position in the order of Prepare calls, from 1; 0 if declared read-only
	onePhase  bool               // it commits in one phase, so its vote is the commit decision
	prepareTS txnproto.Timestamp // once prepared, a lower bound for commitTS

	// Set at commit:
	commitTS    txnproto.Timestamp
	outConflict txnproto.Timestamp // the earliest commit among its outConflicts on all shards
	finishedAt  txnproto.Timestamp // the newest timestamp that had been allocated when it finished

	// Used only by the protocol postgres; see extension.go:
	doomed       bool
	assumeWrites bool
	latestRead   txnproto.Timestamp
}

func (x *txn) hasBothConflicts() bool { return x.in != 0 && x.out != 0 }

type state uint8

const (
	free state = iota
	active
	prepared
	committed
)

type edgeID int32

// edge is the rw-antidependency reader -rw-> writer. It is in two doubly linked lists.
type edge struct {
	reader, writer   ID
	key              txnproto.Key // the row on which it was first found
	nextOut, prevOut edgeID       // the reader's outConflicts
	nextIn, prevIn   edgeID       // the writer's inConflicts
}

// graph holds the transaction records and the edges between them. Index 0 of both slices is unused.
type graph struct {
	txns      []txn
	edges     []edge
	freeTxns  []ID
	freeEdges []edgeID
}

func newGraph() graph { return graph{txns: make([]txn, 1), edges: make([]edge, 1)} }

func (g *graph) addTxn(tx *txnproto.Txn) ID {
	id := freelist.Index(&g.txns, &g.freeTxns)
	g.txns[id] = txn{id: tx.ID, slot: int32(tx.Slot), state: active, snapshot: tx.TS, readOnly: tx.ReadOnly}
	return id
}

// removeTxn frees a record and its edges.
func (g *graph) removeTxn(id ID) {
	x := &g.txns[id]
	if x.state == free {
		panic(fmt.Sprintf("ssi: record %d is freed twice", id))
	}
	for x.out != 0 {
		g.removeEdge(x.out)
	}
	for x.in != 0 {
		g.removeEdge(x.in)
	}
	*x = txn{}
	g.freeTxns = append(g.freeTxns, id)
}

// outConflicts yields the edges from reader, the newest first.
func (g *graph) outConflicts(reader ID) iter.Seq[*edge] {
	return func(yield func(*edge) bool) {
		for e := g.txns[reader].out; e != 0 && yield(&g.edges[e]); {
			e = g.edges[e].nextOut
		}
	}
}

// inConflicts yields the edges to writer, the newest first.
func (g *graph) inConflicts(writer ID) iter.Seq[*edge] {
	return func(yield func(*edge) bool) {
		for e := g.txns[writer].in; e != 0 && yield(&g.edges[e]); {
			e = g.edges[e].nextIn
		}
	}
}

// addEdge adds reader -rw-> writer, unless it exists.
func (g *graph) addEdge(reader, writer ID, k txnproto.Key) {
	for e := range g.outConflicts(reader) {
		if e.writer == writer {
			return
		}
	}
	r, w := &g.txns[reader], &g.txns[writer]
	id := freelist.Index(&g.edges, &g.freeEdges)
	g.edges[id] = edge{reader: reader, writer: writer, key: k, nextOut: r.out, nextIn: w.in}
	if r.out != 0 {
		g.edges[r.out].prevOut = id
	}
	if w.in != 0 {
		g.edges[w.in].prevIn = id
	}
	r.out, w.in = id, id
}

func (g *graph) removeEdge(id edgeID) {
	e := &g.edges[id]
	if e.prevOut != 0 {
		g.edges[e.prevOut].nextOut = e.nextOut
	} else {
		g.txns[e.reader].out = e.nextOut
	}
	if e.nextOut != 0 {
		g.edges[e.nextOut].prevOut = e.prevOut
	}
	if e.prevIn != 0 {
		g.edges[e.prevIn].nextIn = e.nextIn
	} else {
		g.txns[e.writer].in = e.nextIn
	}
	if e.nextIn != 0 {
		g.edges[e.nextIn].prevIn = e.prevIn
	}
	g.freeEdges = append(g.freeEdges, id)
}

func (g *graph) describe(n *txnproto.Names) string {
	var b strings.Builder
	for i := range g.txns {
		x := &g.txns[i]
		if x.state == free {
			continue
		}
		fmt.Fprintf(&b, "%s (snapshot %d)", n.Txn(x.id), x.snapshot)
		switch {
		case x.state == prepared:
			b.WriteString(" prepared")
		case x.state == committed && x.readOnly:
			b.WriteString(" committed, read-only")
		case x.state == committed:
			fmt.Fprintf(&b, " committed at %d", x.commitTS)
		}
		for e := range g.outConflicts(ID(i)) {
			b.WriteString(" -rw-> " + n.Txn(g.txns[e.writer].id))
		}
		b.WriteByte('\n')
	}
	return b.String()
}
