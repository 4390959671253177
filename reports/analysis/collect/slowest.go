package collect

import (
	"cmp"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// maxSlowest is the number of starved requests that a result lists.
const maxSlowest = 5

// slowRequest describes a request that may be starved.
type slowRequest struct {
	request             txnproto.RequestID
	client              txnproto.ClientID
	class               txnproto.ClassID
	attempts            int
	arrival             event.Time
	age                 time.Duration
	blocked, restarting time.Duration // parts of age
	ended               string
	reason              txnproto.AbortReason
}

// compareSlowest orders requests by descending response time, and then by descending attempts.
func compareSlowest(a, b *slowRequest) int {
	return cmp.Or(
		cmp.Compare(b.age, a.age),
		cmp.Compare(b.attempts, a.attempts),
		cmp.Compare(a.request, b.request),
	)
}

// slowestList holds the slowest of the requests offered to it, the slowest first.
type slowestList struct {
	n    int
	list [maxSlowest]slowRequest
}

func (w *slowestList) offer(s slowRequest) {
	i := w.n
	for i > 0 && compareSlowest(&s, &w.list[i-1]) < 0 {
		i--
	}
	if i == maxSlowest {
		return
	}
	w.n = min(w.n+1, maxSlowest)
	copy(w.list[i+1:w.n], w.list[i:w.n-1])
	w.list[i] = s
}
