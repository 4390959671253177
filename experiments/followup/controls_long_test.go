//go:build long

package followup

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/why"
)

func TestKnownComparisonsAreExplained(t *testing.T) {
	const retwis = "network: five-regions\nworkload: retwis\ntheta: 0.6\n"
	for _, c := range []struct {
		file    string
		says    []string
		without why.Kind // It is run, and is no cause.
	}{
		{
			retwis + "protocol: [janus, cockroach]",
			[]string{"With 24 clients, janus has 2.3", "The main cause is network delay", "If both pipeline their operations, the lead is 1.3"},
			why.NoLog,
		},
		{
			retwis + "protocol: [tapir, janus, spanner, cockroach]",
			[]string{"the throughput of tapir", "The main cause is round trips", "Not tried: stored procedures (a protocol fixes that)"},
			why.NoConflicts,
		},
		// The rows differ in their load, which no control removes.
		{"rows: [few = 2pl clients=2, many = 2pl clients=8]\nops: 2\ndistribution: uniform\nrequests: 1500", []string{"many has 2.3", "No control removes most of the lead"}, why.NoConflicts},
		{"protocol: [calvin, 2pl]\ntheta: 0.9", []string{"calvin has 5.3", "The main cause is conflicts: without conflicts, 2pl leads"}, why.Procedures},
		{"protocol: [tapir, occ]\ndistribution: uniform", []string{"tapir has 4.", "The main cause is the log: with free log writes, occ leads"}, why.NoConflicts},
		{
			"protocol: [aria, calvin]\ndistribution: uniform",
			[]string{"With 24 clients, aria has 1.", "The main cause is the wait for an epoch", "with 384 clients for both, calvin leads"},
			why.NoConflicts,
		},
	} {
		t.Run(c.says[0], func(t *testing.T) {
			e, text := explain(t, c.file)
			for _, words := range c.says {
				if !strings.Contains(text, words) {
					t.Errorf("want %q in:\n%s", words, text)
				}
			}
			if !slices.ContainsFunc(e.Controls, func(x why.Control) bool { return x.Kind == c.without && x.Lead != nil && !x.IsCause() }) {
				t.Errorf("want the control %s to show no cause:\n%s", c.without, text)
			}
		})
	}
}
