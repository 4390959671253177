package txnproto_test

import (
	"fmt"
	"testing"

	"interleave/txnproto"
	_ "interleave/txnproto/internal/builtin/sqlite"
	_ "interleave/txnproto/internal/builtin/timestamp"
)

func TestLatchesOfACopy(t *testing.T) {
	for _, c := range []struct {
		of, family    string
		own, declares bool
	}{
		{"sqlite", txnproto.FamilyLocking, false, true},
		{"sqlite", "hybrid", false, false},
		{"sqlite", "hybrid", true, true},
		{"to", "hybrid", false, true},
		{"to", txnproto.FamilyLocking, false, false},
	} {
		p := *txnproto.BuiltinProtocol(c.of)
		p.Name, p.Family = fmt.Sprint("latched-", len(txnproto.AllProtocols())), c.family
		if c.own {
			p.Latches = new(*p.Latches)
		}
		txnproto.Register(&p)
		if (p.Latches != nil) != c.declares {
			t.Errorf("%+v: got %v", c, p.Latches)
		}
	}
}

func TestCopyMustNotChangeSharedLatches(t *testing.T) {
	p := *txnproto.BuiltinProtocol("sqlite")
	p.Name, p.Latches.Release = "changed-latches", false
	defer func() {
		p.Latches.Release = true
		if recover() == nil {
			t.Error("Register accepted it")
		}
	}()
	txnproto.Register(&p)
}
