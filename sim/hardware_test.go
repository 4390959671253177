package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports/finding"
	"interleave/txnproto/engine/wire"
)

const freeUpdate = "protocol=2pl distribution=uniform keys=1000000 ops=1 update=1 cpu-op=0s "

// A commit waits for a log write at the leader, and then for one at a follower.
func TestHardwareDelaysASingleClient(t *testing.T) {
	const alone = freeUpdate + "clients=1 think=1s requests=5 machines=3 replication=quorum "
	for _, c := range []struct {
		settings string
		part     wire.Part
		ms       float64
	}{
		{"fsync=10ms log-syncs=2 cpu-log=6ms", wire.PartDisk, 26},
		{"fsync=10ms log-syncs=2 cpu-log=6ms disk-sync=parallel", wire.PartReplication, 26},
		{"log-syncs=2 cpu-log=6ms shared-cpus=n2+n3:1", wire.PartReplication, 10}, // the followers take turns
		{"cpu-message=1ms shared-cpus=n1+n2", wire.PartCPUService, 4},
		{"cpu-message=1ms shared-cpus=clients", wire.PartCPUService, 8},
		{"cpu-message=1ms shared-cpus=clients logic=node", wire.PartCPUService, 4},
	} {
		r := runInMemory(t, alone+c.settings)
		wantNear(t, c.settings, float64(r.Breakdown[c.part])/float64(r.Committed), c.ms*float64(time.Millisecond))
	}
}

// By the utilization law, a saturated pool completes one transaction per service demand on each CPU.
func TestHardwareLimitsThroughput(t *testing.T) {
	// The clients complete their requests in waves, so the window must hold many more requests than there are clients.
	const saturated = freeUpdate + "clients=40 machines=3 shards=3 warmup=500ms requests=5000 "
	for _, c := range []struct {
		settings, station string
		want              float64
	}{
		{"shared-cpus=all cpus=2 cpu-op=1ms", "shared cpu", 2000},
		{"shared-cpus=all cpus=2 cpu-message=250us", "shared cpu", 1000},
		{"shared-cpus=clients:1 cpu-message=250us", "clients cpu", 1000},
		{"shared-cpus=n1+n2+n3:1 cpu-log=1ms log-syncs=2 log-batch=1", "n1+n2+n3 cpu", 1000},
	} {
		r := runInMemory(t, saturated+c.settings)
		wantNear(t, c.settings, r.Throughput, c.want)
		wantNear(t, c.station, stationNamed(t, r, c.station).Utilisation, 1)
	}
}

func TestHardwareKeepsTheModelOfRaftExact(t *testing.T) {
	const costs = "protocol=2pl distribution=uniform ops=3 warmup=0s requests=100 cpu-log=200us log-syncs=2 log-batch=4 "
	for _, settings := range []string{"shared-cpus=all fsync=0s", "disk-sync=parallel log-writes=async leader-sync=parallel"} {
		raft, quorum := runFlags(t, strings.Fields(costs+settings)), runFlags(t, strings.Fields(costs+settings+" replication=quorum"))
		mustBeOK(t, raft)
		if raft.Digest != quorum.Digest {
			t.Errorf("%s: the digests differ", settings)
		}
	}
}

// The queue for the clients' CPU is several RPC timeouts long.
func TestHardwareOfClientsCausesNoTimeouts(t *testing.T) {
	const slow = freeUpdate + "shared-cpus=clients:1 cpus=0 cpu-message=1ms clients=40 failure-detection=true rpc-timeout=20ms warmup=0s requests=100 "
	for _, settings := range []string{"", "logic=node", "protocol=si timestamps=oracle"} {
		r := runFlags(t, strings.Fields(slow+settings))
		mustBeOK(t, r)
		if r.AbortedAttempts > 0 {
			t.Errorf("%s: aborts %v", settings, r.Aborts)
		}
	}
}

func TestHardwareIsSharedFairlyUnderAdmissionControl(t *testing.T) {
	r := runInMemory(t, freeUpdate+"shared-cpus=all cpus=1 cpu-op=1ms cpu-message=5us machines=3 shards=3 logic=node admission=idle-cpu clients=30 requests=300")
	if worst := time.Duration(max(r.Latency.MaxNS, r.OldestNS)); worst > 60*time.Millisecond {
		t.Errorf("a request took %v, although all clients can have a turn in about 30ms", worst)
	}
}

func TestHardwareWithoutEffectIsReported(t *testing.T) {
	for settings, want := range map[string]string{
		"shared-cpus=n1+n2":       "--shared-cpus has no effect on nodes that the run lacks (n2)",
		"shared-cpus=n1":          "--shared-cpus has no effect",
		"shared-cpus=n1:2 cpus=3": "--cpus has no effect",
		"log-syncs=2":             "--log-syncs has no effect",
		"disk-sync=parallel":      "--disk-sync has no effect",
	} {
		r := runInMemory(t, freeUpdate+"cpu-op=1ms requests=10 "+settings)
		if !strings.Contains(strings.Join(r.Notes, "\n"), want) {
			t.Errorf("%s: the notes %q lack %q", settings, r.Notes, want)
		}
	}
}

// One thread applies 1,000 rows a second, and each of a node's replicas has its own.
func TestApplyingBeyondOneThreadIsNoted(t *testing.T) {
	for settings, want := range map[string]bool{"shards=1 rate=800": false, "shards=1 rate=1200": true, "shards=3 rate=2000": false} {
		r := runFlags(t, strings.Fields(freeUpdate+"replication=quorum cpus=16 cpu-apply=1ms warmup=10ms requests=600 "+settings))
		if hasNote(r, finding.ParallelApply) != want {
			t.Errorf("%s: notes %q", settings, r.Notes)
		}
	}
}
