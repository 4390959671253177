package replication

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
)

// recoveryTimeouts is how many minimum election timeouts a shard may take to commit again after
// the last fault: a leader deposed at healing and two split votes, each up to two timeouts.
const recoveryTimeouts = 8

type dice struct{ *rng.Stream }

func (d dice) below(n int) int { return int(d.Uint64n(uint64(n))) }

func (d dice) upTo(limit time.Duration) time.Duration {
	return 1 + time.Duration(d.Uint64n(uint64(limit)))
}

func oneOf[T any](d dice, of ...T) T { return of[d.below(len(of))] }

// randomScenario draws a cluster and overlapping faults of every kind from a seed.
func randomScenario(seed int) (sc raftScenario, healed time.Duration) {
	d := dice{rng.Seed(seed).Stream("scenario")}
	timeout := oneOf(d, 50*time.Millisecond, 50*time.Millisecond, time.Second)
	sc = raftScenario{seed: rng.Seed(seed), election: timeout, replicas: oneOf(d, 1, 2, 3, 3, 3, 3, 4, 5, 5)}
	sc.nodes, sc.shards = sc.replicas+d.below(2), 1+d.below(2)
	sc.clients = sc.shards * (1 + d.below(4))
	sc.think = timeout/20 + d.upTo(timeout/2)
	if d.below(16) == 0 { // backlogs of more than one batch
		sc.clients, sc.think = 2*defaultBatch, timeout
	}
	sc.latency, sc.sync = rng.Exponential(d.upTo(timeout/50)), rng.Exponential(d.upTo(timeout/50))
	if d.below(3) > 0 {
		sc.snapshotEvery, sc.trailing = uint64(2+d.below(8*sc.clients)), uint64(1+d.below(10))
	}
	at, rewind := oneOf(d, 0, d.upTo(timeout/10), d.upTo(timeout)), timeout/2-1
	for range 1 + d.below(12) {
		w := randomWindow(d, &sc)
		w.at = at
		if w.jump < 0 { // stay within the bound that leases need
			w.jump = max(w.jump, -rewind)
			rewind += w.jump
		}
		sc.windows = append(sc.windows, w)
		healed = max(healed, w.at+w.length)
		at += oneOf(d, 0, d.upTo(timeout/10), d.upTo(timeout), d.upTo(3*timeout))
	}
	sc.stopAt = healed + recoveryTimeouts*timeout
	return sc, healed
}

// drawLog chooses how the log is written and sent. Half of the scenarios get the library's defaults.
func (sc *raftScenario) drawLog() {
	d := dice{sc.seed.Stream("log")}
	sc.blocking, sc.maxInFlight = true, 2
	if d.below(2) == 0 {
		sc.blocking, sc.maxInFlight = d.below(2) == 0, oneOf(d, 0, 0, 1, 2, 3, 128)
	}
}

func randomWindow(d dice, sc *raftScenario) faultWindow {
	timeout := sc.election
	w := faultWindow{
		kind:   oneOf(d, crash, crash, pause, slowDisk, clockJump, linkBoth, linkBoth, linkBoth, linkIn, linkOut),
		length: d.upTo(oneOf(d, timeout/20, timeout, 3*timeout, 8*timeout)),
		nodes:  []int{oneOf(d, theLeader, d.below(sc.nodes))},
	}
	for d.below(4) == 0 {
		w.nodes = append(w.nodes, d.below(sc.nodes))
	}
	switch w.kind {
	case slowDisk:
		w.factor = oneOf(d, 3.0, 10, 30)
	case clockJump:
		w.jump = oneOf(d, d.upTo(2*timeout), -d.upTo(timeout/2))
	case linkBoth, linkIn, linkOut:
		w.link = oneOf(d, cut, cut, cut,
			fault.LinkFault{Loss: d.Float64()},
			fault.LinkFault{Delay: d.upTo(2 * timeout)},
			fault.LinkFault{Duplicate: d.Float64()},
			fault.LinkFault{Loss: 0.2, Duplicate: 0.5, Delay: d.upTo(timeout / 4)})
		if d.below(3) == 0 { // the other nodes form a bridge
			w.peers = []int{d.below(sc.nodes)}
		}
	case crash, pause:
	}
	return w
}

// runRandomFaults adds progress after healing and determinism to the harness's checks of leases,
// log agreement and durability.
func runRandomFaults(t *testing.T, first, runs int, parallelSync bool) {
	var elections, transfers uint64
	for seed := first; seed < first+runs; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			sc, healed := randomScenario(seed)
			sc.parallelSync = parallelSync
			sc.drawLog()
			res := sc.run(t, nil)
			for s, acks := range res.acks {
				if !slices.ContainsFunc(acks, func(at event.Time) bool { return at > event.Time(healed) && at < event.Time(sc.stopAt) }) {
					t.Errorf("shard %d committed nothing between healing at %v and %v", s, healed, sc.stopAt)
				}
			}
			if late := res.end.Sub(event.Time(sc.stopAt)); late > recoveryTimeouts*sc.election {
				t.Errorf("the replicas caught up %v after the last request", late)
			}
			sc.shuffle = true
			if seed%5 == 0 {
				sc.dir = t.TempDir()
			}
			if again := sc.run(t, nil); again.digest != res.digest {
				t.Errorf("digest %s, and %s shuffled (data directory %q)", res.digest, again.digest, sc.dir)
			}
			elections += res.stats.Elections
			transfers += res.transfers
		})
	}
	t.Logf("%d elections, %d snapshot messages", elections, transfers)
	if runs > 10 && (elections == 0 || transfers == 0) {
		t.Error("the faults caused no election or no snapshot transfer")
	}
}

func TestRaftRandomFaults(t *testing.T) { runRandomFaults(t, 1, 12, false) }

func TestRaftRandomFaultsWithParallelSync(t *testing.T) { runRandomFaults(t, 13, 12, true) }
