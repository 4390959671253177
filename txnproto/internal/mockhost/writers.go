package mockhost

import (
	"errors"
	"fmt"

	"interleave/txnproto"
)

// ErrUnorderedWrites is the error of a run that breaks the contract of txnproto.VersionLatest.
var ErrUnorderedWrites = errors.New("unordered writes")

// rivals are two branches that were prepared at once with a write of the same key.
type rivals struct {
	first, second *Attempt
	key           txnproto.Key
	shard         txnproto.ShardID
}

// noteRivals is called before b joins the prepared branches.
func (s *Shard) noteRivals(b *branch) {
	if s.d.Protocol.Versioning != txnproto.VersionLatest {
		return
	}
	for _, other := range s.prepared {
		for _, p := range b.tx.Puts {
			if !other.logged && other.tx.Put(p.Key) != nil { // Once a commit is in the log, its order is fixed.
				s.d.rivals = append(s.d.rivals, rivals{other.attempt, b.attempt, p.Key, s.id})
			}
		}
	}
}

// CheckWriters finds writes that replicas could install in different orders. The mock host has no replicas, so its history
// does not show that.
func (e *Execution) CheckWriters() error {
	for _, r := range e.rivals {
		if r.first.Outcome == txnproto.Committed && r.second.Outcome == txnproto.Committed {
			err := fmt.Errorf("%w: %v and %v are prepared at once, and both write key %d, so replicas can install them in different orders: "+
				"make one wait or abort, or %s", ErrUnorderedWrites, r.first.ID, r.second.ID, r.key,
				Term(e.Protocol, "set Protocol.Versioning", "declare versions"))
			e.blame(e.lastAnswer(r.second.ID, r.shard), "%v has prepared a write of key %d", r.first.ID, r.key)
			return e.withCalls(err, r.first.ID, r.second.ID)
		}
	}
	return nil
}
