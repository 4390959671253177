package load

import (
	"time"

	"interleave/experiments/realcluster/transport"
)

// session is a client of the real cluster.
type session struct {
	*Load
	*Client
	attempt *attempt // nil between attempts
}

// serve implements Driver.Serve.
func (s *session) serve() error {
	for s.NextAttempt() {
		a := newAttempt(s, s.Tx)
		s.attempt = a
		outcome := a.execute()
		s.attempt = nil
		if outcome != nil {
			a.endBranches(transport.Abort, func(*branch) bool { return true })
		}
		record, err := s.EndAttempt(outcome, a.opsDone)
		if err != nil {
			return err
		}
		s.checks.attemptEnded(a, record)
	}
	return nil
}

// wait releases the mutex until a message arrives, the timer or the deadline expires, or the run is over. Any channel
// may be nil.
func (s *session) wait(inbox <-chan *transport.Message, timer, over <-chan struct{}, deadline <-chan time.Time) (*transport.Message, error) {
	s.mu.Unlock()
	defer s.mu.Lock()
	select {
	case m := <-inbox:
		return m, nil
	case <-timer:
		return nil, nil
	case <-deadline:
		return nil, nil
	case <-over:
	case <-s.ctx.Done():
	}
	return nil, ErrOver
}
