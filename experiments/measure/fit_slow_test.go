//go:build slow

package measure

import (
	"testing"
	"time"
)

// With 32 CPUs no probe saturates them, so only the measured CPU time tells work from waiting.
func TestProbesFindTheCostsOfIdleCPUs(t *testing.T) {
	s, cluster := studyOf(t, "protocol: to, clients: [2, 12], duration: 1s, network: 0s, fsync: 0s")
	s.Slices, cluster.cpus = 1, 32
	must(0, s.Predict(must(s.Probe())))
	wantCosts(t, s, cluster)
}

func TestProbesTellWakeupsFromMessages(t *testing.T) {
	s, cluster := studyOf(t, "protocol: to, clients: 32, duration: 1s, network: 0s, fsync: 0s")
	s.Slices, cluster.cpus = 1, 1
	cluster.network, cluster.fsync, cluster.logWrite = time.Microsecond, 15*time.Microsecond, 150*time.Microsecond
	cluster.message, cluster.wakeup = 7*time.Microsecond, 40*time.Microsecond
	must(0, s.Predict(must(s.Probe())))
	run := must(s.Spec.Expand())[0]
	if !near(run.CPUWakeup, cluster.wakeup, 0.25) || !near(run.CPUMessage, cluster.message, 0.25) {
		t.Errorf("fitted %s", run.Command())
	}
}

func TestFitFollowsTheMachineDuringTheRows(t *testing.T) {
	s, cluster := studyOf(t, "protocol: to, clients: 2, duration: 100ms, warmup: 10ms, network: 0s, fsync: 0s")
	s.Slices = 1
	fit := must(s.Probe())
	cluster.logWrite *= 2
	measureAll(s, fit)
	if run := must(s.Spec.Expand())[0]; !near(run.CPULog, cluster.logWrite, 0.25) {
		t.Errorf("fitted %s", run.Command())
	}
}
