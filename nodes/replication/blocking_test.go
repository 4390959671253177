package replication

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/nodes"
)

// commitTimes proposes one entry at each of the given times, to a shard of three replicas whose syncs take 300 µs and whose
// messages take 700 µs. It returns when the leader applies them.
func commitTimes(t *testing.T, blocking bool, maxInFlight int, prepare func(*quorumBench), proposals ...time.Duration) (times []time.Duration, waits nodes.LogWaits) {
	t.Helper()
	b := newQuorumBench(t, 3, false)
	b.q.cfg.blockingWrites, b.q.cfg.maxInFlight = blocking, maxInFlight
	g := &b.q.groups[0]
	for r := range g.replicas {
		g.replicas[r].window = newSendWindow(&b.q.cfg, &g.waits, 0, r, 0)
	}
	if prepare != nil {
		prepare(b)
	}
	for _, at := range proposals {
		b.loop.RunUntil(event.Time(at))
		b.propose(1)
	}
	b.loop.Run()
	for _, at := range b.times {
		times = append(times, time.Duration(at).Truncate(time.Microsecond)) // a connection delivers one message a nanosecond
	}
	return times, b.q.Stats().Waits
}

func TestLimitsOfTheLog(t *testing.T) {
	const us = time.Microsecond
	slowFollowers := func(b *quorumBench) {
		b.disks[1].SlowBy(4)
		b.disks[2].SlowBy(4)
	}
	for _, c := range []struct {
		name               string
		blocking           bool
		maxInFlight        int
		prepare            func(*quorumBench)
		proposals, want    []time.Duration
		pipeline, blockage time.Duration
	}{
		{name: "an idle log has no waits", blocking: true, maxInFlight: 2, proposals: []time.Duration{0}, want: []time.Duration{2000}},
		// The response to the first arrives at 2000, while the leader syncs the second from 1900 to 2200.
		{name: "a commit waits for the leader's sync", blocking: true, proposals: []time.Duration{0, 1900}, want: []time.Duration{2200, 3900}, blockage: 200},
		{name: "but not with asynchronous writes", proposals: []time.Duration{0, 1900}, want: []time.Duration{2000, 3900}},
		// The requests arrive at 1000, 1400 and 1800, and a follower's sync takes 1200.
		{
			name: "a follower syncs each request alone", blocking: true, prepare: slowFollowers,
			proposals: []time.Duration{0, 400, 800}, want: []time.Duration{2900, 4100, 5300}, blockage: 800 + 1600,
		},
		{name: "but several with asynchronous writes", prepare: slowFollowers, proposals: []time.Duration{0, 400, 800}, want: []time.Duration{2900, 4100, 4100}},
		// The third and the fourth are synced at 1100 and 1500, and leave together at 2000.
		{
			name: "the third request waits for the first response", blocking: true, maxInFlight: 2,
			proposals: []time.Duration{0, 400, 800, 1200}, want: []time.Duration{2000, 2400, 3700, 3700}, pipeline: 900 + 500,
		},
		{
			name: "without a pipeline, the second does", maxInFlight: 1,
			proposals: []time.Duration{0, 400, 800}, want: []time.Duration{2000, 3700, 3700}, pipeline: 1300 + 900,
		},
	} {
		for i := range c.want {
			c.proposals[i] *= us
			c.want[i] *= us
		}
		got, waits := commitTimes(t, c.blocking, c.maxInFlight, c.prepare, c.proposals...)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: committed at %v, want %v", c.name, got, c.want)
		}
		if waits.Pipeline != float64(c.pipeline*us) || waits.Blocking != float64(c.blockage*us) {
			t.Errorf("%s: waits %+v, want %d µs for the pipeline and %d µs for blocked replicas", c.name, waits, c.pipeline, c.blockage)
		}
	}
}

// A trigger sends one batch. Of 193 entries, the first two requests take 1 and 64, and the merged trigger 64 more. The
// last 64 wait for the commit timer.
func TestCommitTimerSendsTheRestOfABacklog(t *testing.T) {
	got, waits := commitTimes(t, true, 2, nil, make([]time.Duration, 1+3*defaultBatch)...)
	const idleFrom, trip = 2300 * time.Microsecond, 2*oneWay + diskTime
	if got[2*defaultBatch] != 2000*time.Microsecond+trip {
		t.Errorf("the third request is committed at %v", got[2*defaultBatch])
	}
	if timeout := got[3*defaultBatch] - trip - idleFrom; timeout < commitTimeout || timeout >= 2*commitTimeout {
		t.Errorf("the last request left after %v, want 50 to 100 ms", timeout)
	}
	if waits.MostUnsent != 2*defaultBatch || waits.Batch == 0 {
		t.Errorf("waits %+v, want two unsent batches and a wait for a full one", waits)
	}
}

// With three cases ready, each of the other two precedes the batch in half of the selects, and both in a third.
func TestSelectIsUniform(t *testing.T) {
	cfg, waits := &Config{Loop: event.New(), blockingWrites: true}, newLogWaits(0, 3)
	l := newLeaderLoop(cfg, 0, &waits)
	const n = 20_000
	var commits, verifies, both float64
	for index := range uint64(n) {
		l.startSync(0)
		l.onMajority(index)
		l.whenFree(func() {})
		committed, verify := l.unblock(index, true)
		if index > 0 && committed != (l.commit == index) {
			t.Fatalf("at %d, the commit index is %d although committed is %v", index, l.commit, committed)
		}
		if committed {
			commits++
		}
		if verify != nil {
			verifies++
		}
		if committed && verify != nil {
			both++
		}
	}
	if math.Abs(commits/n-0.5) > 0.02 || math.Abs(verifies/n-0.5) > 0.02 || math.Abs(both/n-1.0/3) > 0.02 {
		t.Errorf("shares %v, %v and %v, want 1/2, 1/2 and 1/3", commits/n, verifies/n, both/n)
	}
	l.whenFree(func() {})
	l.startSync(0)
	l.whenFree(func() {})
	if committed, verify := l.unblock(n, false); !committed || verify == nil {
		t.Error("without a batch, the loop must take the other cases")
	}
}

// The model and the library acknowledge every entry and every read at the same time, and count the same waits.
func TestModelEqualsLibrary(t *testing.T) {
	for seed := range suite.Choose(t, 20, 200) {
		d := dice{rng.Seed(seed).Stream("model")}
		unit := oneOf(d, 100*time.Microsecond, 30*time.Millisecond, 100*time.Millisecond)
		sc := raftScenario{
			seed: rng.Seed(seed), shards: 1 + d.below(3), replicas: oneOf(d, 1, 2, 3, 3, 3, 5), clients: oneOf(d, 3, 12, 300),
			latency: rng.Exponential(d.upTo(unit)), sync: rng.Exponential(d.upTo(unit)), think: d.upTo(4 * unit),
			parallelSync: d.below(4) == 0, snapshotEvery: 400, trailing: 50,
		}
		sc.nodes, sc.requests = sc.replicas+d.below(2), 100+3*sc.clients
		sc.reader = sc.replicas > 1 && d.below(3) == 0
		sc.drawLog()
		library := sc.run(t, nil)
		sc.quorum, sc.elected = true, true
		model := sc.run(t, nil)
		if !slices.Equal(library.latencies, model.latencies) || !slices.Equal(library.readLatencies, model.readLatencies) {
			t.Errorf("seed %d: the latencies differ: %+v", seed, sc)
		} else if a, b := fmt.Sprint(library.stats, library.messages), fmt.Sprint(model.stats, model.messages); a != b {
			t.Errorf("seed %d: the library counts %s, and the model %s", seed, a, b)
		}
	}
}
