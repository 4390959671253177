package deadlock

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Verify checks the detector's graph, if this shard has it, and returns its number of nodes. If shards
// is not nil, it also checks that the detector has missed no cycle of waits that still exist in
// these lock managers. It is for tests.
func (c *Centralized) Verify(shards map[txnproto.ShardID]*lockmgr.Manager) (nodes int, err error) {
	d := c.link.detector
	if d == nil {
		return 0, nil
	}
	if err = d.verifyNodes(); err == nil && shards != nil {
		err = d.verifyAcyclic(func(w *wait, blocker txnproto.TxnID) bool {
			t := shards[w.shard].Table.Txns[w.slot]
			return t.Waiting() && t.Wait.Epoch == w.epoch &&
				slices.ContainsFunc(t.Wait.Request.AppendBlockers(nil), func(b *lockmgr.Txn) bool { return b.ID == blocker })
		})
	}
	return d.index.Len(), err
}

// verifyNodes checks the reference counts, and that the index has exactly the nodes with an edge.
func (d *detector) verifyNodes() error {
	refs := make([]int32, len(d.nodes))
	for id := range d.nodes {
		for _, w := range d.nodes[id].waits {
			shared := 0
			if prev := w.blockers.prev; prev != nil {
				shared = max(prev.end()-w.blockers.start, 0)
			}
			for _, b := range slices.Concat(w.blockers.prefix, w.blockers.nodes[shared:]) {
				refs[b]++
			}
		}
	}
	used := 0
	for id := range d.nodes {
		n := &d.nodes[id]
		if n.refs != refs[id] {
			return fmt.Errorf("%v has %d references, but records %d", n.Txn, refs[id], n.refs)
		}
		if n.refs == 0 && len(n.waits) == 0 {
			continue
		}
		used++
		if at := d.index.Get(txnproto.Key(n.Txn)); at != int32(id) {
			return fmt.Errorf("%v is node %d, but indexed as %d", n.Txn, id, at)
		}
	}
	if used != d.index.Len() || used+len(d.free)+1 != len(d.nodes) {
		return fmt.Errorf("%d of %d nodes in use, %d in the index, %d free", used, len(d.nodes), d.index.Len(), len(d.free))
	}
	return nil
}

// verifyAcyclic checks by a plain depth-first search that every cycle of current edges has a victim.
func (d *detector) verifyAcyclic(current func(w *wait, blocker txnproto.TxnID) bool) error {
	const unvisited, onPath, done = 0, 1, 2
	state := make([]uint8, len(d.nodes))
	var visit func(v nodeID) error
	visit = func(v nodeID) error {
		state[v] = onPath
		for i := range d.nodes[v].waits {
			w := &d.nodes[v].waits[i]
			for b := range w.blockers.all() {
				if w.aborting || state[b] == done || !current(w, d.nodes[b].Txn) {
					continue
				}
				if state[b] == onPath {
					return fmt.Errorf("%v waits for %v on an undetected cycle", d.nodes[v].Txn, d.nodes[b].Txn)
				}
				if err := visit(b); err != nil {
					return err
				}
			}
		}
		state[v] = done
		return nil
	}
	for v := range d.nodes {
		if state[v] == unvisited {
			if err := visit(nodeID(v)); err != nil {
				return err
			}
		}
	}
	return nil
}
