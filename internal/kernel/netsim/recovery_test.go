package netsim_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
)

// lossyRig returns the network plain with fast retransmission. Between sites 0 and 2, a round trip takes 2 ms, and
// the initial retransmission timeout is 202 ms.
func lossyRig(t *testing.T, loss float64) *rig {
	cfg := plain()
	cfg.Loss, cfg.FastRetransmit = loss, true
	return newRig(t, 1, cfg)
}

// sendCounting sends m from site 0 to site 2, and returns what Send returns and how many transmissions are lost.
func (r *rig) sendCounting(m netsim.Parcel) (at event.Time, losses int) {
	before := r.net.Stats().Total().Retransmissions
	m.From, m.To, m.Handler = 0, 2, r.h
	at = r.net.SendReliably(&m)
	return at, int(r.net.Stats().Total().Retransmissions - before)
}

// The expected times follow from two rules. The timeout doubles whenever it expires (RFC 6298, section 5.5). A
// segment is lost once a later one is acknowledged, even if one of them is a retransmission (RFC 8985).
func TestFastRetransmit(t *testing.T) {
	const loss = 0.4
	keys, probe := map[int]uint64{}, lossyRig(t, loss) // a key for each number of losses
	for key := range uint64(1000) {
		_, losses := probe.sendCounting(netsim.Parcel{Key: key})
		keys[losses] = key
	}
	type message struct{ sent, delay, losses, arrives int } // times in milliseconds
	for name, messages := range map[string][]message{
		"no loss":                      {{0, 0, 0, 1}, {5, 0, 0, 6}},
		"last message times out":       {{0, 0, 1, 202 + 1}},
		"timeout doubles":              {{0, 0, 3, 202 + 404 + 808 + 1}},
		"next message reveals a loss":  {{0, 0, 1, 10 + 2 + 1}, {10, 0, 0, 13}, {11, 0, 0, 13}, {20, 0, 0, 21}},
		"timeout comes first":          {{0, 0, 1, 203}, {201, 0, 0, 203}},
		"lost message reveals nothing": {{0, 0, 1, 30 + 2 + 1}, {10, 0, 1, 33}, {30, 0, 0, 33}},
		"lost retransmission":          {{0, 0, 2, 50 + 2 + 1}, {10, 0, 0, 53}, {50, 0, 0, 53}},
		"no backoff without a timeout": {{0, 0, 2, 12 + 202 + 1}, {10, 0, 0, 215}},
		"retransmission reveals loss":  {{0, 0, 1, 203}, {100, 0, 1, 202 + 2 + 1}},
		"order is that of departure":   {{0, 50, 1, 50 + 202 + 1}, {10, 0, 0, 11}},
	} {
		r := lossyRig(t, loss)
		var want []arrival
		for i, m := range messages {
			r.loop.RunUntil(event.Time(m.sent) * 1e6)
			r.sendCounting(netsim.Parcel{Key: keys[m.losses], Delay: time.Duration(m.delay) * time.Millisecond, Arg: uint64(i)})
			want = append(want, arrival{event.Time(m.arrives) * 1e6, uint64(i)})
		}
		r.loop.Run()
		slices.SortStableFunc(want, func(a, b arrival) int { return int(a.at - b.at) })
		if !slices.Equal(r.got, want) {
			t.Errorf("%s: got %v, want %v", name, r.got, want)
		}
	}
}

func TestHeldBack(t *testing.T) {
	r := lossyRig(t, 0.4)
	lost, behind := 0, 0
	for key := range uint64(20) {
		if _, losses := r.sendCounting(netsim.Parcel{Key: key}); losses > 0 {
			lost++
		} else if lost > 0 {
			behind++
		}
	}
	r.loop.RunUntil(1.5e6) // the messages before the first loss have arrived, and nothing is retransmitted yet
	if got := r.net.HeldBack(); got != behind || behind == 0 || r.loop.Len() != lost {
		t.Errorf("%d messages are held back and %d events pending, want %d and %d", got, r.loop.Len(), behind, lost)
	}
	if r.loop.Run(); r.net.HeldBack() != 0 {
		t.Errorf("%d messages are held back at the end", r.net.HeldBack())
	}
}

// If the gap X to the next message is exponential with mean g, a rare loss delays its message by
// E[min(RTT + RTO, X + RTT)] = RTT + g(1 − exp(−RTO/g)), where RTO is the minimum timeout.
func TestMeanRepairTimeUnderPoissonTraffic(t *testing.T) {
	const gap, rtt, rto = 100.0, 2.0, 200.0 // in milliseconds
	r, random := lossyRig(t, 0.005), rand.New(rand.NewPCG(1, 2))
	lost := map[uint64]event.Time{} // the arrival time without the loss
	for key := range uint64(200_000) {
		r.loop.RunUntil(r.loop.Now() + event.Time(random.ExpFloat64()*gap*1e6))
		if at, losses := r.sendCounting(netsim.Parcel{Key: key, Arg: key}); losses == 1 {
			lost[key] = at
		}
	}
	r.loop.Run()
	mean := 0.0
	for _, a := range r.got {
		if at, ok := lost[a.arg]; ok {
			mean += float64(a.at-at) / 1e6 / float64(len(lost))
		}
	}
	want := rtt + gap*(1-math.Exp(-rto/gap))
	if tolerance := 3 * gap / math.Sqrt(float64(len(lost))); math.Abs(mean-want) > tolerance {
		t.Errorf("a loss costs %.1f ms, want %.1f ± %.1f", mean, want, tolerance)
	}
}

// With random latencies, delays and losses, every message arrives once and not before the time that Send returned.
// FIFO messages keep their order, and no message overtakes one that was due before it was sent.
func TestRecoveryKeepsOrder(t *testing.T) {
	cfg := plain()
	cfg.Loss, cfg.FastRetransmit, cfg.BytesPerSecond = 0.3, true, 1e6
	cfg.Latency[0][1] = rng.Exponential(5 * time.Millisecond)
	r, random := newRig(t, 1, cfg), rand.New(rand.NewPCG(3, 4))
	type message struct {
		sent, due event.Time
		fifo      bool
	}
	var all []message
	for key := range uint64(2000) {
		r.loop.RunUntil(r.loop.Now() + event.Time(random.IntN(4e6)))
		m := netsim.Parcel{Key: key, Arg: key, FIFO: key%2 == 0, Bytes: random.IntN(1000), Delay: time.Duration(random.IntN(1e7))}
		due, _ := r.sendCounting(m)
		all = append(all, message{r.loop.Now(), due, m.FIFO})
	}
	r.loop.Run()
	arrived := make([]bool, len(all))
	for _, a := range r.got {
		m := all[a.arg]
		if arrived[a.arg] || a.at < m.due {
			t.Fatalf("message %d, due at %v, arrives at %v or twice", a.arg, m.due, a.at)
		}
		arrived[a.arg] = true
		for i, earlier := range all[:a.arg] {
			if !arrived[i] && (earlier.fifo && m.fifo || earlier.due <= m.sent) {
				t.Fatalf("message %d %+v overtakes %d %+v", a.arg, m, i, earlier)
			}
		}
	}
	if len(r.got) != len(all) {
		t.Errorf("%d of %d messages arrived", len(r.got), len(all))
	}
}
