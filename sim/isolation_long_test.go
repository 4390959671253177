//go:build long

package sim_test

import "testing"

func TestOnlineCheckAgreesOnAllWorkloads(t *testing.T) {
	compareOnlineCheck(t,
		[]string{"distribution=zipfian", "keys=200", "ops=4", "requests=1000"},
		[]string{"workload=smallbank", "distribution=uniform", "keys=40", "requests=1000"},
		[]string{"workload=tpcc", "requests=200"},
		[]string{"distribution=uniform", "keys=100", "ops=4", "duration=4s", "think=exp:50ms", "replication=raft", "fault=crash:leader0@300ms+2s"})
}
