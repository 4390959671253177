package sim_test

import (
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
)

// With any parameters, the locking protocols satisfy their isolation level and leak no state.
func TestLockingParameters(t *testing.T) {
	scans := "workload=ycsb keys=50 distribution=uniform ops=4 scan=0.3 insert=0.2 update=0.2 workload-param=delete=0.1 workload-param=scan-length-max=8 workload-param=undo=0.5"
	skewed := "workload=ycsb keys=100 distribution=zipfian theta=0.9 ops=6 rmw=0.3 read=0.4 workload-param=read-for-update=0.3 workload-param=undo=0.3"
	for _, c := range []struct{ protocol, workload string }{
		{"protocol=2pl param=2pl.detect=probe", skewed},
		{"protocol=2pl param=2pl.detect=probe param=2pl.victim=spare-hit", "workload=bank keys=10 distribution=uniform"},
		{"protocol=2pl param=2pl.granularity=auto param=2pl.escalate-after=3", scans},
		{"protocol=2pl-woundwait param=2pl-woundwait.granularity=auto param=2pl-woundwait.escalate-after=2", scans},
		{"protocol=2pl-waitdie param=2pl-waitdie.granularity=table param=2pl-waitdie.update-lock=u", skewed},
		{"protocol=2pl param=2pl.savepoint-locks=keep param=2pl.update-lock=u", skewed},
		{"protocol=2pl-nowait", scans},
		{"protocol=2pl-ordered", scans},
		{"protocol=2pl-ordered", skewed},
		{"protocol=2pl", scans + " workload-param=wait=skip-locked"},
		{"protocol=2pl-woundwait", skewed + " workload-param=wait=nowait"},
		{"protocol=2pl-waitdie", "workload=queue keys=80 workload-param=wait=block"},
		{"protocol=2pl", "workload=queue keys=80"},
	} {
		t.Run(c.protocol+"/"+strings.Fields(c.workload)[0], func(t *testing.T) {
			spec := specOf(t, strings.Fields(c.protocol+" "+c.workload+" replication=quorum clients=12 warmup=0s requests="+suite.Choose(t, "100", "400"))...)[0]
			first := runOne(t, spec)
			mustBeOK(t, first)
			if first.Committed == 0 {
				t.Errorf("nothing was committed\nrepeat it: %s", first.Command)
			}
			mustRepeat(t, spec, first)
		})
	}
}
