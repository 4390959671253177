package etcd

// HoldsLocks implements txnproto.LockReporter. A transaction is validated when its entry is applied, and
// holds nothing before.
func (s *store) HoldsLocks() bool { return false }
