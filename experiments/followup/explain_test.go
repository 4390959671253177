//go:build slow || long

package followup

import (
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
