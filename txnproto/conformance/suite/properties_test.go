package suite

import (
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

func propertyOf(t *testing.T, p *txnproto.Protocol, name string) property.Property {
	t.Helper()
	suite, err := New(p, property.DefaultSearch)
	all := suite.Properties
	i := slices.IndexFunc(all, func(p property.Property) bool { return p.Name == name })
	if err != nil || i < 0 {
		t.Fatalf("no property %s (%v)", name, err)
	}
	return all[i]
}

func TestEveryCheckHasAProperty(t *testing.T) {
	p := waitDieWith(noBug)
	for _, c := range explorerOf(p, quickEffort).checks() {
		if got := propertyOf(t, p, c.property); got.Check == nil {
			t.Errorf("the property of %q is skipped: %s", c.name, got.Skipped)
		}
	}
}

func TestPropertiesFindTheirBugs(t *testing.T) {
	for b, name := range map[bug]string{
		newTimestamp: propertyStarvation, neverDies: "dirty-write", keepsOnAbort: propertyRelease, shortReadLocks: "lost-update",
	} {
		if f := propertyOf(t, waitDieWith(b), name).Check(); f == nil || f.Schedule == "" {
			t.Errorf("%s: %s gives %+v, want a failure with a schedule", b, name, f)
		}
		if f := propertyOf(t, waitDieWith(noBug), name).Check(); f != nil {
			t.Errorf("%s fails without a bug: %s", name, f.Text)
		}
	}
}

// everyTenth aborts every tenth operation of all controllers together.
type everyTenth struct {
	txnproto.Controller
	calls *int
}

func (c everyTenth) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if *c.calls++; *c.calls%10 == 0 {
		return txnproto.Abort(txnproto.NoWait)
	}
	return c.Controller.Access(tx, op)
}

func TestSharedStateIsNotDeterministic(t *testing.T) {
	sound, shared, calls := waitDieWith(noBug), waitDieWith(noBug), 0
	shared.New = func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
		return everyTenth{sound.New(h, p), &calls}
	}
	if f := propertyOf(t, shared, propertyDeterminism).Check(); f == nil || !f.Unrepeatable || !strings.Contains(f.Text, "abort: no-wait") {
		t.Errorf("got %+v, want the first answer that differs", f)
	}
	if f := propertyOf(t, sound, propertyDeterminism).Check(); f != nil {
		t.Errorf("a deterministic protocol fails: %s", f.Text)
	}
}
