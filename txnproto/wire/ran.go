package wire

import (
	"time"

	"interleave/txnproto"
)

// Ran is the result of a program that a shard has executed on rows read in advance.
type Ran struct {
	Outcome txnproto.Outcome     // Aborted with NoReason if the program rolled back
	Reason  txnproto.AbortReason // of an abort
	Puts    []txnproto.Put       // its writes, in key order
	Pause   time.Duration        // its total think time
}
