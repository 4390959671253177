package nodes

import (
	"iter"
	"slices"

	"interleave/nodes/storage"
	"interleave/txnproto"
)

// View is the committed state of the whole database, at the leaders.
func (c *Cluster) View() txnproto.View { return view{c} }

// WrittenRows yields every committed row that is not in its initial state, deleted ones included.
func WrittenRows(c *Cluster) iter.Seq[txnproto.Row] {
	return func(yield func(txnproto.Row) bool) {
		for store := range c.distinctStores {
			for r := range storage.Written(store) {
				if !yield(r) {
					return
				}
			}
		}
	}
}

type view struct{ c *Cluster }

func (v view) Get(k txnproto.Key) txnproto.Row {
	return v.c.serving[v.c.routing.runningCopy(v.c.ShardOf(k))].machine.Store.Get(k)
}

func (v view) Deleted(f func(txnproto.Key)) {
	var keys []txnproto.Key
	for store := range v.c.distinctStores {
		keys = storage.AppendDeleted(store, keys)
	}
	slices.Sort(keys)
	for _, k := range keys {
		f(k)
	}
}

// ChangedKeys returns, in ascending order, the keys of the initial rows that have been updated or deleted. With it,
// the final checks of the built-in workloads skip all other initial rows.
func (v view) ChangedKeys() (keys []txnproto.Key) {
	for store := range v.c.distinctStores {
		keys = storage.AppendChanged(store, keys)
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

func (v view) Inserted(f func(txnproto.Row)) {
	var keys []txnproto.Key
	for store := range v.c.distinctStores {
		keys = storage.AppendInserted(store, keys)
	}
	slices.Sort(keys)
	for _, k := range keys {
		if r := v.Get(k); r.Exists {
			f(r)
		}
	}
}
