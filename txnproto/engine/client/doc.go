// Package client implements the clients of a run. Each client has a session, which runs one
// request at a time: it drives the request's program, sends its operations to the shard
// leaders, commits, and retries after an abort.
//
// # The components of a session
//
// In this diagram, each component calls the components below it, and receives their replies in later events.
// Nothing blocks.
//
//	Component               Responsibility                        Defined in
//
//	request                 admission, retries and backoff        request.go
//	   │
//	attempt                 runs the program, step by step        attempt.go
//	   │
//	execution               performs each step                    interactive.go
//	   │         │
//	opSender  committer     operations; the commit                opsender.go, commit.go
//	   │         │
//	router                  leaders, stale replies, timeouts      router.go
//	   │
//	Cluster                 the network and the nodes             package nodes
//
// That is the path of a transaction under the protocols 2pl, to, occ and si. Along it, a branchSet (branches.go)
// tracks the shards that the attempt has accessed and sends them its abort, and a readSet (readset.go) records its
// reads for the checker. coordinated.go and readonly.go build the commit requests.
//
// The router asks the routing interface (routing.go) for the destination of a message, which is the shard's leader on
// this path.
//
// The other implementations of the execution interface wrap the interactive type; newExecution lists them. Four
// optional features work with every implementation. The code on this path checks for them, but a default run uses
// none of them:
//
//   - The remote type executes a request at a node.
//   - The detector type handles faults.
//   - The timestamper type asks the oracle for timestamps.
//   - The method session.readsStale selects follower reads.
//
// # The path of a request
//
// The steps are numbered as in "The path of a request" in ARCHITECTURE.md. The example is a transfer under
// 2pl, which updates x at shard 1 and then y at shard 2.
//
// Step 1. request.open takes a program from the workload's generator, and admission.acquire waits
// until the admission policy gives it a slot under the multiprogramming limit.
//
// Step 2. request.startAttempt draws a transaction ID. attempt.start rewinds the program and obtains a timestamp.
// attempt.advance then asks the program for its first step, the update of x. interactive.run passes the update to
// opSender.send, which looks up the leader of shard 1. It also adds a branch for shard 1, which records that this
// shard must learn how the attempt ends. router.send hands the MsgOp to the Cluster.
//
// Steps 3 to 5 happen at the shard; see packages nodes and nodes/internal/host. If x is locked, the
// shard delays its reply. The client does not know that it is blocked.
//
// The MsgReply arrives in Clients.Deliver. router.receive discards a reply that belongs to an earlier call.
// opSender.onReply adds the round trip to the attempt's latency. interactive.onReply adds the version of x to the
// read set, and calls attempt.advance with the row. The update of y takes the same path to shard 2.
//
// Step 6. The program's last step is StepCommit. committer.choosePath finds that the attempt has
// written, so coordinatedCommit.start sends MsgCommit with the list of branches to shard 1, which
// runs two-phase commit. The MsgOutcome leads to request.onFinished, which gives the read set to the
// isolation checker, reports the request and schedules the client's next one.
//
// Step 7. Now suppose that another transfer holds y and waits for x:
//
//	client                      shard 1                shard 2
//
//	MsgOp (x) ────────────────► locks x
//	◄───────────────── MsgReply
//	MsgOp (y) ───────────────────────────────────────► blocks: y is locked
//	                                                   the deadlock is detected, and
//	                                                   this attempt is the victim
//	◄───────────────────── MsgReply (Reason: Deadlock)
//	MsgAbort ─────────────────► releases x, and grants
//	                            it to the other transfer
//	backoff, then MsgOp (x) with a new transaction ID
//
// Because the reply has a Reason, opSender.onReply calls attempt.onAbortReply. Shard 2 has already ended its
// branch, so attempt.abort sends MsgAbort only to shard 1. request.onAborted counts the attempt as lost time, and
// request.backOff asks the retry policy for a timer. When that fires, request.retry returns to step 2, with the same keys.
// With a retryBuffer, the session runs other requests during the backoff.
//
// A shard can also abort an attempt that has no operation pending there, as wound-wait does. The shard then sends
// MsgKilled, which leads through attempt.onKilled to attempt.abort. A deadline takes the same path; see deadline.go.
//
// # Invariants
//
//   - An attempt has one outcome, however often the outcome is queried. Once a coordinator may have
//     received the commit request, the client never presumes an abort. After a timeout, it asks the
//     coordinator for the outcome.
//   - The latency components of a committed request sum to its latency.
//   - The messages of a request's first attempt do not depend on the protocol. A message's Key is
//     derived from the client, the request's number, the attempt and the call, so that protocols are
//     compared on the same random draws.
package client
