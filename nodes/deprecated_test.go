package nodes

import (
	"testing"

	"interleave/txnproto"
)

func TestTimestampFunctionsOverrideClients(t *testing.T) {
	fixed := func(ts txnproto.Timestamp) func() txnproto.Timestamp {
		return func() txnproto.Timestamp { return ts }
	}
	all := Config{NewTS: fixed(3), NewestTS: fixed(2), OldestTS: fixed(1)}
	one := Config{NewTS: fixed(4)}
	c := one.overrideTimestamps(all.overrideTimestamps(nil))
	if c.NewTS() != 4 || c.NewestTS() != 2 || c.OldestTS() != 1 {
		t.Errorf("timestamps %d, %d, %d, want 4, 2, 1", c.NewTS(), c.NewestTS(), c.OldestTS())
	}
}
