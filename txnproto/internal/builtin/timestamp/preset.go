package timestamp

import "interleave/txnproto"

// PresetTimestamps gives k the initial R-ts and W-ts of an exercise. REQUIRES: k has not been accessed.
func (c *to) PresetTimestamps(k txnproto.Key, rts, wts txnproto.Timestamp) {
	item := c.items.at(c.items.ensure(k))
	item.rts, item.committedWTS = rts, wts
}

// PresetTimestamps gives the base version of k an initial R-ts. That version has no W-ts, so the
// caller must keep older transactions away from it. REQUIRES: k has not been accessed.
func (c *mvto) PresetTimestamps(k txnproto.Key, rts, _ txnproto.Timestamp) {
	x := c.versions.ensure(k)
	c.versions.chains[x].baseRTS = rts
}
