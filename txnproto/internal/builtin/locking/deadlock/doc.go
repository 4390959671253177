// Package deadlock chooses deadlock victims, and detects the deadlocks that span shards. A cycle
// within one shard is found by that shard's lock manager.
//
// There are two algorithms. Both see a waits-for graph that is out of date by the latency of
// messages, so they can find a phantom deadlock: a cycle that no longer exists. The victim's shard
// therefore aborts it only if it is still in the same wait, and otherwise counts a false deadlock.
//
//	victim.go       victim selection
//	global.go       the interface of both algorithms, and their messages
//	centralized.go  centralized detection: reports the waits of a lockmgr.Manager
//	link.go         its messages, which InnoDB's lock manager also uses
//	detector.go     its global waits-for graph, on shard 0
//	edgelist.go     the edges of one wait in that graph
//	probe.go        edge chasing
//	verify.go       invariants of the global graph, for tests
package deadlock
