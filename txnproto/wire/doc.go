// Package wire is what clients and nodes say to each other: the messages of a run, the
// pool they come from, and the parts of a request's latency that they collect on their
// way.
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. A
// commit protocol defines and sends its own messages through [interleave/txnproto/commit].
//
// A message carries everything that its receiver needs, as on a real network: nothing
// else connects a client with a node, or two shards.
//
// Invariant: every message comes from the cluster's Pool and goes back to it.
package wire
