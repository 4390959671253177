// Package conformance is the test suite that every protocol must pass:
//
//	func TestConformance(t *testing.T) { conformance.Run(t, "my-protocol") }
//
// It runs the controllers on the mock hosts of package controltest, on up to three shards. An explorer takes every
// freedom that the engine has under the protocol's declarations: buffered writes, the shortcuts for reads, any order of
// prepares, installations and finishes, aborts, late operations, timers, messages and leader changes. It tries every order
// of the steps of small cases, such as the textbook anomalies, and random schedules beyond them. It checks:
//
//   - Isolation: the history satisfies the guaranteed level, also with skewed timestamps unless the protocol requires
//     real-time order.
//   - Anomalies: if the protocol lists any, exactly those occur.
//   - Values: reads return, and commits install, the values that programs wrote.
//   - Progress: no transaction waits for ever, and a request commits if it is retried alone.
//   - Starvation: the oldest request is not aborted again and again with the reason WaitDie or Wounded.
//     Protocols that abort for other reasons, such as no-wait and OCC, may starve a request. So may
//     wound-wait if it declares txnproto.DrawsBegin, a new timestamp for each attempt.
//   - Deadlocks: a transaction that is aborted for one is on a cycle of waits, of which a member holds a lock.
//     Cycles of up to 130 transactions end.
//   - Recovery: prepared transactions survive a leader change at any step, and still exclude
//     conflicting ones.
//   - Wakeups: a waiter that aborts or times out unblocks those queued behind it. No wait outlasts its cause until a timer
//     expires, unless the protocol declares Polls. Only a transaction that has waited has the reason LockTimeout.
//   - Leaks: no branch, timer, message, lock or [Leaker] state remains at the end.
//   - No false conflicts: an uncontended transaction neither waits nor aborts, even if it
//     accesses a row twice. Its Prepare may wait for a timer. Accesses in the order of keys do not deadlock.
//   - Costs: the controller counts at least one check for each row that is written, unless it declares
//     in Protocol.Avoids why not, and it declares the [UsedTimestamps].
//
// The suite shrinks each failure to a small schedule. It prints the smallest, with the calls of the controllers, the first
// wrong decision and a command that steps through it, and counts the others. Under go test -v, it also prints each failure
// in full. A panic of the controller is a failure like any other.
//
// The command "simulate test" runs the same checks without go test.
//
// Package txnproto/commit/conformance tests executors and whole systems. To test a schedule of your own, use
// controltest.Script. [RunCase] and [RunLoad] run the explorer on programs, rows and parameters of your own.
// suite/rowlocks_test.go has an example of a protocol that lists an anomaly.
package conformance

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/draws"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/conformance/suite"
)

// Leaker is implemented by controllers that can report leaked state.
type Leaker interface {
	// Leftover describes what is kept although no transaction is open; "" for nothing.
	Leftover() string
}

// With returns p as it would be if the parameter had that default. Anomalies are those that it
// does not prevent then.
func With(p *txnproto.Protocol, param, value string, anomalies ...string) *txnproto.Protocol {
	return suite.With(p, param, value, anomalies...)
}

// Run runs the suite against the named protocol.
func Run(t *testing.T, name string) {
	p, ok := txnproto.ProtocolNamed(name)
	if !ok {
		t.Fatalf("protocol %s is not registered", name)
	}
	if p.System != nil {
		t.Fatalf("protocol %s is a system, which needs the whole cluster: test it with RunSystem of package txnproto/commit/conformance", name)
	}
	Hold(t, p)
}

// Hold is Run for a protocol that need not be registered, as one of With.
func Hold(t *testing.T, p *txnproto.Protocol) { suite.Hold(t, p, property.DefaultSearch) }

// UsedTimestamps returns the timestamps that p must declare in Protocol.Draws, because they decide conflicts between two
// transactions on one shard: txnproto.DrawsBegin, txnproto.DrawsFirst or 0. An order by Txn.ID counts as one by Txn.TS.
//
// As in the built-in protocols, it is free to choose by age the victim of a deadlock, the next waiter, or one of two
// transactions that prepare at once. A rough age would do for those. The result is also 0 if the controller fails.
func UsedTimestamps(p *txnproto.Protocol) txnproto.Draws { return draws.Used(p) }
