package sim_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/sim/spec"
)

// TestStudiesFixRunLength checks that every study, and every published-scale spec, is valid and
// does not depend on the adaptive defaults for warm-up and run length.
func TestStudiesFixRunLength(t *testing.T) {
	files, err := filepath.Glob("spec/experiments/published/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no published-scale specs: %v", err)
	}
	for _, name := range spec.Experiments() {
		files = append(files, "spec/experiments/"+name+".yaml")
	}
	warmup, length := regexp.MustCompile(`(?m)^warmup: `), regexp.MustCompile(`(?m)^(requests|duration): `)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if !warmup.Match(text) || !length.Match(text) {
			t.Errorf("%s: want warmup, and requests or duration", file)
		}
		if !strings.Contains(file, "published") { // TestExperimentsAreValid in package spec expands the others
			continue
		}
		s := spec.New()
		if err := s.Load(file, text); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Expand(); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
}
