package mvcc

import "interleave/txnproto"

// LeaderFence makes up for the read locks and SIREAD locks that a shard loses in a leader change.
// A transaction that held them may still commit, so the new leader rejects every transaction that
// could be concurrent with it.
type LeaderFence struct {
	host    txnproto.Host
	elected txnproto.Timestamp // the newest timestamp when this leader took over; 0 for the first leader
	drained txnproto.Timestamp // the newest timestamp once all transactions of earlier leaders had ended; 0 until then
}

func newLeaderFence(h txnproto.Host) LeaderFence { return LeaderFence{host: h, elected: h.NewestTS()} }

// Admits reports whether tx started after all transactions of earlier leaders had ended.
func (f *LeaderFence) Admits(tx *txnproto.Txn) bool {
	if f.elected == 0 {
		return true
	}
	f.Update()
	return f.drained != 0 && tx.TS > f.drained
}

// Update checks whether the transactions of earlier leaders have ended. Calling it whenever a
// transaction finishes lets the leader admit new transactions as early as possible.
func (f *LeaderFence) Update() {
	if f.elected != 0 && f.drained == 0 && f.host.OldestTS() > f.elected {
		f.drained = f.host.NewestTS()
	}
}
