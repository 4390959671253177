package sqlite

// HoldsLocks implements txnproto.LockReporter.
func (c *controller) HoldsLocks() bool { return c.open > 0 }
