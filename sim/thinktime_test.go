package sim_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/txnproto/engine/wire"
)

func TestThinkTimeTakesEffectOrIsNoted(t *testing.T) {
	const (
		opThink    = " workload-param=op-think=40ms"
		rmwThink   = " workload-param=rmw-think=40ms"
		writeThink = " workload-param=writes=last workload-param=write-think=40ms"
	)
	for _, c := range []struct{ settings, note string }{
		{"ops=1 rmw=1" + opThink, "use --workload-param rmw-think=40ms)"},
		{"ops=1 rmw=1 workload-param=writes=atomic" + opThink, "rmw-think=40ms with writes=in-turn"},
		{"ops=1 rmw=1 workload-param=writes=last" + opThink, ""},
		{"ops=1 scan=1" + opThink, "op-think has no effect (every transaction has one operation)"},
		{"ops=2" + opThink, ""},
		{"classes=a:1:ops=1;b:1:ops=2" + opThink, ""},
		{"classes=a:1:op-think=0s" + opThink, "every class sets its own"},
		{"classes=a:1:ops=1,op-think=40ms;b:1", "op-think of class a has no effect"},
		{"workload=bank workload-param=audit=1" + opThink, "op-think has no effect"},
		{"workload=bank workload-param=audit=1 workload-param=audit-keys=2" + opThink, ""},
		{"read=1" + writeThink, "write-think has no effect"},
		{"update=1" + writeThink, "write-think has no effect"},
		{"ops=1 update=0.5" + writeThink, "write-think has no effect"},
		{"ops=2 update=0.5" + writeThink, ""},
		{"update=0.5" + rmwThink, "rmw-think has no effect"},
		{"ops=1 rmw=1" + rmwThink, ""},
		{"per-client=1 think=40ms", "--think has no effect"},
		{"workload=tpcc clients=1 per-client=1 workload-param=terminals=standard", "terminals=standard has no effect (each client"},
		{"workload=tpcc rate=10 requests=2 workload-param=terminals=standard", "terminals=standard has no effect (the loop is open)"},
	} {
		r := runOne(t, tinyRuns(t, []string{"2pl"}, c.settings)[0])
		noted := slices.ContainsFunc(r.Notes, func(n string) bool { return strings.HasPrefix(n, "ignored: ") && strings.Contains(n, c.note) })
		if paused := r.Breakdown.Share(wire.PartThink) > 0; noted != (c.note != "") || paused == noted {
			t.Errorf("%s: paused %v with the notes %q, want the note %q", c.settings, paused, r.Notes, c.note)
		}
	}
}

// One row that is locked for 40 ms at a time allows 25 commits per second. The commit adds about 1.3 ms.
func TestPauseUnderAnExclusiveLock(t *testing.T) {
	for _, clients := range []string{"1", "6"} {
		r := runOne(t, tinyRuns(t, []string{"2pl"}, "keys=1 ops=1 rmw=1 workload-param=rmw-think=40ms requests=50 clients="+clients)[0])
		if mustBeOK(t, r); r.Throughput < 23.5 || r.Throughput > 25 || r.AbortedAttempts > 0 {
			t.Errorf("%s clients: %v txn/s and %d aborts, want just under 25 and none", clients, r.Throughput, r.AbortedAttempts)
		}
	}
}

// A transaction of two read-modify-writes pauses within each and once between them, however it is executed.
func TestEveryExecutionModePauses(t *testing.T) {
	const settings = "clients=1 ops=2 rmw=1 requests=2 workload-param=rmw-think=200ms workload-param=op-think=200ms "
	protocols := suite.Choose(t, []string{"2pl", "2pl-ordered", "calvin"}, builtinProtocols())
	for _, mode := range []string{"logic=client", "logic=node", "pipeline=true", "write-path=buffered", "regions=three-zones"} {
		for _, run := range tinyRuns(t, protocols, settings+mode) {
			r := runOne(t, run)
			if mustBeOK(t, r); time.Duration(r.Latency.MeanNS)/(200*time.Millisecond) != 3 {
				t.Errorf("the latency is %v, want three pauses: %s", time.Duration(r.Latency.MeanNS), r.Command)
			}
		}
	}
}
