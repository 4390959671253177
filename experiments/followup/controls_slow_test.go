//go:build slow

package followup

import (
	"slices"
	"strings"
	"testing"

	_ "interleave/internal/testutil/tuned"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/why"
	"interleave/reports/render/whytext"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// explain runs the comparison of a spec file with its controls, and returns the explanation of its one lead, and that as text.
func explain(t *testing.T, file string) (why.Explanation, string) {
	t.Helper()
	s := spec.New()
	if err := s.Load("test.yaml", []byte("replication: quorum\n"+file)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	execute := InProcess(t.Context(), sim.Run)
	results, err := execute(pool.NewJobs(runs))
	if err == nil {
		results, err = ForControls(s, rank.By{}, runs, results, execute)
	}
	if err != nil {
		t.Fatal(err)
	}
	report := why.Explain(rank.By{}, store.NameRows(s, results))
	if len(report.Explanations) != 1 {
		t.Fatalf("%d explanations, want 1", len(report.Explanations))
	}
	var text string
	for _, part := range whytext.Parts(report) {
		text += strings.Join(part.Texts, " ") + "\n"
	}
	return report.Explanations[0], strings.ReplaceAll(text, "`", "")
}

func TestPlantedCauseIsNamedFirst(t *testing.T) {
	const uniform = "distribution: uniform\nops: 4"
	for _, c := range []struct {
		common, plain, planted string
		want                   why.Kind
	}{
		{uniform, "2pl", "2pl fsync=2ms", why.NoLog},
		{uniform, "occ", "occ network=1ms", why.NoNetwork},
		{uniform, "mvto", "mvto cpu-op=300us", why.NoCPU},
		{"distribution: zipfian\nops: 4", "2pl theta=0.3", "2pl theta=0.95", why.NoConflicts},
		{uniform, "spanner", "spanner clock-skew=20ms", why.NoSkew},
		{"workload: tpcc\nrequests: 1000", "2pl warehouses=16", "2pl warehouses=1", why.NoConflicts},
		{uniform + "\nregions: three-zones", "2pl", "2pl region-delay=40ms", why.NoNetwork},
	} {
		t.Run(c.planted, func(t *testing.T) {
			e, text := explain(t, "clients: 12\nrows: [plain = "+c.plain+", planted = "+c.planted+"]\n"+c.common)
			if first := e.Controls[0]; e.Leader.PlainName != "plain" || first.Kind != c.want || first.Effect != why.Removes {
				t.Errorf("the first control is %s, which %s the lead; want %s to remove it:\n%s", first.Kind, first.Effect, c.want, text)
			}
		})
	}
}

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
