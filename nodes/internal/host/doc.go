// Package host runs a shard on its leader, for one term. It passes each operation to the shard's concurrency
// controller, executes the operations that are granted, and takes attempts through the commit protocol.
//
// The node calls the host through [Leader]. The host calls the node through [Leadership], which is its only way to
// send a message or to append to the log. The controller sees it as a [Host].
//
// A branch is the part of an attempt at one shard. It holds the attempt's uncommitted writes, and is the
// txnproto.Txn that the controller sees.
//
// # The path of an operation
//
// Package nodes describes how a message gets from the network to the CPU. In the host, an operation passes these
// functions, all in interactive.go unless they name another type:
//
//  1. onArrival runs before the operation queues for the CPU. It opens a branch for the attempt's first operation
//     at this shard (branchTable.open).
//  2. [Leader.Handle] gets the message once the CPU has served it. handle dispatches it to onOp, which finds the
//     branch.
//  3. access calls Controller.Access, and onAnswer acts on the result.
//  4. If the result is Granted, rowAccess.execute reads the row or buffers the write, and complete sends the reply.
//     If it is Waiting, block keeps the message in the branch, and nothing is sent. If it is an abort, fail ends
//     the branch (branchTable.end, Controller.Finish) and replies with the reason.
//  5. effectQueue.drain applies what the controller has requested for other branches during those calls. After
//     [Host.Resolve], onUnblocked continues the blocked operation at onAnswer. After [Host.Kill], branchTable.kill
//     aborts a branch that is not blocked.
//
// A controller call takes no virtual time. Its work is charged to the CPU afterwards (cpuAccount), and the
// messages and log entries of the same event leave when that work is done. If rows have latches, they also
// wait for those (rowLatches).
//
// # The path of a commit
//
// The client sends MsgCommit to the coordinator: of the shards where the attempt has written, the one that it
// accessed first. The commit protocol's role at that shard makes the
// decisions, and acts through commitEnv, coordination and branchHandle. Under two-phase commit:
//
//  1. coordinationTable.onCommit opens a coordination, and calls Role.Commit.
//  2. The role calls coordination.Prepare. validator.validate calls Controller.Prepare for the local branch, and
//     reports the answer to the role.
//  3. If the attempt has other branches, the role sends each a MsgPrepare (coordination.Call). There,
//     commitEnv.receive passes it to that shard's role, which validates (branchHandle.Prepare), logs the writes and
//     votes (branchHandle.Send).
//  4. When all have voted yes, the role logs the decision with the local writes (commitLog.Append, proposer.propose).
//  5. Once a majority has the entry, the state machine installs the writes, and [Leader.OnApplied] reports it.
//  6. The role ends the local branch (branchHandle.End), which releases its locks. It then answers the client
//     (coordination.Reply), and sends the decision to the participants, which install their writes and end theirs.
//
// # Example: a deadlock
//
// Under 2pl, T1 holds an exclusive lock on x, and the younger T2 holds one on y. Both rows are on this shard. Each
// line that begins with a message is one event. TestDeadlockExample in package nodes runs this schedule.
//
//	MsgOp: T2 writes x
//	    onOp, access     Controller.Access queues T2 behind T1, and returns Waiting.
//	    block            T2's branch keeps the message. Its client hears nothing.
//	MsgOp: T1 writes y
//	    onOp, access     Controller.Access queues T1 behind T2, and finds the cycle T1 → T2 → T1. It
//	                     chooses the youngest as the victim, calls Host.Resolve(T2, Abort(Deadlock)),
//	                     and returns Waiting. Resolve only queues that answer.
//	    block            T1's branch keeps the message.
//	    drain            takes the answer for T2:
//	      onUnblocked    adds the wait to the latency in T2's message, and calls onAnswer.
//	      fail           ends T2's branch. Controller.Finish releases y, grants it to T1, and calls
//	                     Host.Resolve(T1, Granted). T2's message becomes a MsgReply with the reason Deadlock.
//	    drain            continues with the answer for T1:
//	      onUnblocked    calls onAnswer, and rowAccess.execute buffers the write of y.
//	      complete       T1's message becomes a successful MsgReply.
//
// T2's client then sends MsgAbort to its other shards (onAbort), backs off and retries. T2's write of y was only in
// its branch, so there is nothing to undo. Had T2's own operation closed the cycle, Controller.Access would have
// returned the abort, and onAnswer would have called fail at once. If a cycle spans shards, the controllers find it
// by exchanging MsgControl ([Host.Send], onControl), and the victim's controller calls Host.Resolve in the same way.
//
// An operation of T2's retry can overtake the MsgAbort for its old branch at another shard. onOp then defers it until
// that branch has ended (branchTable.deferBehindOlder). The controller does not see this wait, and the client counts
// it as network time. If the old branch is blocked in a validation that its client has abandoned, the wait could become
// a deadlock, so the branch is aborted (abandonedValidations).
//
// # Invariants
//
//   - The controller is never re-entered. Resolve, Kill and Wound only queue an effect, and the queue is drained
//     after the call that requested it has returned.
//   - A branch has at most one operation in progress. While that is blocked, the branch owns its message.
//   - The controller gets one Finish for each branch that it has seen. A killed branch stays in the table as dead
//     until a message of its client or coordinator arrives.
//   - Once Controller.Prepare has granted a branch, only the commit protocol can end it.
//   - Uncommitted writes never reach the store.
//   - The host knows other shards only from messages, apart from the few numbers in [Shared]. All of its state
//     except the state machine is lost when the term ends.
//
// # Other modes
//
// Host.assemble chooses one implementation of the interface mode for the term, and may wrap it in layers. Each
// overrides some steps of the path above, and an interactive run calls none of them.
//
//	sequenced      the client first obtains a position in a global order (calvin)
//	deterministic  the shards order and execute whole transactions (calvin with --logic node)
//	replicated     every region does so on its own copy of the rows (--full-replication)
//
//	clientCalls     the client drives the commit protocol (percolator)
//	annotatedOps    the commit protocol attaches payloads to operations (cockroach)
//	exposedWrites   transactions read uncommitted writes (2pl-basic, bamboo)
//	bufferedWrites  the writes arrive with the commit request (--write-path buffered)
package host
