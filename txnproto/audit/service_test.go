package audit

import (
	"fmt"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

func ms(n int) event.Time { return event.Time(0).Add(time.Duration(n) * time.Millisecond) }

// script drives a Service over two shards. Times are in milliseconds.
type script struct {
	*Service
	ids uint64
}

func newScript() *script { return &script{Service: NewService(2, 50*time.Millisecond)} }

// begin starts a request of client on shard, or retries request if that is not 0.
func (s *script) begin(client int, request txnproto.RequestID, shard txnproto.ShardID, at int) *txnproto.Info {
	s.ids++
	if request == 0 {
		request = txnproto.RequestID(s.ids)
	}
	tx := &txnproto.Info{ID: txnproto.TxnID(s.ids), Request: request, Client: txnproto.ClientID(client)}
	s.Asked(tx, shard, 7, ms(at))
	return tx
}

func (s *script) end(tx *txnproto.Info, reason txnproto.AbortReason, at int) {
	s.AttemptEnded(tx, reason, ms(at))
	s.RequestEnded(tx.Client, ms(at))
}

// steady commits one request of client on shard every step, from from until to.
func (s *script) steady(client int, shard txnproto.ShardID, from, to, step int) {
	for at := from; at < to; at += step {
		s.end(s.begin(client, 0, shard, at), txnproto.NoReason, at+step)
	}
}

// retry runs one request of client 0 whose attempts, 100 ms each, get one reply and then abort.
func (s *script) retry(reason txnproto.AbortReason, from, to int) []OpenRequest {
	var request txnproto.RequestID
	for at := from; at < to; at += 100 {
		tx := s.begin(0, request, 1, at)
		request = tx.Request
		s.Answered(tx, ms(at+1))
		s.AttemptEnded(tx, reason, ms(at+100))
	}
	return []OpenRequest{{Request: request, Arrival: ms(from), State: "backoff"}}
}

func TestCheckProgress(t *testing.T) {
	const healed, limit = 1000, 2 * time.Second
	blocked := func(s *script, end int) []OpenRequest {
		tx := s.begin(0, 0, 1, 900)
		s.steady(1, 0, 1000, end, 10)
		return []OpenRequest{{Request: tx.Request, Arrival: ms(900), State: "read"}}
	}
	for _, c := range []struct {
		name    string
		end     int
		play    func(s *script, end int) []OpenRequest
		want    Progress
		message Violation
	}{
		{"recovers before the limit", 1500, func(s *script, end int) []OpenRequest {
			s.end(s.begin(0, 0, 1, 500), txnproto.NoReason, 1200)
			s.steady(0, 0, 1200, end, 10)
			return nil
		}, Recovered, ""},
		{"still waiting within the limit", 2900, blocked, Inconclusive, ""},
		{
			"one request is stuck while others commit", 3000, blocked, Unrecovered,
			"request 1 of client 0 is stuck (state: read; T1 last asked s2 for key 7)",
		},
		{"other requests wait almost as long", 3000, func(s *script, end int) []OpenRequest {
			open := blocked(s, 1100)
			s.steady(1, 0, 1100, end, 950)
			return open
		}, Inconclusive, ""},
		{
			"every attempt times out at the same point", 4000,
			func(s *script, end int) []OpenRequest { return s.retry(txnproto.RPCTimeout, 500, end) }, Unrecovered,
			"request 1 of client 0 is stuck (state: backoff; T35 last asked s2 for key 7)",
		},
		{
			"every attempt loses a conflict", 4000,
			func(s *script, end int) []OpenRequest { return s.retry(txnproto.NoWait, 500, end) }, Livelocked,
			"no transaction completes, and 35 attempts have lost a conflict since the last one did",
		},
		{"one request starves while others commit", 4000, func(s *script, end int) []OpenRequest {
			open := s.retry(txnproto.Validation, 500, end)
			s.steady(1, 0, 1000, end, 10)
			return open
		}, Recovered, ""},
		{"requests on one shard are all given up", 4000, func(s *script, end int) []OpenRequest {
			for at := 500; at < end; at += 20 {
				s.end(s.begin(0, 0, 1, at), txnproto.LeaderChange, at+10)
				s.steady(0, 0, at+10, at+20, 10)
			}
			return nil
		}, Unrecovered, "no transaction that uses s2 completes"},
		{"a shard is not needed after healing", 4000, func(s *script, end int) []OpenRequest {
			s.end(s.begin(0, 0, 1, 500), txnproto.RPCTimeout, 700)
			s.steady(0, 0, 700, end, 10)
			return nil
		}, Recovered, ""},
	} {
		s := newScript()
		open := c.play(s, c.end)
		got, message := s.CheckProgress(Interval{ms(healed), ms(c.end)}, limit, open, func(k txnproto.Key) string { return fmt.Sprint("key ", k) })
		if got != c.want || message != c.message {
			t.Errorf("%s: %d, %q; want %d, %q", c.name, got, message, c.want, c.message)
		}
	}
}

// Client 0 waits for client 1, which waits for client 2. All have been open for 3 s, and the limit is 2 s.
func TestShareAdvances(t *testing.T) {
	for name, c := range map[string]struct {
		began, answered int // the attempt of client 2
		want            Progress
	}{
		"the holder advances": {0, 2900, Recovered},
		"the holder is stuck": {0, 100, Unrecovered},
		"a newcomer holds it": {2800, 2900, Unrecovered},
	} {
		s := newScript()
		chain := []*txnproto.Info{s.begin(0, 0, 0, 0), s.begin(1, 0, 0, 0), s.begin(2, 0, 0, c.began)}
		s.steady(3, 0, 0, 3000, 10)
		s.Answered(chain[2], ms(c.answered))
		s.ShareAdvances(ms(2000), func(yield func(blocked, blocker txnproto.TxnID) bool) {
			_ = yield(chain[0].ID, chain[1].ID) && yield(chain[1].ID, chain[2].ID)
		})
		open := []OpenRequest{{Client: 0, Request: chain[0].Request}}
		if got, why := s.CheckProgress(Interval{ms(0), ms(3000)}, 2*time.Second, open, func(txnproto.Key) string { return "k" }); got != c.want {
			t.Errorf("%s: got %v (%s), want %v", name, got, why, c.want)
		}
	}
}
