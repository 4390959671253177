// Package audit checks what a run with faults must guarantee besides isolation, and measures
// its availability. It imports no protocol, client or cluster code: package sim feeds it with
// what the clients observe and with the writes that the shards install.
//
//	write acknowledgements, outcomes ─┬─► Ledger    durability, exactly-once, atomicity
//	installed writes, final state ────┘
//	requests, replies, outcomes ────────► Service   progress after healing, availability
//
// docs/results.md defines each check and metric.
package audit

// Violation describes a failed check. The empty string means that the check passed.
type Violation string
