//go:build long

package prototest

import (
	"errors"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/protofile"
	_ "interleave/internal/testutil/tuned"
	"interleave/sim"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/external"
	_ "interleave/txnproto/protocols"
)

// The seeds start at 0, which is not the default of simulate test. Each takes about three CPU minutes, so a search for rare
// false alarms needs a longer timeout, as in -seeds 20 -timeout 2h.
var seeds = flag.Uint64("seeds", 1, "the number of seeds on which each protocol must pass")

func TestMain(m *testing.M) {
	defer external.Close()
	m.Run()
}

// TestExplorerHasNoFalseAlarms has the properties that need no simulation.
func TestBuiltInProtocolsPassOnEverySeed(t *testing.T) {
	for _, p := range txnproto.Protocols() {
		if !strings.HasPrefix(p.Name, "broken-") && protofile.Named(p.Name) == nil {
			passesOnEverySeed(t, p, property.Scope{}, propertyFuzz)
		}
	}
}

func TestStartersPassOnEverySeed(t *testing.T) {
	needs(t, "python3", "javac", "c++")
	filesPassOnEverySeed(t, writeStarters(t))
}

func TestExamplesPassOnEverySeed(t *testing.T) {
	filesPassOnEverySeed(t, pythonFiles(t, "../../examples/python"))
}

func TestCorrectProtocolsPassOnEverySeed(t *testing.T) {
	filesPassOnEverySeed(t, pythonFiles(t, "../../cmd/simulate/extended/testdata/correct"))
}

func needs(t *testing.T, programs ...string) {
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("%s is not installed: scripts/check-all long-protocols installs it on Debian", program)
		}
	}
}

func pythonFiles(t *testing.T, dir string) []string {
	needs(t, "python3")
	files, _ := filepath.Glob(dir + "/*.py")
	if len(files) == 0 {
		t.Fatalf("%s has no protocols", dir)
	}
	return files
}

func filesPassOnEverySeed(t *testing.T, files []string) {
	earlier := protofile.Loaded()
	if _, err := external.Load(files, nil); err != nil {
		t.Fatal(err)
	}
	loaded := slices.DeleteFunc(slices.Clone(protofile.Loaded()), func(f *protofile.File) bool { return slices.Contains(earlier, f) })
	if len(loaded) != len(files) {
		t.Fatalf("%d files gave %d protocols", len(files), len(loaded))
	}
	shards := map[string]int{"cautious": 1, "detector": 1}
	for _, file := range loaded {
		// The other properties that can fail draw nothing.
		passesOnEverySeed(t, txnproto.MustProtocol(file.Name), property.Scope{Shards: shards[file.Name]},
			"single-transaction", "larger-schedules", "no-false-conflicts", "random-runs", "recovery", propertyFuzz)
	}
}

// writeStarters returns the paths of a starter in each language.
func writeStarters(t *testing.T) (paths []string) {
	dir := t.TempDir()
	for _, name := range []string{"python.py", "Java.java", "cpp.cpp"} {
		path := filepath.Join(dir, name)
		s, err := external.NewStarter(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(os.WriteFile(path, []byte(s.Text), 0o600), os.WriteFile(s.LibraryPath, []byte(s.Library), 0o600)); err != nil {
			t.Fatal(err)
		}
		if s.Build != "" {
			if out, err := exec.Command("c++", "-std=c++17", "-O2", "-o", s.Protocol, path).CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}
		}
		paths = append(paths, s.Protocol)
	}
	return paths
}

// passesOnEverySeed starts a parallel subtest. What does not depend on the seed runs once.
func passesOnEverySeed(t *testing.T, p *txnproto.Protocol, scope property.Scope, properties ...string) {
	t.Run(p.Name, func(t *testing.T) {
		t.Parallel()
		for seed := range *seeds {
			search := property.Search{Schedules: property.DefaultSearch.Schedules, Seed: seed, OnlyRandom: seed > 0, Scope: scope}
			for _, name := range properties {
				test := Test{Protocol: p, Only: name, Search: search, Engine: sim.Run, Progress: func(string) {}}
				if r, err := test.Run(t.Context(), func(Result) {}); err != nil {
					t.Fatal(err)
				} else if !r.Passed {
					t.Fatalf("seed %d: %+v", seed, r.Properties)
				}
			}
		}
	})
}
