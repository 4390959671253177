package foundationdb_test

import (
	"slices"
	"strings"
	"testing"
)

func TestDepartures(t *testing.T) {
	const (
		multiRegion, replicaReads, ratekeeper = "multi-region", "any replica", "ratekeeper"

		quorum = "distribution=uniform replication=quorum requests=200 ops=2 "
	)
	for settings, want := range map[string][]string{
		quorum:                         nil,
		quorum + "network=exp:50ms":    nil,
		quorum + "network=three-zones": {replicaReads},
		quorum + "network=three-zones replicas=1":    nil,
		quorum + "network=five-regions machines=5":   {multiRegion, replicaReads},
		quorum + "network=five-regions update=1":     {multiRegion},
		quorum + "update=1 cpu-op=4ms requests=2000": {ratekeeper},

		quorum + "network=five-regions update=1 param=spread-logs=false":                         nil,
		"clients=2 think=10ms duration=500ms election-timeout=100ms fault=crash:leader0@100ms":   {replicaReads},
		"clients=2 update=1 ops=1 duration=500ms election-timeout=1s fault=pause:n1@100ms+200ms": nil,
	} {
		notes := run(t, settings).Notes
		for _, topic := range []string{multiRegion, replicaReads, ratekeeper} {
			named := slices.ContainsFunc(notes, func(n string) bool { return strings.HasPrefix(n, "departure: ") && strings.Contains(n, topic) })
			if named != slices.Contains(want, topic) {
				t.Errorf("%s: notes %q, want departures about %q", settings, notes, want)
			}
		}
	}
}
