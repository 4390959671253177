//go:build slow

package realcluster_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"interleave/experiments/measure"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/broken"
)

func isMeasurable(protocol string) bool {
	s := spec.New()
	must(0, s.Set("protocol", protocol))
	_, err := measure.Expand(s, false)
	return err == nil
}

// Replication is the same for all protocols, so these runs leave it out.
const reordered = " replicas=1 network=uniform:0s,300us "

func TestEveryProtocol(t *testing.T) {
	c, count := newCluster(t), 0
	for _, p := range txnproto.AllProtocols() {
		if strings.HasPrefix(p.Name, "broken-") || strings.HasPrefix(p.Name, "faulty-") || !isMeasurable(p.Name) {
			continue
		}
		count++
		sameMessages(t, c, "replicas=1 protocol="+p.Name+" "+everyOperation)
		passing(t, c, "protocol="+p.Name+reordered+everyOperation+" requests=50")
	}
	if count != 25 {
		t.Errorf("%d protocols can be measured, and the manual says 25", count)
	}
	for _, protocol := range []string{"2pl", "2pl-ordered", "mvto", "tictoc pipeline=true"} {
		for _, workload := range []string{"smallbank", "tpcc"} {
			settings := "workload=" + workload + " protocol=" + protocol
			sameMessages(t, c, "replicas=1 "+settings)
			passing(t, c, settings+reordered+"requests=50")
		}
	}
}

// Each way to execute an attempt is abandoned at arbitrary points. A branch that stayed behind would stall the run.
func TestOverloadPassesTheChecks(t *testing.T) {
	const overload = "requests=400 rate=300 clients=16 mpl=12 fault=surge=10:clients@100ms+100ms "
	c := newCluster(t)
	all := []string{"protocol=2pl workload=tpcc", "protocol=2pl-ordered workload=smallbank", "protocol=mvto workload=bank pipeline=true gc-interval=1ms"}
	for _, p := range txnproto.AllProtocols() {
		if p.Family != "test" && !strings.HasPrefix(p.Name, "broken-") && isMeasurable(p.Name) {
			all = append(all, "protocol="+p.Name+" "+everyOperation)
		}
	}
	var commits, abandoned uint64
	for i, deadline := 0, 15*time.Millisecond; i < len(all) || commits == 0 && deadline < patience; i++ {
		if i >= len(all) { // The machine is too busy to commit anything in time.
			deadline *= 2
		}
		settings := fmt.Sprint(all[i%len(all)], " deadline=", deadline)
		r := measured(t, c, overload+settings+reordered)
		if r.Verdict != result.VerdictOK || r.RecoveryVerdict() == "" {
			t.Errorf("%s: verdict %s (%s), recovery %q", settings, r.Verdict, r.Why, r.RecoveryVerdict())
		}
		commits += r.Committed
		abandoned += r.Aborts["deadline"]
	}
	if commits == 0 || abandoned == 0 {
		t.Errorf("%d attempts committed, and %d were abandoned", commits, abandoned)
	}
}

// A real run cannot choose its interleaving, so each protocol gets a workload that exposes its fault, and many seeds.
func TestEveryBrokenProtocolIsCaught(t *testing.T) {
	const phantoms = "keys=20 ops=4 scan=0.4 insert=0.4 update=0.2 workload-param=scan-length-max=64"
	const blindWrites = "keys=10 ops=3 update=1"
	// Some requests to prepare must arrive long after others.
	const writeSkew = "keys=8 ops=3 read=0.5 update=0.5 clients=24 retry=immediate pipeline=true network=lognormal:500us,1.5"
	workloads := map[string]string{
		"broken-2pl-no-range-locks": phantoms, "broken-to-no-range-reads": phantoms,
		"broken-occ-drops-readers": writeSkew, "broken-occ-no-pending-check": blindWrites,
		"broken-silo-unprotected": writeSkew, "broken-tictoc-no-agreement": "keys=6 ops=2",
		"broken-to-thomas-skips": blindWrites,
	}
	for _, name := range broken.Names() {
		if name == "broken-calvin-out-of-turn" && !isMeasurable(name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			for seed := range 100 {
				plan, config := planOf(fmt.Sprint("protocol=", name, reordered, cmp.Or(workloads[name], "keys=10 ops=4"), " seed=", seed))
				// A protocol that ignores the other shards can also deadlock, before it has violated isolation. The next
				// seed then takes over, as it does if a busy machine reaches this limit.
				config.StallTimeout = 3 * time.Second
				r := must(c.Run(plan, config))
				if r.Verdict == result.VerdictIsolation {
					t.Logf("run %d: %s", seed+1, r.Why)
					return
				}
			}
			t.Error("the isolation check has passed every run")
		})
	}
}
