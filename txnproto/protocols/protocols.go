// Package protocols registers the built-in protocols. docs/guides/extend.md shows how to write one.
//
// To add one, move its package under txnproto, import it here, and run scripts/regenerate. Unless it is serializable,
// set Protocol.Anomalies. The results of the other protocols must not change.
package protocols

import (
	_ "interleave/txnproto/commit/parallel"
	_ "interleave/txnproto/internal/builtin/aria"
	_ "interleave/txnproto/internal/builtin/bamboo"
	_ "interleave/txnproto/internal/builtin/deterministic"
	_ "interleave/txnproto/internal/builtin/deterministic/detock"
	_ "interleave/txnproto/internal/builtin/deterministic/slog"
	_ "interleave/txnproto/internal/builtin/leaderless/janus"
	_ "interleave/txnproto/internal/builtin/leaderless/tapir"
	_ "interleave/txnproto/internal/builtin/locking"
	_ "interleave/txnproto/internal/builtin/maat"
	_ "interleave/txnproto/internal/builtin/none"
	_ "interleave/txnproto/internal/builtin/optimistic"
	_ "interleave/txnproto/internal/builtin/polaris"
	_ "interleave/txnproto/internal/builtin/snapshot"
	_ "interleave/txnproto/internal/builtin/sqlite"
	_ "interleave/txnproto/internal/builtin/systems/cockroach"
	_ "interleave/txnproto/internal/builtin/systems/etcd"
	_ "interleave/txnproto/internal/builtin/systems/foundationdb"
	_ "interleave/txnproto/internal/builtin/systems/percolator"
	_ "interleave/txnproto/internal/builtin/systems/spanner"
	_ "interleave/txnproto/internal/builtin/timestamp"
)
