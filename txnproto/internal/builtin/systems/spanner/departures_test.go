package spanner_test

import (
	"slices"
	"strings"
	"testing"
)

func TestDepartures(t *testing.T) {
	const (
		short   = "requests=40 extend=none clients=4 "
		regions = short + "replication=quorum network=three-zones distribution=uniform "
		raft    = "replication=raft distribution=uniform clients=2 duration=300ms election-timeout=50ms "
	)
	for settings, want := range map[string]string{
		contended:                             "",
		regions + "read=1":                    "strong reads",
		regions + "read=1 read-path=follower": "",
		regions + "read=0 update=1":           "",
		raft + "fault=crash:leader0@50ms":     "lease",
		raft + "fault=delay=1ms:nodes@50ms":   "",

		short + "replication=quorum workload=tpcc clients=16": "columns",
		short + "replication=quorum workload=tpcc clients=1":  "",

		short + "replication=quorum workload=tpcc clients=16 workload-param=warehouses=2 workload-param=conflicts=columns": "",
		short + "replication=quorum workload=tpcc clients=16 workload-param=warehouses=1 workload-param=variant=janus":     "",
	} {
		got := slices.DeleteFunc(mustPass(t, settings).Notes, func(note string) bool { return !strings.HasPrefix(note, "departure: spanner ") })
		if len(got) != min(len(want), 1) || want != "" && !strings.Contains(got[0], want) {
			t.Errorf("%s: departures %q, want %q", settings, got, want)
		}
	}
}
