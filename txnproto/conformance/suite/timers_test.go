package suite

import (
	"strings"
	"testing"
	"time"

	"interleave/txnproto"
)

// sleeper blocks each operation of T2 until a timer gives it a fixed answer.
type sleeper struct {
	host   txnproto.Host
	delay  time.Duration
	answer txnproto.Answer
	asleep *txnproto.Txn
}

func (c *sleeper) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	if tx.ID != 2 {
		return txnproto.Granted
	}
	c.asleep = tx
	c.host.After(c.delay, 0)
	return txnproto.Waiting
}

func (c *sleeper) Timer(uint64)                           { c.host.Resolve(c.asleep, c.answer) }
func (c *sleeper) Prepare(*txnproto.Txn) txnproto.Answer  { return txnproto.Granted }
func (c *sleeper) Finish(*txnproto.Txn, txnproto.Outcome) {}

func TestAnswersOfTimers(t *testing.T) {
	timeout := txnproto.Abort(txnproto.LockTimeout)
	for _, c := range []struct {
		schedule string
		delay    time.Duration
		answer   txnproto.Answer
		want     string
	}{
		{"cluster(1): w1(k0) w2(k0) tick", time.Second, timeout, ""},
		{"cluster(1): w1(k0) w2(k0) c1", time.Second, timeout, "lost wakeup: T2 waits for 1s"},
		{"cluster(1): w1(k0) w2(k0) a1", time.Second, txnproto.Granted, "lost wakeup: T2 waits for 1s"},
		{"cluster(1,delays): w1(k0) w2(k0) a1", time.Second, txnproto.Granted, ""},
		{"cluster(1): w1(k0) w2(k0) a1", 499 * time.Microsecond, txnproto.Granted, ""},
		{"cluster(1): w1(k0) w2(k0) a1", 501 * time.Microsecond, txnproto.Granted, "lost wakeup"},
		// A protocol need not share a row among readers, but then it must not grant the second.
		{"cluster(1): r1(k0) r2(k0) tick", time.Second, timeout, ""},
		{"cluster(1): r1(k0) r2(k0) tick", time.Second, txnproto.Granted, "lost wakeup"},
		// T3 has another row, which only coarse locks let block T2.
		{"cluster(1): w1(k0) w2(k0) w3(k1) c1 tick", time.Second, timeout, "lost wakeup"},
		{"cluster(1,coarse): w1(k0) w2(k0) w3(k1) c1 tick", time.Second, timeout, ""},
		{"cluster(1): w1(k0) w2(k0)", 0, timeout, "false timeout"},
		{"cluster(1,delays): w1(k0) w2(k0)", 0, timeout, "false timeout"},
		{"cluster(1): w1(k0) w2(k0) tick", time.Microsecond, timeout, ""},
	} {
		p := &txnproto.Protocol{Name: "sleeper", Promise: "none", New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &sleeper{host: h, delay: c.delay, answer: c.answer}
		}}
		r, err := Replay(p, c.schedule)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasPrefix(r.Failure, c.want) || c.want == "" && r.Failure != "" {
			t.Errorf("%s, %v after %v: got %q, want %q", c.schedule, c.answer, c.delay, r.Failure, c.want)
		}
	}
}
