package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

// diskOnlyClient has the settings of a single client whose transactions read and write four rows. Only the
// data disks and the CPUs take time.
var diskOnlyClient = []string{
	"protocol=2pl", "replication=none", "network=0s", "fsync=0s", "disk-bandwidth=0", "shards=1", "machines=1", "cpu-op=1ms", "cpu-commit=0s", "cpu-check=0s", "cpu-message=0s", "cpu-apply=0s", "cpu-step=0s",
	"clients=1", "distribution=uniform", "ops=4", "rmw=1", "warmup=0s", "requests=50", "page-io=10ms", "data-disks=0",
}

// The time that a transaction spends at the data disks and the CPUs must match the values calculated by hand from its
// operations.
func TestDataDisks(t *testing.T) {
	const ms = time.Millisecond
	for settings, want := range map[string]struct{ pages, cpu time.Duration }{
		"":                                 {40 * ms, 8 * ms},
		"page-writes=commit":               {80 * ms, 8 * ms},
		"page-writes=commit serve=granted": {80 * ms, 8 * ms},
		"buffer-hits=1":                    {0, 8 * ms},
		"page-writes=commit buffer-hits=1": {40 * ms, 8 * ms},
		"cpus=0":                           {40 * ms, 8 * ms},
		"workload-param=writes=last serve=granted": {40 * ms, 8 * ms},
		"pipeline=true": {10 * ms, 8 * ms}, // all pages are read in parallel
	} { // order: the cases are independent
		res := runOne(t, specOf(t, append(strings.Fields(settings), diskOnlyClient...)...)[0])
		mustBeOK(t, res)
		n := time.Duration(res.Committed)
		if got := res.Breakdown[wire.PartDataDisk] / n; got != want.pages {
			t.Errorf("%q: a request waits %v for data disks, want %v", settings, got, want.pages)
		}
		if got := res.Breakdown[wire.PartCPUService] / n; got != want.cpu {
			t.Errorf("%q: a request takes %v of a processor, want %v", settings, got, want.cpu)
		}
	}
}

// The data disk must limit Calvin to 12.5 transactions per second, whether the transactions execute at the client or
// at a node. Each transaction reads four pages and writes four pages, and the only disk takes 10 ms per page.
func TestCalvinWritesPages(t *testing.T) {
	for _, logic := range []string{"client", "node"} {
		res := runOne(t, specOf(t, strings.Fields("protocol=calvin replication=none shards=1 machines=1 clients=4 distribution=uniform "+
			"ops=4 rmw=1 page-io=10ms data-disks=1 warmup=1s requests=100 logic="+logic)...)[0])
		if res.Throughput < 12 || res.Throughput > 13 {
			t.Errorf("logic %s: %.1f transactions per second, want 12.5", logic, res.Throughput)
		}
	}
}

// With serve=granted, an operation uses the CPU and the data disk only after it is granted. An operation that is
// denied its lock therefore costs nothing.
func TestServeWhenGranted(t *testing.T) {
	run := func(serve string) *reports.Result {
		r := runOne(t, specOf(t, "protocol=2pl-nowait", "replication=none", "distribution=uniform", "keys=1", "ops=1", "rmw=1", "clients=10",
			"cpu-check=0s", "cpu-message=0s", "cpu-apply=0s", "cpu-step=0s", "page-io=5ms", "data-disks=0", "page-writes=commit", "requests=200", "serve="+serve)[0])
		mustBeOK(t, r)
		return r
	}
	if arrived, granted := run("arrived"), run("granted"); arrived.WastedWork < 0.3 || granted.WastedWork > 0.01 {
		t.Errorf("of the work, %v is wasted when operations are served as they arrive, and %v when they are granted", arrived.WastedWork, granted.WastedWork)
	}
}

// A node crashes while it serves granted operations, or while it writes pages before a vote. No
// acknowledged commit may be lost, and no transaction may stay blocked.
func TestDataDisksAndCrashes(t *testing.T) {
	for i, protocol := range []string{"2pl", "2pl-woundwait", "occ", "calvin"} {
		for j, logic := range []string{"client", "node"} {
			if !suite.Samples(t, 2, i, j) {
				continue
			}
			mustBeOK(t, runOne(t, specOf(t, "protocol="+protocol, "logic="+logic, "workload=bank", "distribution=uniform", "keys=60", "clients=8",
				"page-io=exp:300us", "data-disks=2", "buffer-hits=0.3", "page-writes=commit", "serve=granted",
				"crash=n1@20ms+300ms", "warmup=0s", "requests=150")[0]))
		}
	}
}

// Page writes delay a commit by a varying time after its validation. Transactions therefore reach the log in an
// order that differs from their validation order. The isolation level must still hold.
func TestPageWritesAtCommitKeepIsolation(t *testing.T) {
	protocols := testedProtocols(t)
	for i, protocol := range protocols {
		t.Run(protocol, func(t *testing.T) {
			for j, shards := range []string{"1", "2"} {
				if !suite.Samples(t, 2, i, j) {
					continue
				}
				mustBeOK(t, runWith(t, "protocol="+protocol, "shards="+shards, "distribution=uniform", "keys=30", "ops=3", "update=0.3", "rmw=0.3",
					"clients=8", "page-io=exp:5ms", "data-disks=0", "buffer-hits=0.9", "page-writes=commit", "warmup=100ms", suite.Choose(t, "requests=600", "requests=3000")))
			}
		})
	}
}
