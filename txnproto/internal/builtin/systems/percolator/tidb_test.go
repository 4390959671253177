package percolator_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
)

const hotRow = "replication=quorum keys=1 ops=1 read=0 rmw=1 clients=16 requests=200 extend=none warmup=0s "

func TestHotRow(t *testing.T) {
	for settings, wantAborts := range map[string]bool{
		tidb:                                  false,
		tidb + "rmw=0 update=1":               false,
		tidb + "pipeline=true logic=node":     false,
		retrying:                              false,
		"":                                    true,
		pessimistic:                           true,
		retrying + "version=0.4.0":            true,
		tidb + "param=statement-retry=false ": true,
	} {
		r := run(t, hotRow+settings)
		if aborts, retries := len(r.Aborts) > 0, r.ProtocolExtra["locked-with-conflict"] > 0; aborts != wantAborts || retries == wantAborts {
			t.Errorf("aborts %v, statement retries: %v: %s", r.Aborts, retries, r.Command)
		}
	}
}

func TestTiDBLatencyInMessageDelays(t *testing.T) {
	const timestamp, read, lock, write = 2, 2, 2, 2 + 2
	const async, twoPhase = timestamp + write, write + timestamp + write
	for settings, want := range map[string]time.Duration{
		"":               timestamp + 2*lock + async,
		"rmw=0 update=1": timestamp + 2*lock + async,
		"rmw=0 read=1":   timestamp + 2*read,
		"pipeline=true":  timestamp + lock + async,

		"rmw=0 workload-param=read-for-update=1": timestamp + 2*lock + async,

		"param=async-commit-keys=2":                         timestamp + 2*lock + async,
		"param=async-commit-keys=1":                         timestamp + 2*lock + twoPhase,
		"param=async-commit-keys=1 shards=1":                timestamp + 2*lock + timestamp + write,
		"param=async-commit-keys=1 param=pessimistic=false": timestamp + 2*read + twoPhase,
	} {
		r := run(t, tidb+delaysOnly+transfer+"clients=1 replication=quorum "+settings)
		if got := time.Duration(r.Latency.MeanNS); got.Round(delay/10) != want*delay {
			t.Errorf("%s: latency %v, want %d delays", settings, got, want)
		}
	}
}

// Two clients start together and, with this seed, lock in the same order. The second gets its lock
// reply when the first learns of its commit.
func TestCostOfRetry(t *testing.T) {
	const timestamp, lock, write = 2, 2, 2 + 2
	const first = timestamp + lock + timestamp + write
	for settings, retry := range map[string]time.Duration{
		"keys=1 ops=1":               timestamp,
		"keys=1 ops=1 pipeline=true": timestamp,
		"keys=2 ops=2 pipeline=true": timestamp + lock,
	} {
		r := run(t, tidb+delaysOnly+"replication=quorum shards=1 read=0 rmw=1 clients=2 per-client=1 seed=4 "+settings)
		got, want := time.Duration(r.Latency.MaxNS), first+retry+timestamp+write
		if got.Round(delay) != want*delay || len(r.Aborts) > 0 {
			t.Errorf("latency %v after aborts %v, want %d delays after none: %s", got, r.Aborts, want, r.Command)
		}
	}
}

// A leader's log write overlaps with replication, so a commit waits for one fsync, not two.
func TestLeaderSyncsInParallel(t *testing.T) {
	const fsync = 100 * time.Millisecond
	r := run(t, tidb+transfer+"clients=1 replication=quorum shards=1 fsync=100ms warmup=0s")
	if got := time.Duration(r.Latency.MeanNS); got.Round(fsync/10) != fsync {
		t.Errorf("latency %v, want one fsync of %v", got, fsync)
	}
}

// With this seed both clients lock in the same order, so the second waits for the think time of the first.
func TestLockWaitTimeout(t *testing.T) {
	for think, want := range map[string]uint64{"49s": 0, "51s": 1} {
		r := run(t, tidb+"replication=quorum keys=2 ops=2 read=0 rmw=1 clients=2 per-client=1 warmup=0s seed=4 workload-param=op-think="+think)
		if got := r.Aborts["lock-timeout"]; got != want {
			t.Errorf("%d lock timeouts, want %d: %s", got, want, r.Command)
		}
	}
}

// lockingAndReadOnly has no transaction that mixes plain reads with locks.
const lockingAndReadOnly = "replication=quorum clients=8 keys=6 extend=none warmup=0s " +
	"classes=writer:2:ops=3,read=0,read-for-update=0.4,rmw=0.4,update=0.2;reader:1:ops=4,read=1,update=0 "

func TestIsolationUnderRetry(t *testing.T) {
	const mixed = "replication=quorum clients=8 keys=6 ops=3 read=0.5 rmw=0.5 requests=200 extend=none warmup=0s "
	for settings, want := range map[string]string{
		tidb + mixed:     "read-committed",
		retrying + mixed: "read-committed",
		tidb + mixed + "param=statement-retry=false":             "snapshot",
		tidb + lockingAndReadOnly + "requests=200":               "serializable",
		tidb + lockingAndReadOnly + "requests=200 pipeline=true": "serializable",
	} {
		r := run(t, settings)
		if iso := r.Isolation; iso.Found != want || want != "serializable" && iso.Promised != want {
			t.Errorf("found %s and guaranteed %s, want %s: %s", iso.Found, iso.Promised, want, r.Command)
		}
	}
}

func departs(r *reports.Result, text string) bool {
	return slices.ContainsFunc(r.Notes, func(n string) bool { return strings.HasPrefix(n, "departure: ") && strings.Contains(n, text) })
}

func TestDepartures(t *testing.T) {
	const (
		contended  = "replication=quorum clients=8 keys=4 ops=2 read=0 rmw=1 requests=100 extend=none warmup=0s "
		alone      = delaysOnly + transfer + "clients=1 "
		deliveries = "workload=tpcc workload-param=warehouses=1 replication=quorum clients=16 requests=200 extend=none warmup=0s "
		death      = hotRow + "replication=raft fault=client-death:c0@10ms+100ms "
	)
	for _, c := range []struct{ text, with, without string }{
		{"TiDB's reads back off", tidb + contended + "read=0.5 rmw=0.5", tidb + contended},
		{"in the paper, reads back off", contended, retrying + contended},
		{"the primary first", alone, alone + "shards=1"},
		{"sends every write", pessimistic + alone, retrying + alone},
		{"multi-row statement", tidb + contended + "pipeline=true", tidb + contended},
		{"in a deadlock", tidb + contended, tidb + hotRow},
		{"already gone", tidb + deliveries, tidb + hotRow + "rmw=0 update=0.5 workload-param=delete=0.5"},
		{"dead client", tidb + death, death},
	} {
		if r := run(t, c.with); !departs(r, c.text) {
			t.Errorf("no departure %q: %s", c.text, r.Command)
		}
		if r := run(t, c.without); departs(r, c.text) {
			t.Errorf("departure %q: %s", c.text, r.Command)
		}
	}
	if r := run(t, tidb+alone); departs(r, "") {
		t.Errorf("notes %q, want no departure without contention", r.Notes)
	}
}
