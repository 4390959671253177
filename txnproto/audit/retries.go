package audit

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// abortedAttempt is the latest attempt of a request that its client may retry. A client with a retry buffer
// runs other requests first, so it can have several.
type abortedAttempt struct {
	request txnproto.RequestID
	ended   event.Time
	first   event.Time // when its transaction's first attempt began
}

// onNewAttempt measures the delay before tx, if that is a retry. It also reports the retry of an old request that is not
// waiting for one. Started cannot detect that, because it knows only the highest request that has committed.
func (l *Ledger) onNewAttempt(c *clientState, tx *txnproto.Info) {
	i := slices.IndexFunc(c.aborted, func(a abortedAttempt) bool { return a.request == tx.Request })
	if i < 0 {
		if tx.Attempt > 1 && tx.Request < c.finished {
			l.report(&l.findings.ExactlyOnce, "request %d had ended, and was then executed again by %v", tx.Request, tx.ID)
		}
		return
	}
	if tx.Attempt > 1 {
		c.first = c.aborted[i].first
		l.demand.Retries++
		l.demand.RetryDelay += c.began.Sub(c.aborted[i].ended)
	}
	c.aborted = slices.Delete(c.aborted, i, i+1)
}

// RequestEnded records that a request will not be retried.
func (l *Ledger) RequestEnded(client txnproto.ClientID, request txnproto.RequestID) {
	c := &l.clients[client]
	c.aborted = slices.DeleteFunc(c.aborted, func(a abortedAttempt) bool { return a.request == request })
}
