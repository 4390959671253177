package collect

import (
	"interleave/internal/base/zones"
	"interleave/txnproto/engine/client"
)

// Classifier finds the locality of each request.
// The records are copies, so that the originals do not escape to the heap.
type Classifier interface {
	// AttemptEnded is called for each attempt, before the end of its request.
	AttemptEnded(a client.AttemptRecord)
	// RequestEnded returns the locality of a request that has ended.
	RequestEnded(r client.RequestRecord) zones.Locality
}

// localities has the statistics of local, foreign and multi-home requests. The locality of a request is not known
// until it ends, so its attempts are counted then, and unfinished requests not at all.
type localities struct {
	classifier Classifier // nil in a run without home regions
	stats      []classStats
	pending    ByRequest[attemptStats] // the attempts that ended in the window
}

func newLocalities(cfg *Config) (l localities) {
	if cfg.Locality != nil {
		l.classifier, l.pending = cfg.Locality, NewByRequest[attemptStats](cfg.Clients)
		for range zones.LocalityNames {
			l.stats = append(l.stats, newClassStats())
		}
	}
	return l
}

func (l *localities) reset() {
	for i := range l.stats {
		l.stats[i].reset()
	}
	l.pending.clear()
}

func (l *localities) attemptEnded(a *client.AttemptRecord) {
	if l.classifier != nil {
		l.classifier.AttemptEnded(*a)
		l.pending.At(a.Client, a.Request).attemptEnded(a)
	}
}

// requestEnded counts the attempts of a request. It returns the statistics of its locality, or nil.
func (l *localities) requestEnded(r *client.RequestRecord) *classStats {
	if l.classifier == nil || r.Client < 0 { // A request that never had a client has no home either.
		return nil
	}
	s, attempts := &l.stats[l.classifier.RequestEnded(*r)], l.pending.End(r.Client, r.Request)
	s.attemptStats.add(attempts)
	attempts.aborts.Reset()
	*attempts = attemptStats{aborts: attempts.aborts}
	return s
}
