package sim_test

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/spec"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/schedule"
)

// Requests for one row reach it nearly in the order in which they began, so they hardly ever wound. Under timestamp=count, a
// growing backlog takes new clients, whose first requests are older than all others.
func TestCountedAgesLetNewClientsWound(t *testing.T) {
	for timestamp, wounds := range map[string]bool{"request": false, "count": true} {
		r := runWith(t, "protocol=2pl-woundwait", "param=queue=fifo", "param=timestamp="+timestamp, "keys=1", "ops=1", "update=1",
			"shards=1", "network=1ms", "cpus=0", "rate=150", "clients=100", "warmup=0s", "requests=300", "extend=none")
		mustBeOK(t, r)
		if got := r.Aborts["wounded"] > 30; got != wounds {
			t.Errorf("timestamp=%s: aborts %v in 300 requests, want over 30: %t", timestamp, r.Aborts, wounds)
		}
	}
}

// timestampProtocols returns the given protocols that use timestamps. The inOrder parameter says that the timestamp
// source issues timestamps in real-time order, as the oracle does. If inOrder is false, the result also omits the
// protocols that cannot take their timestamps from clocks.
func timestampProtocols(t *testing.T, protocols []string, inOrder bool) []string {
	t.Helper()
	var names []string
	for _, name := range protocols {
		p, ok := txnproto.ProtocolNamed(name)
		if !ok {
			t.Fatalf("no protocol %s", name)
		}
		if p.Draws != 0 && (inOrder || p.OnClocks()) {
			names = append(names, name)
		}
	}
	return names
}

// clocked has settings under which the clock skew exceeds the duration of a transaction.
var clocked = [][]string{
	{"clock-skew=5ms"},
	{"clock-skew=20ms", "clock-catch-up=true"},
	{"clock-skew=2ms", "clock-drift=50000"},
}

// Clock skew causes aborts, but never violates the isolation level.
func TestSkewedClocksPreserveIsolation(t *testing.T) {
	protocols := testedProtocols(t)
	for j, replication := range []string{"none", "quorum", "raft"} {
		clocks := clocked
		if replication == "raft" {
			clocks = clocked[:1] // these runs are slow, so one configuration is enough
		}
		for i, c := range clocks {
			if !suite.Samples(t, 3, i, j) {
				continue
			}
			t.Run(fmt.Sprintf("%s/%d", replication, i), func(t *testing.T) {
				mixedWorkloads(t, timestampProtocols(t, protocols, false), append([]string{"replication=" + replication, "timestamps=clock"}, c...))
			})
		}
	}
}

// With a slow oracle, commits are decided long before they get their timestamps, and overtake each other. The
// isolation level must still hold.
func TestOraclePreservesIsolation(t *testing.T) {
	protocols := testedProtocols(t)
	for _, replication := range suite.Choose(t, []string{"quorum"}, []string{"none", "quorum", "raft"}) {
		t.Run(replication, func(t *testing.T) {
			mixedWorkloads(t, timestampProtocols(t, protocols, true), []string{"replication=" + replication, "timestamps=oracle", "oracle-service=exp:300us"})
		})
	}
}

// mixedWorkloads runs two workloads under each protocol. It runs the first workload twice, to check that the run is
// deterministic.
func mixedWorkloads(t *testing.T, protocols, settings []string) {
	t.Helper()
	settings = append(settings, "protocol="+strings.Join(protocols, ","), "clients=8", suite.Choose(t, "requests=60", "requests=150"), "warmup=10ms", "distribution=uniform")
	for _, s := range specOf(t, append(settings, "workload=ycsb", "keys=60", "ops=4", "scan=0.2", "insert=0.1", "update=0.4")...) {
		first := runOne(t, s)
		mustBeOK(t, first)
		mustRepeat(t, s, first)
	}
	for _, s := range specOf(t, append(settings, "workload=bank", "keys=40", "workload-param=audit=0.1")...) {
		mustBeOK(t, runOne(t, s))
	}
}

// Runs must pass their checks when leaders crash, whether timestamps come from clocks or from an oracle.
func TestTimestampsSurviveCrashes(t *testing.T) {
	protocols := testedProtocols(t)
	for _, source := range []string{"clock", "oracle"} {
		for _, protocol := range timestampProtocols(t, protocols, source == "oracle") {
			t.Run(source+"/"+protocol, func(t *testing.T) {
				spec := specOf(t, "protocol="+protocol, "workload=bank", "distribution=uniform", "keys=60", "workload-param=audit=0.05",
					"workload-param=audit-keys=5", "clients=8", "requests=300", "warmup=10ms", "crash=n1@50ms+100ms,n2@300ms+100ms",
					"election-timeout=100ms", "rpc-timeout=20ms", "timestamps="+source)[0]
				if source == "clock" {
					spec.ClockSkew = 5 * time.Millisecond
				} else if err := spec.Set("oracle-service", "exp:1ms"); err != nil { // the oracle is slow so that crashes hit commits that are waiting for it
					t.Fatal(err)
				}
				res := runOne(t, spec)
				mustBeOK(t, res)
				if res.Resources.Elections == 0 {
					t.Error("a node crashed, and nobody was elected")
				}
			})
		}
	}
}

// Under si, an operation waits until its node's clock has reached the snapshot timestamp. With exact clocks, no
// operation has to wait. With skew, the wait delays the clients whose clocks are fast.
func TestSnapshotsWaitForClocks(t *testing.T) {
	run := func(skew string) *reports.Result {
		res := runOne(t, specOf(t, "protocol=si", "replication=quorum", "distribution=uniform", "keys=10000", "requests=400", "timestamps=clock", "clock-skew="+skew)[0])
		mustBeOK(t, res)
		return res
	}
	if waited := run("0s").Breakdown[wire.PartTimestamp]; waited != 0 {
		t.Errorf("with exact clocks operations waited %v", waited)
	}
	res := run("10ms")
	if share := res.Breakdown.Share(wire.PartTimestamp); share < 0.1 {
		t.Errorf("with clocks 10 ms off operations waited %.3f of the time", share)
	}
	slow, fast := res.ClientGroups[0].Latency.P50NS, res.ClientGroups[3].Latency.P50NS
	if fast < slow+int64(3*time.Millisecond) {
		t.Errorf("median latency %v of slow clocks, %v of fast ones", time.Duration(slow), time.Duration(fast))
	}
}

// The time that a single client spends on timestamps is calculated by hand. Each timestamp takes a round
// trip and the oracle's service time.
func TestOracleLatencyOfSingleClient(t *testing.T) {
	const service = (70 + 2*5) * time.Microsecond // the oracle also receives the request and sends the reply
	asks := map[string]func(r *reports.Result) uint64{
		"to":          func(r *reports.Result) uint64 { return r.Committed },
		"mvto":        func(r *reports.Result) uint64 { return r.Committed },
		"2pl-waitdie": func(r *reports.Result) uint64 { return r.Committed },
		"2pl":         func(*reports.Result) uint64 { return 0 },
		"occ":         func(*reports.Result) uint64 { return 0 },
		"si":          func(r *reports.Result) uint64 { return r.Committed + wrote(r) },
		"ssi":         func(r *reports.Result) uint64 { return r.Committed + wrote(r) },
		"rc":          func(r *reports.Result) uint64 { return 3 * r.Committed }, // one snapshot for each of three statements
		"mv2pl":       func(r *reports.Result) uint64 { return r.Committed - wrote(r) + wrote(r) },
	}
	for protocol, count := range asks { // order: the cases are independent
		t.Run(protocol, func(t *testing.T) {
			share := []string{"read=0.7", "update=0.3"}
			if protocol == "rc" {
				share = []string{"read=1", "update=0"}
			}
			spec := specOf(t, "protocol="+protocol, "replication=none", "distribution=uniform", "clients=1", "shards=1", "machines=1", "replicas=1",
				"ops=3", share[0], share[1], "requests=200", "warmup=0s", "timestamps=oracle", "oracle-service=constant:70us", "cpu-message=5us")[0]
			res := runOne(t, spec)
			mustBeOK(t, res)
			n := count(res)
			asked, answered := messages(res, "timestamp"), messages(res, "timestamp-reply")
			if asked != n || answered != n {
				t.Fatalf("%d requests to the oracle and %d answers, by hand %d", asked, answered, n)
			}
			spent := time.Duration(res.Breakdown[wire.PartTimestamp])
			// A one-way delay is lognormal, with a median of 45 µs and a mean 2% higher. The sum of the
			// delays must be within five standard deviations of its mean.
			ways := float64(spent - time.Duration(n)*service)
			if protocol == "si" || protocol == "ssi" || protocol == "mv2pl" { // a coordinator pays for its two messages, too
				ways -= float64(wrote(res)) * 2 * 5_000
			}
			mean, dev := 45_900.0*2*float64(n), 9_300*math.Sqrt(2*float64(n))
			if math.Abs(ways-mean) > 5*dev {
				t.Errorf("ways to and from the oracle took %v, want %v ± %v", time.Duration(ways), time.Duration(mean), time.Duration(5*dev))
			}
			for _, s := range res.Resources.Stations {
				if s.Name != result.OracleStation {
					continue
				}
				if want := float64(n) * float64(service) / float64(res.WindowNS); math.Abs(s.Utilisation-want) > 1e-9 {
					t.Errorf("the oracle is busy %.6f, by hand %.6f", s.Utilisation, want)
				}
				return
			}
			if n > 0 {
				t.Error("the oracle is no station of the report")
			}
		})
	}
}

// wrote returns how many of a single client's requests wrote anything. Each of them made one log entry.
func wrote(r *reports.Result) uint64 { return r.Resources.LogEntries }

// With any number of clients, attempts cannot begin faster than the oracle issues timestamps. The test's upper limit
// has a margin for attempts that got their timestamp before the window opened.
func TestOracleIsABottleneck(t *testing.T) {
	res := runOne(t, specOf(t, "protocol=to", "replication=none", "distribution=uniform", "keys=1000000", "clients=64", "ops=2", "requests=2000",
		"timestamps=oracle", "oracle-service=constant:1ms")[0])
	mustBeOK(t, res)
	if res.Throughput > 1005 || res.Throughput < 950 {
		t.Errorf("%.0f commits/s behind an oracle that serves 1,000 requests/s", res.Throughput)
	}
	if share := res.Breakdown.Share(wire.PartTimestamp); share < 0.8 {
		t.Errorf("%.2f of the time is spent at the oracle, want nearly all", share)
	}
}

// A run is not stalled while its requests wait for a clock, the oracle, a slow disk or CPU, or a
// repeatedly retransmitted message.
func TestSlowServiceIsNoStall(t *testing.T) {
	for _, settings := range [][]string{
		{"protocol=si", "timestamps=clock", "clock-skew=3m"},
		{"protocol=to", "timestamps=oracle", "oracle-service=3m"},
		{"protocol=si", "timestamps=oracle", "oracle-service=3m", "clients=4"},
		// Leaders are preset, because an election with syncs this slow would exceed its time limit.
		{"protocol=2pl", "fsync=3m", "initial-leaders=preset"},
		{"protocol=2pl", "cpu-op=3m"},
		{"protocol=2pl", "loss=0.9", "initial-leaders=preset"},
		{"protocol=2pl", "bandwidth=30B"},
		{"protocol=2pl", "cpu-op=4s", "cpu-commit=40s", "distribution=zipfian", "requests=60"}, // few attempts get beyond their first operations
		{"protocol=2pl", "workload-param=op-think=4s", "ops=60", "clients=1"},                  // the whole request is slow, although each of its steps is short
		{"protocol=rc", "timestamps=oracle", "oracle-service=4s", "ops=60", "read=1", "update=0", "clients=1"},
	} {
		all := append([]string{"replication=quorum", "distribution=uniform", "requests=5", "max-virtual-time=100h"}, settings...)
		mustBeOK(t, runOne(t, specOf(t, all...)[0]))
	}
}

// If a run reaches max-virtual-time while its requests wait for clocks or for the oracle, the verdict's explanation
// must count the blocked operations, or the requests that wait for a timestamp.
func TestWaitForAClockIsAWait(t *testing.T) {
	for settings, want := range map[string]string{
		"protocol=si timestamps=clock clock-skew=40m":      "^reached --max-virtual-time 1m; outstanding requests: 24, blocked operations: [1-9][0-9]*$",
		"protocol=to timestamps=oracle oracle-service=10h": "; outstanding requests: 24, blocked operations: 0, requests waiting for a timestamp: 24$",
	} { // order: the cases are independent
		res := runOne(t, specOf(t, append(strings.Fields(settings), "replication=quorum", "distribution=uniform", "requests=5000000", "max-virtual-time=1m")...)[0])
		if ok, _ := regexp.MatchString(want, res.Why); !ok || res.Verdict != reports.VerdictVirtualTimeBound {
			t.Errorf("%s: %s, %s; want %s", settings, res.Verdict, res.Why, want)
		}
	}
}

// An error in a timestamp setting names the setting, its value and the allowed values.
func TestTimestampSettingsAreChecked(t *testing.T) {
	for _, c := range []struct {
		settings []string
		want     string
	}{
		{[]string{"protocol=ssi", "timestamps=clock"}, "timestamps: clock cannot be used with protocol ssi, which needs the timestamps of its snapshots in real-time order: want counter or oracle"},
		{[]string{"protocol=to", "timestamps=counter", "clock-skew=1ms"}, "clock-skew: 1ms has no effect with timestamps counter: want timestamps clock"},
		{[]string{"protocol=to", "timestamps=clock", "oracle-service=1ms"}, "oracle-service: 1ms has no effect with timestamps clock: want timestamps oracle"},
		{[]string{"protocol=to", "timestamps=clock", "clock-drift=50"}, "clock-drift: 50 has no effect with clock-skew 0s: want a clock-skew above 0s"},
		{[]string{"protocol=to", "timestamps=clock", "clock-catch-up=true,false"}, "clock-catch-up: true,false has no effect with clock-skew 0s"},
		{[]string{"protocol=to", "timestamps=sundial"}, `timestamps: "sundial" is unknown`},
		{[]string{"protocol=to", "timestamps=clock", "clock-skew=-1ms"}, `clock-skew: "-1ms" is not allowed`},
		{[]string{"protocol=to", "timestamps=clock", "clients=10000000"}, "max-virtual-time: 1h would overflow clock timestamps with 10000000 clients and clock-skew 0s: want at most 8m9"},
	} {
		if err := specError(c.settings...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v: %v, want %s", c.settings, err, c.want)
		}
	}
	runs := specOf(t, "protocol=to", "distribution=uniform", "timestamps=counter,clock,oracle", "clock-skew=1ms,10ms")
	var got []string
	for i := range runs {
		got = append(got, fmt.Sprint(runs[i].Timestamps, " ", runs[i].ClockSkew))
	}
	if want := "counter 0s, clock 1ms, clock 10ms, oracle 0s"; strings.Join(got, ", ") != want {
		t.Errorf("runs %s, want %s", strings.Join(got, ", "), want)
	}
	got = nil
	for _, r := range specOf(t, "protocol=to", "distribution=uniform", "timestamps=clock", "clock-skew=0s,1ms", "clock-drift=0,50", "clock-catch-up=true") {
		got = append(got, fmt.Sprint(r.ClockSkew, " ", r.ClockDrift, " ", r.ClockCatchUp))
	}
	if want := "0s 0 false, 1ms 0 true, 1ms 50 true"; strings.Join(got, ", ") != want {
		t.Errorf("runs %s, want %s", strings.Join(got, ", "), want)
	}
}

// A setting that has no effect under the protocol gets a note.
func TestSettingsWithoutEffectAreNoted(t *testing.T) {
	for settings, want := range map[string]string{
		"protocol=2pl timestamps=clock clock-skew=1ms":                   "ignored: --timestamps has no effect (no timestamps are needed); ignored: --clock-skew has no effect (no timestamps are needed)",
		"protocol=occ timestamps=oracle mix=c":                           "ignored: --timestamps has no effect (no timestamps are needed)",
		"protocol=2pl":                                                   "",
		"protocol=to timestamps=clock":                                   "",
		"protocol=calvin workload-param=wait=nowait":                     "calvin cannot honour NOWAIT, and so runs another workload; remove that clause",
		"protocol=calvin workload=queue workload-param=wait=skip-locked": "calvin cannot honour SKIP LOCKED, and so runs another workload; remove that clause",
		"protocol=2pl-ordered workload-param=wait=nowait":                "2pl-ordered cannot honour NOWAIT, and so runs another workload; remove that clause",
		"protocol=calvin":                                                "",
		"protocol=2pl workload-param=wait=nowait":                        "",
	} { // order: the cases are independent
		all := append(strings.Fields(settings), "logic=client", "replication=none", "commit=two-phase", "requests=60", "keys=60", "clients=2")
		if !strings.Contains(settings, "workload=") {
			all = append(all, "distribution=uniform")
		}
		res := runOne(t, specOf(t, all...)[0])
		mustBeOK(t, res)
		notes := note.Texts(slices.DeleteFunc(res.NoteDetails, func(n note.Note) bool { return n.Category == note.Departure }))
		if got := strings.Join(notes, "; "); got != want {
			t.Errorf("%s: notes %q, want %q", settings, got, want)
		}
	}
}

// An operation with NOWAIT fails immediately on a locked row if and only if the protocol declares WaitClauses. Under
// the other protocols, the run gets a note that the clause has no effect.
func TestWaitClausesMatchTheDeclaration(t *testing.T) {
	for _, p := range txnproto.Protocols() {
		if strings.HasPrefix(p.Name, "broken-") { // these may implement the clauses only in part
			continue
		}
		s, err := schedule.Parse("x=1 y=1; u1(x) w1(x=2) u2(x) nowait r1(y) c1 c2")
		if err != nil {
			t.Fatal(err)
		}
		out, err := stepwise.Run(p.Name, nil, s, stepwise.Options{})
		if err != nil {
			t.Fatal(err)
		}
		heeded := slices.ContainsFunc(out.Steps, func(s stepwise.Step) bool { return s.Reason == txnproto.CannotLock.String() })
		said := slices.ContainsFunc(out.Notes, func(n string) bool { return strings.Contains(n, "have no effect") })
		if heeded != p.WaitClauses || said == p.WaitClauses {
			t.Errorf("%s: wait clauses: registered %v, heeded %v, said to have no effect %v", p.Name, p.WaitClauses, heeded, said)
		}
	}
}

func specError(settings ...string) error {
	s := spec.New()
	for _, kv := range settings {
		name, value, _ := strings.Cut(kv, "=")
		if err := s.Set(name, value); err != nil {
			return err
		}
	}
	_, err := s.Expand()
	return err
}

// Clients are grouped into quartiles by clock offset. With fewer than four clients, each is a group.
func TestFewClientsHaveGroups(t *testing.T) {
	for clients, want := range map[string]int{"1": 1, "3": 3, "4": 4, "9": 4} { // order: the cases are independent
		res := runOne(t, specOf(t, "protocol=to", "replication=none", "distribution=uniform", "keys=1000", "requests=50", "timestamps=clock", "clock-skew=1ms", "clients="+clients)[0])
		mustBeOK(t, res)
		var done uint64
		for i := range res.ClientGroups {
			done += res.ClientGroups[i].Committed
		}
		if len(res.ClientGroups) != want || done != res.Committed {
			t.Errorf("%s clients: %d groups with %d of %d commits, want %d groups", clients, len(res.ClientGroups), done, res.Committed, want)
		}
	}
}
