package tune

import (
	"slices"
	"testing"

	"interleave/experiments/search"
	"interleave/internal/base/parts"
	"interleave/sim/spec"
)

func TestNamedRowsHaveDistinctLabels(t *testing.T) {
	s := spec.New()
	if err := s.Load("rows.yaml", []byte("distribution: uniform\nrows: [A = occ, B = occ pipeline=true]")); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range search.Rows(s, runs, parts.Is) {
		got = append(got, designOf(s, row)+scenarioOf(row))
	}
	if want := []string{" pipeline=false", " pipeline=true"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
