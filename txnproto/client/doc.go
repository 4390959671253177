// Package client implements the clients of a run. Each client has a session, which runs one
// request at a time: it drives the request's program, sends its operations to the shard
// leaders, commits, and retries after an abort.
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. To
// run clients against a cluster, use [interleave/sim].
//
//	Generator → Program
//	               ↕ Result, Action
//	request ──→ attempt ──→ committer      request:   admission and retry
//	   ↕           ↕            ↕          attempt:   execution of the program
//	remote ←──→ router ←────────┘          committer: one commitStrategy per attempt
//	               ↕ wire.Message          remote:    requests that run at a node
//	             nodes                     router:    messages, leaders and timers
//	                                       detector:  deadlines and keepalives, with faults
//
// Under Config.BufferWrites, a writeBuffer stands between the attempt and the router.
//
// Invariants: an attempt has one outcome, whoever asks and however often. The parts of a
// committed request's latency sum to it. The messages of a request's first attempt do not
// depend on the protocol: a message's Key is derived from the client, request count, attempt
// and operation, so that protocols are compared on the same random draws.
package client
