package leaderless_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

func expand(settings string) ([]spec.Run, error) {
	s := spec.New()
	if !strings.Contains(settings, "workload=") {
		settings = "distribution=uniform " + settings
	}
	for setting := range strings.FieldsSeq("extend=none " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			return nil, err
		}
	}
	return s.Expand()
}

func specOf(t *testing.T, settings string) spec.Run {
	t.Helper()
	runs, err := expand(settings)
	if err != nil {
		t.Fatal(err)
	}
	return runs[0]
}

func run(t *testing.T, settings string) *reports.Result {
	t.Helper()
	r, err := sim.Run(t.Context(), specOf(t, settings), sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}

// A world has a replica of each shard in each of its first n zones. Two more zones have only clients.
type world struct {
	n   int
	rtt [][]float64 // in milliseconds
}

func drawWorld(seed uint64, n int) world {
	random, w := rand.New(rand.NewPCG(seed, uint64(n))), world{n: n}
	for i := range n + 2 {
		w.rtt = append(w.rtt, slices.Repeat([]float64{0.2}, n+2))
		for j := range i {
			w.rtt[i][j] = float64(20 + random.IntN(200))
			w.rtt[j][i] = w.rtt[i][j]
		}
	}
	return w
}

func (w world) settings(protocol string) string {
	var rows []string
	for i, row := range w.rtt {
		rows = append(rows, fmt.Sprintf("z%d=%s", i, strings.ReplaceAll(strings.Trim(fmt.Sprint(row), "[]"), " ", "/")))
	}
	return fmt.Sprintf("protocol=%s network=rtt:%s nodes=%d replicas=%[3]d ", protocol, strings.Join(rows, ";"), w.n)
}

// nearest returns the replicas in order of their distance from a zone.
func (w world) nearest(zone int) (replicas []int) {
	for i := range w.n {
		replicas = append(replicas, i)
	}
	slices.SortStableFunc(replicas, func(a, b int) int { return int(w.rtt[zone][a] - w.rtt[zone][b]) })
	return replicas
}

// oneWay draws a latency, as docs/reference/cluster.md defines it.
func (w world) oneWay(random *rand.Rand, from, to int) float64 {
	return w.rtt[from][to] / 2 * math.Exp(0.05*random.NormFloat64())
}

// meanAnswerTimes returns, at index i, the mean time until i replicas have answered a zone.
func (w world) meanAnswerTimes(zone int) []float64 {
	const samples = 2000
	random, means, times := rand.New(rand.NewPCG(1, 1)), make([]float64, w.n+1), make([]float64, w.n)
	for range samples {
		for r := range times {
			times[r] = w.oneWay(random, zone, r) + w.oneWay(random, r, zone)
		}
		for i, d := range slices.Sorted(slices.Values(times)) {
			means[i+1] += d / samples
		}
	}
	return means
}

// tapirQuorum has ⌈3f/2⌉+1 for 2f+1 replicas.
var tapirQuorum = map[int]int{3: 3, 5: 4}

func eachWorld(t *testing.T, seeds uint64, test func(t *testing.T, w world, seed uint64)) {
	for _, n := range []int{3, 5} {
		for seed := range seeds {
			t.Run(fmt.Sprint(n, " replicas, seed ", seed), func(t *testing.T) { test(t, drawWorld(seed, n), seed) })
		}
	}
}

// With the round trips to the replicas d(1) ≤ … ≤ d(n), TAPIR reads r rows in r·d(1) and prepares in d(q). Janus agrees in
// d(n) and executes in d(1). The slow path adds a round trip to a majority.
func TestLatencyOfEachPath(t *testing.T) {
	eachWorld(t, suite.Choose[uint64](t, 2, 4), func(t *testing.T, w world, seed uint64) {
		const reads = 3
		zone := int(seed+1) % (w.n + 2)
		d := w.meanAnswerTimes(zone)
		read := w.rtt[zone][w.nearest(zone)[0]]
		for protocol, fast := range map[string]float64{"tapir": reads*read + d[tapirQuorum[w.n]], "janus": d[w.n] + d[1]} {
			for path, want := range map[string]float64{"fast": fast, "slow": fast + d[w.n/2+1]} {
				r := run(t, w.settings(protocol)+fmt.Sprintf("param=path=%s client-zones=z%d shards=1 clients=1 ops=%d rmw=1 requests=200 warmup=0s", path, zone, reads))
				got := float64(r.Latency.MeanNS) / 1e6
				if t.Logf("%s, %s path: %.1f ms for %.1f ms", protocol, path, got, want); math.Abs(got/want-1) > 0.03 {
					t.Errorf("%s, %s path: latency %.1f ms, want %.1f ms", protocol, path, got, want)
				}
			}
		}
	})
}

// All replicas are 100 ms from the client. Each round of the testbed's TPC-C takes that long, and so does a prepare of TAPIR.
// Janus needs two more round trips, to agree and to execute.
func TestRoundsOfJanusTPCC(t *testing.T) {
	const settings = "network=rtt:a=0.2/1/1/100;b=1/0.2/1/100;c=1/1/0.2/100;far=100/100/100/0.2 client-zones=far nodes=3 replicas=3 shards=2 " +
		"workload=tpcc workload-param=variant=janus workload-param=warehouses=2 pipeline=true clients=1 think=1s requests=40 warmup=0s "
	for class, rounds := range map[string]float64{"new-order": 1, "payment": 2.6, "order-status": 2.6, "delivery": 3, "stock-level": 3} {
		for protocol, commit := range map[string]float64{"tapir": 1, "janus": 2} {
			r := run(t, settings+fmt.Sprintf("protocol=%s workload-param=transactions=%s=1", protocol, class))
			if got := float64(r.Latency.MeanNS) / 100e6; math.Abs(got-rounds-commit) > 0.2 {
				t.Errorf("%s, %s: %.2f round trips, want %.1f", protocol, class, got, rounds+commit)
			}
		}
	}
}

// Each round has a request and an answer at every replica. TAPIR has four on either path, and Janus two or three.
func TestMessagesOfACommit(t *testing.T) {
	eachWorld(t, 1, func(t *testing.T, w world, _ uint64) {
		for _, c := range []struct {
			protocol, path string
			rounds, reads  int
		}{{"tapir", "fast", 4, 2}, {"tapir", "slow", 4, 2}, {"janus", "fast", 2, 0}, {"janus", "slow", 3, 0}} {
			for shards := 1; shards <= 2; shards++ { // With two keys in all, each shard has one of them.
				s := specOf(t, w.settings(c.protocol)+fmt.Sprintf("param=path=%s shards=%d placement=range keys=2 ops=2 rmw=1", c.path, shards))
				counts, err := sim.Explain(t.Context(), s)
				if want := 2*c.reads + 2*c.rounds*w.n*shards; err != nil || counts.Messages != want || counts.LogEntries != 0 {
					t.Errorf("%v on %d shards: %d messages and %d log entries, want %d and none; error %v", c, shards, counts.Messages, counts.LogEntries, want, err)
				}
			}
		}
	})
}

// TestShareOfTheFastPath predicts how often this happens.
func TestRivalsCauseTheSlowPath(t *testing.T) {
	for _, protocol := range []string{"tapir", "janus"} {
		r := run(t, drawWorld(0, 5).settings(protocol)+"client-zones=z5+z6 shards=1 clients=8 think=exp:200ms keys=10 ops=1 rmw=1 requests=300 warmup=0s")
		if c := r.ProtocolExtra; c["slow-path-commits"] == 0 || c["fast-path-commits"] == 0 {
			t.Errorf("%s: counters %v, want commits on both paths", protocol, c)
		}
	}
}

// A minority of the replicas may be missing, but only the slow path is left then.
func TestCommitsContinueWithoutAMinority(t *testing.T) {
	for _, protocol := range []string{"tapir", "janus"} {
		for _, fault := range []string{"crash:n1@0s", "kill:n2@0s", "partition:n3@0s+5s"} {
			r := run(t, "protocol="+protocol+" clients=4 think=10ms rpc-timeout=200ms warmup=0s duration=1s fault="+fault)
			if fast := r.ProtocolExtra["fast-path-commits"]; fast != 0 || r.Committed < 100 {
				t.Errorf("%s under %s: %d commits, %d on the fast path: want at least 100, and none", protocol, fault, r.Committed, fast)
			}
		}
	}
}

func TestRecoveryIsRefused(t *testing.T) {
	for _, protocol := range []string{"tapir", "janus"} {
		for _, fault := range []string{"fault=crash:n1@1s+1s", "fault=kill:leader0@1s+1s", "fault=client-death:c1@1s+1s", "crash=n1@1s+1s"} {
			if _, err := expand("protocol=" + protocol + " " + fault); err == nil || !strings.Contains(err.Error(), "has no recovery protocol") {
				t.Errorf("%s with %s: got %v, want a refusal", protocol, fault, err)
			}
		}
	}
}

func TestOutageWithoutAMajorityLastsToTheEnd(t *testing.T) {
	for _, protocol := range []string{"tapir", "janus"} {
		r, err := sim.Run(t.Context(), specOf(t, "protocol="+protocol+" clients=2 think=20ms duration=20s fault=crash:n1+n2@1s"), sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := time.Duration(r.Availability.UnavailableNS).Round(time.Second); got != 19*time.Second {
			t.Errorf("%s: unavailable for %v, want 19s", protocol, got)
		}
	}
}

// The model of Raft charges no page writes at followers, so more replicas must not add any here either.
func TestPagesAreWrittenOnce(t *testing.T) {
	for _, protocol := range []string{"tapir", "janus"} {
		r := run(t, "protocol="+protocol+" clients=1 ops=2 update=1 page-io=1ms per-client=50")
		at := slices.IndexFunc(r.Costs, func(b result.CostBound) bool { return strings.Contains(b.String(), "page writes") })
		if got, want := time.Duration(r.Costs[at].Charged), 50*2*time.Millisecond; got != want {
			t.Errorf("%s: %v of page writes, want %v", protocol, got, want)
		}
		run(t, "protocol="+protocol+" clients=1 ops=1 rmw=1 page-io=exp:1ms per-client=500") // The cost check bounds their sum.
	}
}

func TestPlacementListsShards(t *testing.T) {
	got := run(t, "protocol=tapir network=five-regions shards=2 requests=20 warmup=0s").Zones.Placement
	if len(got) != 2 || len(got[0].Zones) != 3 || len(got[1].Zones) != 3 {
		t.Errorf("placement %v, want two shards of three replicas", got)
	}
}

// Lost messages make a client avoid the replicas that run. It must return to them, although a dead one refuses it at once.
func TestClientReturnsToAvoidedReplicas(t *testing.T) {
	run(t, "protocol=tapir clients=8 think=50ms fault=loss=0.3:all@100ms+4s,kill:n2@200ms rpc-timeout=500ms duration=6s warmup=0s")
}
