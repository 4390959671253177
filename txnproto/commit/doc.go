// Package commit is the interface between the engine and atomic commit protocols.
//
// A protocol registers a [Protocol]. The engine creates one [Role] on each shard's leader, for one
// term, and calls it serially from the event loop. The role acts through its [Env]:
//
//	client ── commit ──► Role.Commit(Coordination)      Coordination.Prepare, Call, Reply
//	shard ── message ──► Role.Receive(Message)          Branch.Prepare, Send, End
//	controller ────────► Role.Validated(Branch)         Env.Append, Apply, Forget
//	log ───────────────► Role.Logged(Record)
//
// The engine finds leaders, repeats calls until they are answered, filters the clients'
// duplicates, keeps records in snapshots, and accounts for latency, CPU time and bytes.
//
// [Role] lists the obligations of a protocol. A role must tolerate the following:
//
//   - Messages between shards can be lost, duplicated, reordered, and delivered to a later leader.
//   - Its memory is lost when the term ends. A successor knows only the records in the log, all of
//     which are applied before [Role.TakeOver]. It has a branch only for each [Stage] record.
//   - Prepare and Stamp may call the role before they return. No other method does.
//
// Messages and records that the engine passes to a role are valid during the call. The engine
// copies those that it is given.
//
// A protocol that the client coordinates also has a [Driver]. Under --write-path buffered, the engine
// adds a shard's writes to the first message for it, and executes them before the role gets that
// message, so a protocol needs no code for them; but see [WriteHandler].
//
// A protocol can also have processes that belong to no shard, or do without leaders; see [Service] and [ReplicaEnv].
//
// Package twophase is the reference implementation. A protocol without a vote, in which the shards
// execute whole transactions, is an [Executor].
//
// docs/guides/extend.md is the guide, and package conformance the test suite.
//
// # Optional features
//
// Variants of two-phase commit. If only the logging differs, implement twophase.Variant and return
// twophase.New(env, variant). To add messages or recovery, embed that *twophase.Role and override its methods,
// as package parallel does. That role always presumes abort, so a protocol with another presumption starts
// from the guide's example.
//
// Client-side coordination. Set Protocol.NewDriver; see [Driver]. driver_test.go has a small example.
//
// Counters and abort reasons are registered as for a controller; see [txnproto.Counter]. Count with
// Counter.Add(env.Stats(), n); the metric is 0 under protocols that do not. Pass a reason to
// Coordination.Reply, or in a no vote.
//
//	your own messages                   Protocol.Messages, FirstKind, Message.Payload
//	timers                              Env.After, Timed
//	votes before the writes are logged  Protocol.UnloggedWrites, Install; see package coordinatorlog
package commit
