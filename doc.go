// Package interleave is the root of Interleave, a deterministic simulator of distributed concurrency
// control. A program needs only a few of the module's packages.
//
// To run simulations, as in the example:
//
//   - [interleave/sim/spec] validates settings, and expands them into runs.
//   - [interleave/sim] executes and checks one run.
//   - [interleave/reports] reads, compares and writes results.
//
// To extend the simulator, as the module in examples/research does:
//
//   - [interleave/txnproto] is the interface of concurrency control protocols.
//   - [interleave/txnproto/commit] is the interface of commit protocols and of whole systems.
//   - [interleave/txnproto/policy] is the interface of retry, admission and granting policies.
//   - [interleave/workloads] defines and registers workloads.
//   - [interleave/cmd/simulate/cli] is the simulate command, for a program that includes them.
//
// To test an extension:
//
//   - [interleave/txnproto/conformance] is the test suite for protocols.
//   - [interleave/txnproto/commit/conformance] is the test suite for commit protocols and systems.
//   - [interleave/sim/fuzz] runs a protocol under random workloads, settings and faults.
//
// # Supporting packages
//
// The packages above use types from these:
//
//   - [interleave/sim/event] and [interleave/sim/rng] provide virtual time and random streams.
//   - [interleave/reports/result] documents the fields of a result.
//   - [interleave/reports/timeline] records the operations and waits of a run.
//
// These are optional building blocks for protocols and their tests:
//
//   - [interleave/txnproto/keymap] and [interleave/txnproto/waitlist] are data structures.
//   - [interleave/txnproto/locking/locktable] is a lock table with deadlock detection and recovery.
//   - [interleave/txnproto/protocols] registers the built-in protocols, so that one can be extended.
//   - [interleave/txnproto/commit/twophase] and [interleave/txnproto/commit/calvin] are the default
//     commit protocol and the default executor.
//   - [interleave/txnproto/deterministic/replica] is the base of fully replicated protocols.
//   - [interleave/txnproto/controltest] runs a protocol's controller without a cluster.
//
// These work with schedules and histories:
//
//   - [interleave/txnproto/schedule] parses and classifies textbook schedules.
//   - [interleave/sim/stepwise] executes a schedule under a protocol.
//   - [interleave/txnproto/history] reads, writes and checks histories.
//
// Any other package is importable only because the module's folders need each other. It can change in every release.
// ARCHITECTURE.md describes those folders.
package interleave
