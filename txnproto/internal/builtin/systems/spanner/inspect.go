package spanner

import "interleave/txnproto"

// Inspect implements txnproto.Inspector.
func (c *controller) Inspect(s *txnproto.State) { c.locks.(txnproto.Inspector).Inspect(s) }
