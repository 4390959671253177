package etcd

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// store is the controller. It only chooses the revision of each read, and keeps the revisions that
// clients may still read from being compacted. Nothing ever waits.
type store struct {
	host      txnproto.Host
	revision  txnproto.Version   // of the latest applied txn
	compacted txnproto.Version   // older revisions may be incomplete
	gets      []*getResponse     // in progress, by slot
	readers   []reader           // by client
	retained  []txnproto.Version // the nonzero revisions of readers, sorted
}

// reader is the revision that a client was last given. It is 0 once the attempt has ended.
type reader struct {
	txn      txnproto.TxnID
	revision txnproto.Version
}

var (
	_ txnproto.OpObserver = (*store)(nil)
	_ txnproto.Keeper     = (*store)(nil)
)

func newStore(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return &store{host: h} }

// open starts a term. What earlier leaders have compacted is unknown.
func (s *store) open(revision txnproto.Version) { s.revision, s.compacted = revision, revision }

func (s *store) advance(revision txnproto.Version) { s.revision = revision }

// beginGet starts a request for rows at a revision, or at the current one if that is 0.
func (s *store) beginGet(tx *txnproto.Txn, revision txnproto.Version) {
	if revision == 0 {
		revision = s.revision
	}
	s.retain(&tx.Info, revision)
	*txnproto.BySlot(&s.gets, tx) = &getResponse{revision: revision}
}

// Access implements txnproto.Controller.
func (s *store) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if !op.Kind.Reads() {
		return txnproto.Granted
	}
	if op.Snapshot = s.gets[tx.Slot].revision; op.Snapshot < s.compacted { // that of an earlier leader's prefetch
		return txnproto.Abort(txnproto.LeaderChange)
	}
	return txnproto.Granted
}

// Performed implements txnproto.OpObserver.
func (s *store) Performed(tx *txnproto.Txn, op *txnproto.Op, rows []txnproto.Row) {
	if !op.Kind.Reads() {
		return
	}
	if got := s.gets[tx.Slot]; op.Kind == txnproto.Scan {
		got.ranges = append(got.ranges, commit.Guard{Key: op.Key, End: op.End, Version: got.revision})
	} else {
		got.rows = append(got.rows, rows...)
	}
}

// endGet returns the response to the current request, or nil if that is not a get.
func (s *store) endGet(tx *txnproto.Txn) commit.Payload {
	got := *txnproto.BySlot(&s.gets, tx)
	if s.gets[tx.Slot] = nil; got == nil {
		return nil
	}
	return got
}

// prefetch reads keys at the current revision, at which the retry of tx will continue.
func (s *store) prefetch(tx *txnproto.Info, keys []txnproto.Key) *getResponse {
	s.retain(tx, s.revision)
	got := &getResponse{revision: s.revision}
	for _, k := range keys {
		got.rows = append(got.rows, s.host.Store().At(k, s.revision))
	}
	return got
}

// Prepare implements txnproto.Controller. The guards are evaluated later.
func (s *store) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

// Finish implements txnproto.Controller.
func (s *store) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	*txnproto.BySlot(&s.gets, tx) = nil
	s.retain(&tx.Info, 0)
}

// retain replaces the revision that is kept for the client of tx, unless that has begun a later attempt.
func (s *store) retain(tx *txnproto.Info, revision txnproto.Version) {
	for int(tx.Client) >= len(s.readers) {
		s.readers = append(s.readers, reader{})
	}
	r := &s.readers[tx.Client]
	if tx.ID < r.txn || *r == (reader{tx.ID, revision}) {
		return
	}
	if i, ok := slices.BinarySearch(s.retained, r.revision); ok {
		s.retained = slices.Delete(s.retained, i, i+1)
	}
	if i, _ := slices.BinarySearch(s.retained, revision); revision != 0 {
		s.retained = slices.Insert(s.retained, i, revision)
	}
	*r = reader{tx.ID, revision}
}

// OldestRead implements txnproto.Keeper.
func (s *store) OldestRead() txnproto.Version {
	oldest := s.revision
	if len(s.retained) > 0 {
		oldest = min(oldest, s.retained[0])
	}
	s.compacted = max(s.compacted, oldest)
	return oldest
}
