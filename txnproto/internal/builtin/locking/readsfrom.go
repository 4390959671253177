package locking

import (
	"slices"
	"strings"

	"interleave/txnproto"
)

var (
	cascades      = counter("cascades", "branches aborted by a cascade; can exceed the attempts aborted with cascade", txnproto.LowerIsBetter)
	unrecoverable = counter("unrecoverable", "attempts that committed after reading from one that aborted", txnproto.LowerIsBetter)
)

// readsFrom is the reads-from relation between the active transactions of 2pl-basic on one shard. It
// cascades aborts and delays commits.
type readsFrom struct {
	host  txnproto.Host
	nodes []*txnNode       // by slot; nil if never used
	ids   []txnproto.TxnID // scratch space
}

// txnNode is a transaction in the reads-from relation. It is reused for the next transaction in its
// slot.
type txnNode struct {
	id      txnproto.TxnID // 0 after it has ended
	tx      *txnproto.Txn
	writes  []*dirtyWrite
	sources []source // the undecided writers that it has read from
	readers []reader

	aborting       bool   // a cascade has asked the host to abort it
	waiting        bool   // its Prepare waits for those writers to commit
	abortedSources uint64 // writers that it read from, and that aborted after it had prepared
}

// txnRef refers to a transaction that may have ended.
type txnRef struct {
	node *txnNode
	id   txnproto.TxnID
}

func (r txnRef) active() bool { return r.node.id == r.id }

// source is a writer that a transaction has read from. key and savepoint are those of the first such
// read.
type source struct {
	txnRef
	key       txnproto.Key
	savepoint int
}

// reader is a transaction that has read from a writer. It stays listed after it commits, so that an
// abort of the writer can be counted as unrecoverable.
type reader struct {
	txnRef
	committed bool
}

// lookup returns the node of tx, or nil.
func (g *readsFrom) lookup(tx *txnproto.Txn) *txnNode {
	if n := *txnproto.BySlot(&g.nodes, tx); n != nil && n.id == tx.ID {
		return n
	}
	return nil
}

// node returns the node of tx, and creates it if necessary.
func (g *readsFrom) node(tx *txnproto.Txn) *txnNode {
	slot := txnproto.BySlot(&g.nodes, tx)
	if *slot == nil {
		*slot = &txnNode{}
	}
	n := *slot
	if n.id != tx.ID {
		n.reset()
		n.id, n.tx = tx.ID, tx
	}
	return n
}

func (n *txnNode) reset() {
	*n = txnNode{writes: n.writes[:0], sources: n.sources[:0], readers: n.readers[:0]}
}

// readFrom records that n has read writer's version of k.
func (n *txnNode) readFrom(writer *txnNode, k txnproto.Key) {
	if !slices.ContainsFunc(n.sources, func(s source) bool { return s.id == writer.id }) {
		n.sources = append(n.sources, source{txnRef{writer, writer.id}, k, n.tx.Save})
		writer.readers = append(writer.readers, reader{txnRef: txnRef{n, n.id}})
	}
}

// forgetReadsSince removes the dependencies that n has formed since the savepoint.
func (n *txnNode) forgetReadsSince(savepoint int) {
	n.sources = slices.DeleteFunc(n.sources, func(s source) bool {
		if s.savepoint >= savepoint && s.active() {
			s.node.readers = slices.DeleteFunc(s.node.readers, func(r reader) bool { return r.id == n.id })
		}
		return s.savepoint >= savepoint
	})
}

// awaitWriters makes n's commit recoverable: it waits until every writer that n has read from has
// committed.
func (g *readsFrom) awaitWriters(n *txnNode) txnproto.Answer {
	if len(n.sources) == 0 {
		return txnproto.Granted
	}
	n.waiting, g.ids = true, g.ids[:0]
	for _, s := range n.sources {
		g.ids = append(g.ids, s.id)
	}
	g.host.Blocked(n.tx, n.sources[0].key, g.ids)
	return txnproto.Waiting
}

// finish removes n from the relation, and passes its outcome on to its readers.
func (g *readsFrom) finish(n *txnNode, committed bool) {
	if committed && n.abortedSources > 0 {
		unrecoverable.Add(g.host.Stats(), n.abortedSources)
	}
	for _, s := range n.sources {
		if !s.active() {
			continue
		}
		writer := s.node
		i := slices.IndexFunc(writer.readers, func(r reader) bool { return r.id == n.id })
		if committed {
			writer.readers[i].committed = true
		} else {
			writer.readers = slices.Delete(writer.readers, i, i+1)
		}
	}
	for _, r := range n.readers {
		switch {
		case r.committed && !committed:
			unrecoverable.Add(g.host.Stats(), 1)
		case !r.committed && r.active() && !r.node.aborting:
			g.sourceEnded(r.node, n.id, committed)
		}
	}
	n.reset()
}

// sourceEnded aborts n if a writer that it read from has aborted, and lets it commit after the last
// such writer has committed.
func (g *readsFrom) sourceEnded(n *txnNode, writer txnproto.TxnID, committed bool) {
	n.sources = slices.DeleteFunc(n.sources, func(s source) bool { return s.id == writer })
	switch {
	case !committed && g.host.Kill(n.tx, txnproto.Cascade):
		n.aborting = true
		cascades.Add(g.host.Stats(), 1)
	case !committed: // n has voted to commit, so this shard cannot abort it
		n.abortedSources++
	case n.waiting && len(n.sources) == 0:
		n.waiting = false
		g.host.Resolve(n.tx, txnproto.Granted)
	}
}

// describe formats the relation, one line per reader.
func (g *readsFrom) describe(names *txnproto.Names) string {
	var b strings.Builder
	for _, n := range g.nodes {
		if n == nil || len(n.sources) == 0 {
			continue
		}
		var writers []string
		for _, s := range n.sources {
			writers = append(writers, names.Txn(s.id))
		}
		b.WriteString(names.Txn(n.id) + " has read from " + strings.Join(writers, ", ") + "\n")
	}
	return b.String()
}
