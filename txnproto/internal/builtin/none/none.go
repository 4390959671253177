// Package none is the baseline without concurrency control: every operation and every commit is
// granted at once, at no CPU cost. Its throughput is an upper bound for the protocols that do the same
// work on the same request and commit path, and the gap to it is the cost of isolation. The package
// uses only the public interface of txnproto.
//
// Programs select a protocol by name, with the setting "protocol" of [interleave/sim/spec].
//
// # Guarantees
//
// The host still buffers writes, and commits them atomically and durably. A read therefore returns
// committed data. Nothing else is guaranteed:
//
//	r1(x) r2(x) w1(x) w2(x) c1 c2   both commit, and the update of T1 is lost
//
// A textbook schedule is the exception: [interleave/sim/stepwise] runs it with writes in place.
//
// # Sharding
//
// Several prepared transactions can write the same row, and a leader may learn of their commits in
// another order than its log has them. Versions are therefore numbered in commit order, which costs no
// message, so that all replicas agree on the last write. Reads need no commit protocol, and a new
// leader has nothing to restore.
//
// # Reports
//
// A protocol whose isolation level is "none" is never ranked, and reports say which protocols it bounds.
// Its anomalies and broken invariants are reported without failing the run. All other checks apply.
package none

import "interleave/txnproto"

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "none", Family: "upper bound", Promise: "none",
		Help:          "no concurrency control: an upper bound on the throughput of protocols with the same request and commit path, which is never ranked; its anomalies are reported, and do not fail the run",
		Source:        "a customary baseline; anomalies as in Adya 1999",
		Anomalies:     []string{"read skew", "lost update", "write skew", "phantom"},
		Reads:         txnproto.ReadsFinal,
		Writes:        txnproto.WritesAtPrepare,
		DropReadOnly:  true,
		FollowerReads: true,
		Versioning:    txnproto.VersionByCommit,
		Avoids:        map[txnproto.Cost]string{txnproto.CostCheckCPU: "has no concurrency control"},
		Latches:       &txnproto.Latches{Access: true, Install: true},
		New:           func(txnproto.Host, txnproto.Params) txnproto.Controller { return controller{} },
	})
}

type controller struct{}

func (controller) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer { return txnproto.Granted }

func (controller) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (controller) Finish(*txnproto.Txn, txnproto.Outcome) {}

// HoldsLocks implements txnproto.LockReporter.
func (controller) HoldsLocks() bool { return false }
