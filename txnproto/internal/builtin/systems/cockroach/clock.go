package cockroach

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

type timestamp = txnproto.Timestamp

// hlc is a hybrid logical clock: it is behind neither its physical clock nor any timestamp that it
// has seen.
type hlc struct {
	physical commit.LocalClock
	last     timestamp
}

func (c *hlc) now() timestamp {
	c.update(max(c.last+1, c.physical.Read()))
	return c.last
}

func (c *hlc) update(ts timestamp) {
	c.last = max(c.last, ts)
	c.physical.Observe(c.last)
}

// after returns the first timestamp above ts that tx may use. Those of a transaction all end in its
// client's number, so the timestamp cache recognizes its own reads without storing an ID.
func (c *hlc) after(ts timestamp, tx *txnproto.Info) timestamp {
	ts = c.physical.Add(tx.TS, c.physical.Sub(ts+1, tx.TS))
	c.update(ts)
	return ts
}
