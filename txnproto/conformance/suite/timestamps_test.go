package suite

import (
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/draws"
)

func TestFreeTimestampsFail(t *testing.T) {
	p := waitDieWith(noBug)
	if err := explorerOf(p, quickEffort).declaresTimestamps(); err != nil {
		t.Error(err)
	}
	p.Draws, p.Avoids = 0, map[txnproto.Cost]string{txnproto.CostCheckCPU: "counts no checks"}
	if err := explorerOf(p, quickEffort).costs(); err == nil || !strings.Contains(err.Error(), "when a request begins") {
		t.Errorf("got %v, want the missing declaration", err)
	}
}

func TestUsedTimestamps(t *testing.T) {
	byID := decorate("2pl-waitdie", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		tx.FirstTS = txnproto.Timestamp(tx.ID)
		return c.Controller.Access(tx, op)
	})
	for want, protocols := range map[txnproto.Draws][]*txnproto.Protocol{
		0:                   {txnproto.MustProtocol("2pl"), txnproto.MustProtocol("2pl-nowait"), txnproto.MustProtocol("occ"), txnproto.MustProtocol("calvin"), waitDieWith(resolvesTwice)},
		txnproto.DrawsFirst: {txnproto.MustProtocol("2pl-waitdie"), txnproto.MustProtocol("2pl-woundwait"), waitDieWith(reversed)},
		txnproto.DrawsBegin: {txnproto.MustProtocol("to"), txnproto.MustProtocol("mvto"), waitDieWith(newTimestamp), byID},
	} {
		for _, p := range protocols {
			if got := draws.Used(p); got != want {
				t.Errorf("%s: got %q, want %q", p.Name, got, want)
			}
		}
	}
}
