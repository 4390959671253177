package cockroach

// HoldsLocks implements txnproto.LockReporter: write intents, and the locks of locking reads.
func (c *controller) HoldsLocks() bool { return c.locks.Len() > 0 }
