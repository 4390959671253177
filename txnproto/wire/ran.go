package wire

import (
	"time"

	"interleave/txnproto"
)

// Ran is the result of a program that a shard has executed on rows read in advance.
type Ran struct {
	Outcome txnproto.Outcome     // Aborted with NoReason if the program rolled back
	Reason  txnproto.AbortReason // the cause of an abort
	Puts    []txnproto.Put       // the program's writes, in key order
	Pause   time.Duration        // the program's total think time
}
