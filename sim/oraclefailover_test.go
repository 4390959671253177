package sim_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/result"
)

const (
	standbyElection, standbyRPC = 100 * time.Millisecond, 20 * time.Millisecond

	withStandbys = "timestamps=oracle distribution=uniform ops=2 clients=3 think=10ms duration=1s election-timeout=100ms rpc-timeout=20ms " +
		"network=rtt:a=0.1/1/1;b=1/0.1/1;c=1/1/0.1 "
)

func oracleFailovers(r *reports.Result) []result.Failover {
	return slices.DeleteFunc(slices.Clone(r.Availability.Failovers), func(f result.Failover) bool { return f.Shard != "oracle" })
}

func progressStatus(r *reports.Result) string {
	return string(r.Checks[slices.IndexFunc(r.Checks, func(c result.Check) bool { return c.Name == "progress" })].Status)
}

// A standby must take over from the failed oracle, because no fault heals during the measurement. The protocols
// differ in who requests timestamps from the oracle. Under wound-wait, only clients do. Under si, coordinators do
// too. Under percolator, clients also request a timestamp when they commit.
func TestOracleFailsOver(t *testing.T) {
	for i, protocol := range []string{"2pl-woundwait", "si", "percolator"} {
		for j, fault := range []string{"crash:service=oracle", "pause:service=oracle", "partition:service=oracle", "crash:zone=a", "pause:zone=a", "partition:zone=a"} {
			if !suite.Samples(t, 3, i, j) {
				continue
			}
			r := runSettings(t, withStandbys+"leaders=a+b+c client-zones=b+c protocol="+protocol+" fault="+fault+"@200ms")
			mustBeOK(t, r)
			failovers, outage := oracleFailovers(r), time.Duration(r.Availability.UnavailableNS)
			if len(failovers) != 1 || failovers[0].From != "oracle" || !strings.HasPrefix(failovers[0].To, "oracle standby ") {
				t.Fatalf("%s, %s: failovers %+v, want one to a standby", protocol, fault, failovers)
			}
			// The outage can be shorter than the election timeout, because the timeout runs from the last heartbeat.
			// That heartbeat precedes the fault by up to a tenth of the timeout. The upper bound leaves time for two
			// retransmitted timestamp requests: one by the client and one by a coordinator.
			if outage < standbyElection*9/10 || outage > 2*standbyElection+3*standbyRPC || progressStatus(r) != "passed" {
				t.Errorf("%s, %s: unavailable for %v, progress %s", protocol, fault, outage, progressStatus(r))
			}
		}
	}
}

// Before the oracle's new leader issues a timestamp, it must make a new range of timestamps durable on a majority.
// After the crash, that majority includes the slow disk in zone c.
func TestOracleReplicatesItsRange(t *testing.T) {
	const slowSync = 300 * time.Millisecond
	r := runSettings(t, withStandbys+"protocol=to read=1 fsync=3ms fault=slow-disk=100:zone=c@150ms,crash:service=oracle@200ms")
	mustBeOK(t, r)
	failovers, outages := oracleFailovers(r), r.Availability.Outages
	if len(failovers) != 1 || len(outages) != 1 {
		t.Fatalf("failovers %+v and outages %+v, want one of each", failovers, outages)
	}
	if wait := time.Duration(outages[0].ToNS - failovers[0].ElectedNS); wait < slowSync || wait > slowSync+2*standbyRPC {
		t.Errorf("service resumes %v after the election, want a sync of %v and a repeated request", wait, slowSync)
	}
}

func TestOracleNeedsMajority(t *testing.T) {
	const twice = "fault=crash:service=oracle@100ms+800ms,crash:service=oracle@400ms+500ms"
	for settings, wantService := range map[string]bool{
		twice:                                    false,
		twice + " replicas=5 machines=5":         true,
		"fault=crash:service=oracle@100ms+800ms": true,
		"fault=crash:service=oracle@100ms+800ms replicas=1":             true,
		"fault=crash:service=oracle@100ms+800ms service-failover=false": false,
		// The standbys can still reach the oracle, so none of them takes over.
		"fault=partition:service=oracle/clients@100ms+800ms": false,
	} {
		r := runSettings(t, withStandbys+"protocol=to "+settings)
		mustBeOK(t, r)
		const probe = int64(800 * time.Millisecond)
		if out := slices.ContainsFunc(r.Availability.Outages, func(o result.Outage) bool { return o.FromNS < probe && probe < o.ToNS }); out == wantService {
			t.Errorf("%s: outages %+v, want service at 800 ms: %v", settings, r.Availability.Outages, wantService)
		}
	}
}

// Once a client or coordinator has found the oracle's new leader, it must stop sending each timestamp request to all
// three of the oracle's machines.
func TestOracleCallersKeepTheNewLeader(t *testing.T) {
	r := runSettings(t, withStandbys+"protocol=si update=1 warmup=400ms fault=crash:service=oracle@50ms")
	if asked, answered := messages(r, "timestamp"), messages(r, "timestamp-reply"); answered < 100 || asked > answered+3 {
		t.Errorf("%d requests for %d timestamps", asked, answered)
	}
}

func TestLastingLossNamesTheOracle(t *testing.T) {
	r := runSettings(t, "protocol=to timestamps=oracle distribution=uniform ops=1 read=1 clients=2 think=2ms duration=2s election-timeout=100ms rpc-timeout=20ms "+
		"network=rtt:a=0.1/8/8;b=8/0.1/8;c=8/8/0.1 leaders=a client-zones=a fault=crash:service=oracle@500ms+300ms")
	if loss := r.Availability.LastingLoss; loss == nil || !strings.HasSuffix(loss.Cause, "instead of a") || !strings.Contains(loss.Cause, "the oracle runs in") {
		t.Errorf("lasting loss %+v, want one that names the oracle's zone", loss)
	}
}
