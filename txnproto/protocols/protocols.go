// Package protocols registers the built-in protocols. docs/guides/extend.md shows how to write one.
//
// To add one, move its package under txnproto, import it here, and run scripts/regenerate. Unless it is serializable,
// set Protocol.Anomalies. The results of the other protocols must not change.
package protocols

import (
	_ "interleave/txnproto/aria"
	_ "interleave/txnproto/bamboo"
	_ "interleave/txnproto/commit/parallel"
	_ "interleave/txnproto/deterministic"
	_ "interleave/txnproto/deterministic/detock"
	_ "interleave/txnproto/deterministic/slog"
	_ "interleave/txnproto/locking"
	_ "interleave/txnproto/maat"
	_ "interleave/txnproto/none"
	_ "interleave/txnproto/optimistic"
	_ "interleave/txnproto/polaris"
	_ "interleave/txnproto/snapshot"
	_ "interleave/txnproto/sqlite"
	_ "interleave/txnproto/systems/cockroach"
	_ "interleave/txnproto/systems/etcd"
	_ "interleave/txnproto/systems/foundationdb"
	_ "interleave/txnproto/systems/percolator"
	_ "interleave/txnproto/systems/spanner"
	_ "interleave/txnproto/timestamp"
)
