package wire

import (
	"time"

	"interleave/txnproto"
)

// Ran is the result of running a transaction's program at a shard under a deterministic protocol, on rows that were
// read in advance.
type Ran struct {
	Outcome txnproto.Outcome     // Aborted with NoReason if the program rolled back
	Reason  txnproto.AbortReason // the cause of an abort
	Puts    []txnproto.Put       // the program's writes, in key order
	Pause   time.Duration        // the program's total think time
	// Revisited has the key of each operation on a row that an earlier operation of the program has accessed.
	Revisited []txnproto.Key
}
