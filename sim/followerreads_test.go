package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
)

const followerPath = "read-path=follower distribution=uniform "

// Follower reads must stay within the client's region, because every region has a client and a replica of each shard.
// A round trip within a region takes about 0.1 ms, compared with 32 ms to the nearest other region. One client in five
// is in the leader's region, so followers must serve four fifths of the reads.
func TestFollowerReadsStayInTheRegion(t *testing.T) {
	r := runSettings(t, followerPath+"protocol=mv2pl timestamps=oracle replication=quorum network=five-regions machines=5 replicas=5 shards=1 "+
		"clients=5 think=10ms read=1 ops=2 warmup=1100ms duration=1500ms")
	mustBeOK(t, r)
	f := r.FollowerReads
	if share := float64(f.AtFollowers) / float64(f.AtFollowers+f.AtLeaders); r.Latency.MaxNS > int64(5*time.Millisecond) || share < 0.78 || share > 0.82 {
		t.Errorf("the longest latency is %d ns, and reads are %+v", r.Latency.MaxNS, f)
	}
}

// A follower must redirect a read to the leader if the read's snapshot is newer than the follower's closed timestamp.
// The read then takes two round trips in total. This happens if the staleness bound is below two message delays: a
// closed timestamp takes at least three delays to reach the follower, whereas the read takes only one.
func TestLaggingFollowerRedirects(t *testing.T) {
	for staleness, slowest := range map[string]time.Duration{"15ms": 4 * delay, "40ms": 2 * delay} {
		r := runSettings(t, followerPath+onlyLinks+"protocol=si timestamps=clock replication=quorum initial-leaders=preset shards=1 clients=3 read=1 ops=1 duration=400ms staleness="+staleness)
		mustBeOK(t, r)
		if got := time.Duration(r.Latency.MaxNS); got != slowest || (r.FollowerReads.Redirected > 0) != (slowest > 2*delay) || r.AbortedAttempts > 0 {
			t.Errorf("staleness %s: the longest latency is %v, want %v; reads are %+v", staleness, got, slowest, r.FollowerReads)
		}
	}
}

// Audit transactions sum all accounts while transfers keep writing the accounts. Each audit must see a consistent
// snapshot. The greatest staleness of any read must be close to the bound of 20 ms, and must not exceed the bound.
// The lower limit of 14 ms allows for clock skew.
func TestFollowerReadsAreConsistentAndBounded(t *testing.T) {
	for _, settings := range []string{
		"protocol=mv2pl replication=raft",
		"protocol=si commit=parallel write-path=buffered pipeline=true",
		"protocol=si timestamps=clock clock-skew=1ms logic=node",
		"protocol=mv2pl timestamps=oracle commit=coordinator-log",
	} {
		r := runSettings(t, followerPath+"workload=bank workload-param=audit=0.3 keys=12 clients=6 staleness=20ms warmup=0s duration=100ms replication=quorum "+settings)
		mustBeOK(t, r)
		f := r.FollowerReads
		if got := time.Duration(f.StalenessMaxNS); got < 14*time.Millisecond || got > 20*time.Millisecond || f.AtFollowers == 0 {
			t.Errorf("%s: reads are %+v", settings, f)
		}
	}
}

func TestFollowerReadsUnderFaults(t *testing.T) {
	const base = followerPath + "protocol=mv2pl shards=1 clients=3 think=5ms keys=10 ops=1 update=0.2 staleness=30ms election-timeout=50ms rpc-timeout=10ms warmup=0s duration=300ms fault="
	// A follower that is cut off from its leader falls behind, and redirects reads. If a follower is down, its
	// client times out once, and then avoids the follower until the follower answers a keepalive.
	for fault, holds := range map[string]func(*reports.Result) bool{
		"partition:follower0/nodes@50ms+150ms": func(r *reports.Result) bool { return r.FollowerReads.Redirected > 10 && r.Aborts["rpc-timeout"] == 0 },
		"crash:follower0@50ms+150ms":           func(r *reports.Result) bool { return r.Aborts["rpc-timeout"] == 1 },
	} {
		r := runSettings(t, base+fault)
		if mustBeOK(t, r); !holds(r) || r.Isolation.Promised != "serializable" {
			t.Errorf("%s: reads are %+v, aborts %v, and the guarantee is %s", fault, r.FollowerReads, r.Aborts, r.Isolation.Promised)
		}
	}
}

// Each wait is at least twice the RPC timeout. With one client, a read waits only for its own service.
func TestHealthyReplicasDoNotTimeOut(t *testing.T) {
	const base = "protocol=si distribution=uniform read=1 ops=3 per-client=2 failure-detection=true rpc-timeout=20ms max-virtual-time=30s "
	for i, wait := range []string{
		"cpu-op=60ms cpus=1", "page-io=60ms", "cpu-message=40ms", "cpu-step=40ms", "fsync=60ms",
		"timestamps=oracle oracle-service=60ms cpu-message=40ms", "cpu-message=40ms shared-cpus=clients",
	} {
		for j, path := range []string{
			"read-path=follower clients=1",
			"read-path=follower clients=4 pipeline=true shards=6",
			"read-path=follower clients=3 pipeline=true logic=node",
			"read-path=follower clients=3 staleness=50ms keys=4 classes=reader:1;writer:1:rmw=1,ops=1",
			"read-path=read-index clients=3",
			"read-path=lease clients=3",
		} {
			if sampled := j == 0 && i < 3 || suite.Samples(t, 7, i, j); !sampled {
				continue
			}
			r := runOne(t, specOf(t, strings.Fields(base+wait+" "+path)...)[0])
			if r.Verdict != reports.VerdictOK || r.Aborts["rpc-timeout"] > 0 {
				t.Errorf("%s %s: verdict %s, aborts %v", wait, path, r.Verdict, r.Aborts)
			}
		}
	}
}

// Each client reads at its own replica, and the follower fails during the first read. Only that read must time out,
// even if the follower is back in time to answer the next keepalive.
func TestFailedFollowerTimesOutDuringASlowRead(t *testing.T) {
	const base = followerPath + "protocol=si shards=1 clients=3 read=1 ops=1 cpu-op=100ms rpc-timeout=20ms duration=300ms fault="
	for _, fault := range []string{"crash:follower0@50ms+200ms", "crash:follower0@50ms+1ms", "partition:follower0@50ms+200ms", "pause:follower0@50ms+200ms"} {
		r := runSettings(t, base+fault)
		if mustBeOK(t, r); r.Aborts["rpc-timeout"] != 1 {
			t.Errorf("%s: the aborts are %v, want one timeout", fault, r.Aborts)
		}
	}
}

func TestFollowerReadsAreRefused(t *testing.T) {
	for settings, reason := range map[string]string{
		"protocol=2pl":                                 "keeps no old versions",
		"protocol=mvto":                                "must see every read",
		"protocol=ssi":                                 "track or lock the reads",
		"protocol=si replicas=1":                       "no followers",
		"protocol=si replication=none":                 "no followers",
		"protocol=si timestamps=clock clock-skew=0.5s": "want more than 1s",
	} {
		r := specOf(t, strings.Fields("distribution=uniform "+settings)...)[0]
		r.ReadPath = "follower"
		if err := r.Validate(); err == nil || !strings.Contains(err.Error(), reason) {
			t.Errorf("%s: %v, want %q", settings, err, reason)
		}
	}
}
