//go:build slow || long

package extended_test

import (
	"math/rand/v2"
	"time"

	"interleave/txnproto"
)

func registerBuggy() {
	bugs := []string{"none", "panics", "resolves", "timer", "random", "loops"}
	txnproto.Register(&txnproto.Protocol{
		Name: "buggy", Family: "test", Promise: "none", Help: "has one bug",
		Versioning: txnproto.VersionByCommit, // Otherwise its replicas can diverge, which hides the bug.
		Params:     []txnproto.Param{{Name: "bug", Kind: txnproto.ParamChoice, Default: "none", Choices: bugs, Help: "the bug"}},
		New:        func(h txnproto.Host, p txnproto.Params) txnproto.Controller { return &buggy{h, p.Choice("bug")} },
	})
}

// endOfLoop is closed when the bug "loops" may return.
var endOfLoop <-chan struct{}

type buggy struct {
	host txnproto.Host
	bug  string
}

func (c *buggy) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	c.host.Stats().Checks++
	switch c.bug {
	case "panics":
		var locks []int
		locks[tx.Slot]++
	case "resolves":
		c.host.Resolve(tx, txnproto.Granted)
	case "timer":
		c.host.After(time.Microsecond, 0)
	case "random":
		if rand.IntN(20) == 0 {
			return txnproto.Abort(txnproto.NoWait)
		}
	case "loops":
		<-endOfLoop
	}
	return txnproto.Granted
}

func (c *buggy) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *buggy) Finish(*txnproto.Txn, txnproto.Outcome) {}
