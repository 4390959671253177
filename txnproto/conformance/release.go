package conformance

import (
	"fmt"
	"strings"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/internal/mockhost"
)

// releases runs one transaction to its commit or rollback, and then one that writes the same row. It is the smallest
// case of the leaks that noneLeft finds after a random run.
func releases(p *txnproto.Protocol) error {
	for _, op := range supported(p, ops{write(1), read(1), scan(1, 3)}) {
		for _, program := range []ops{{op}, {op, mockhost.RollBack}} {
			r := mockhost.Follow(mockhost.Config{Protocol: p, Shards: 1, Keys: keys, Present: present()}, []ops{program}, nil)
			r.Loop.RunUntil(r.Loop.Now().Add(time.Minute)) // a timer may do the release
			first := r.Attempts[0]
			second, err := r.Alone(2, ops{write(1)})
			if err == nil {
				continue
			}
			var s replay
			if access, end, ok := strings.Cut(r.Notation(), " "); ok {
				// T2 starts before T1 ends. Otherwise the real host would reuse the Txn of T1 for it, and
				// the leaked lock would seem to be its own.
				s.steps = access + " r2(k5) " + end + " w2(k1) c2"
			}
			return &replayError{s, fmt.Errorf("%w, although %v has already ended\n  (does %s(%v) release everything?)\n%s",
				err, first.ID, finishOf(p), first.Outcome, r.Calls(first.ID, second.ID))}
		}
	}
	return nil
}

// finishOf returns the name of the method that releases a transaction's locks.
func finishOf(p *txnproto.Protocol) string { return mockhost.Term(p, "Finish", "finish") }
