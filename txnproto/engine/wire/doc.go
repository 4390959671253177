// Package wire defines the messages that clients and nodes exchange, the pool that they come from, and the
// latency components that they accumulate.
//
// A commit protocol defines and sends its own messages through [interleave/txnproto/commit].
//
// A message carries everything that its receiver needs, as on a real network. Messages are never serialized:
// package nodes computes the size that each would have.
//
// # The exchange for one request
//
// A transaction that writes a row of shard 1 and then one of shard 2 exchanges these messages under two-phase
// commit. Shard 1 coordinates, because it is the written shard that was accessed first.
//
//	client                            shard 1                      shard 2
//
//	MsgOp (write, Slot -1) ─────────► opens a branch
//	◄─────────────── MsgReply (Slot)
//	MsgOp (write, Slot -1) ──────────────────────────────────────► opens a branch
//	◄───────────────────────────────────────────── MsgReply (Slot)
//	MsgCommit (Participants) ───────► coordinates
//	                                  MsgPrepare ────────────────►
//	                                  ◄─────────────────── MsgVote
//	◄──────── MsgOutcome (Committed)
//	                                  MsgDecide ─────────────────►
//	                                  ◄──────────────────── MsgAck
//
// A shard that aborts the attempt sets Reason in its reply, or sends MsgKilled if it has no operation to reply to.
// The client then sends MsgAbort to the attempt's other shards.
//
// # The life of a message
//
//  1. The sender takes an empty message from [Pool.New] and fills it in.
//  2. The network delivers it in an event whose argument is [Message.Index].
//  3. The receiver queues it for a CPU, and adds each delay to Message.Parts.
//  4. The receiver either passes it to [Pool.Free], or changes its Kind and sends it back as the reply. A reply
//     made in this way keeps the fields of its request.
//
// # Ownership
//
// Invariant: a message in use has exactly one owner, which must send it or free it. Sending transfers ownership.
// The sender must not touch the message afterwards, because the network may drop and free it. Code that needs a
// second copy, for retransmission or duplication, calls [Pool.Clone].
//
// Invariant: a message from Pool.New has only its Kind set. Its slices are empty, but reuse the arrays of a freed
// message. A slice taken from a message is therefore valid only until that message is freed.
package wire
