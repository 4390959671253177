package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/result/note"
)

func TestDeparturesAreNamedOnlyWhenExercised(t *testing.T) {
	const contended, hotRows = " keys=20 ops=4", " keys=8 ops=4 requests=200"
	for _, c := range []struct {
		settings string
		want     []string // a substring of each expected note
	}{
		{"protocol=2pl" + contended, nil},
		{"protocol=2pl-woundwait" + hotRows, nil},
		{"protocol=2pl-waitdie" + hotRows, []string{"older transaction waits"}},
		{"protocol=2pl-waitdie " + oneHotRow + "clients=2", nil},
		{"protocol=bamboo" + hotRows, []string{"first conflict", "retires every write"}},
		{"protocol=bamboo param=retire-ops=1" + hotRows, []string{"first conflict"}},
		{"protocol=bamboo clients=1" + hotRows, nil},
		{"protocol=occ" + contended, []string{"occ protects the rows that a transaction has read"}},
		{"protocol=occ shards=1" + contended, nil},
		{"protocol=occ clients=1", nil},
		{"protocol=silo shards=1" + contended, []string{"until its log entry is durable"}},
		{"protocol=ssi" + contended, []string{"conflicting commits"}},
		{"protocol=si" + contended, nil},
		{"protocol=si param=conflict=first-committer" + contended, []string{"may still fail"}},
		{"protocol=postgres" + contended, nil},
		{"protocol=postgres param=wakeup-time=0s" + contended, []string{"real ones race"}},
		{"protocol=postgres param=wakeup-time=0s clients=1", nil},
		{"protocol=maat" + contended, []string{"validated writer"}},
		{"protocol=polaris" + contended, []string{"until its commit is logged"}},
		{"protocol=calvin replication=none", nil},
		{"protocol=calvin update=1", []string{"only on leaders", "only writes"}},
		{"protocol=calvin logic=client", []string{"client round trips"}},
		{"protocol=aria read=1", nil},
		{"protocol=aria retry=immediate" + contended, []string{"logs its writes"}},
		{"protocol=aria logic=client" + contended, []string{"logs its writes", "backs off", "client round trips"}},
	} {
		r := runOne(t, specOf(t, strings.Fields("distribution=uniform replication=quorum clients=8 requests=100 warmup=0s "+c.settings)...)[0])
		got := notesOf(r, note.Departure)
		matches := len(got) == len(c.want)
		for i := 0; matches && i < len(got); i++ {
			matches = strings.Contains(got[i], c.want[i])
		}
		if !matches {
			t.Errorf("%s: got %q, want %q", c.settings, got, c.want)
		}
	}
}
