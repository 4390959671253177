package main

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

func listed(t *testing.T, name string, sources map[string]string) string {
	t.Helper()
	files := fstest.MapFS{}
	for name, text := range sources {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	s, err := suiteNamed(name)
	if err != nil {
		return err.Error()
	}
	selections, err := s.selectFrom(files, []string{"./a", "./b", "./sim"})
	if err != nil {
		return err.Error()
	}
	return fmt.Sprint(selections)
}

func TestSuitesDivideTheTests(t *testing.T) {
	sources := map[string]string{
		"a/a_test.go":       "package a\nfunc TestMain() {}\nfunc TestQuick() {}\nfunc TestRecovery() {}\nfunc Testify() {}",
		"a/negated_test.go": "//go:build !slow\n\npackage a\nfunc TestNegated() {}",
		"a/slow_test.go":    "//go:build slow && unix\n\npackage a\nfunc FuzzSlow() {}\nfunc BenchmarkSlow() {}",
		"a/long_test.go":    "//go:build long\n\npackage a\nfunc TestLong() {}",
		"b/either_test.go":  "// A comment.\n\n//go:build long || slow\n\npackage b\nfunc TestEither() {}",
		"b/slow_test.go":    "//go:build slow\n\npackage b\nfunc TestRecovery() {}\nfunc Example() {}",
	}
	for name, want := range map[string]string{
		// The default test TestRecovery of package a is not repeated, although a slow test of b has its name.
		"slow":  "[{./b [Example TestEither TestRecovery]} {./a [FuzzSlow]}]",
		"long":  "[{./a [TestLong]}]",
		"race":  "[]",
		"quick": `suite "quick" is not allowed: want slow, long or race`,
	} {
		if got := listed(t, name, sources); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestSampledTestsRunInFullOnce(t *testing.T) {
	sources := map[string]string{
		"a/a_test.go": `package a
import sizes ` + suiteImport + `
var table = []func(){seeds}
func seeds() { sizes.Choose(t, 1, 20) }
func (w world) explore() { seeds() }
func TestDirect() { sizes.Samples(t, 2) }`,
		"a/b_test.go": `package a
func TestFunction() { seeds() }
func TestMethod() { world{}.explore() }
func TestTable() { table[0]() }
func TestWhole() { suite := 1; sizes := 2 }`,
		"a/c_test.go": `package a
import ` + releasedImport + `
func TestEachRelease() { released.Versions(); seeds() }
func TestOneRelease() { released.Versions() }`,
	}
	if got, want := listed(t, "slow", sources), "[{./a [TestEachRelease]}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got, want := listed(t, "long", sources), "[{./a [TestDirect TestFunction TestMethod TestTable]}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	sources["b/b_test.go"] = "package b\nimport " + suiteImport + "\nfunc init() { cases = append(cases, suite.Samples) }"
	if got := listed(t, "slow", sources); !strings.Contains(got, "an init function uses package suite") {
		t.Errorf("got %s, want an error for a sample that no test refers to", got)
	}
	sources["b/helper.go"] = "package b\nimport " + suiteImport
	if got := listed(t, "slow", sources); !strings.Contains(got, "b/helper.go imports package suite") {
		t.Errorf("got %s, want an error for a helper that hides its sample", got)
	}
}

func TestLargePackageRunsInHalves(t *testing.T) {
	text, names := "//go:build slow\n\npackage a\n", []string{}
	for i := range mostSequential + 1 {
		names = append(names, fmt.Sprint("Test", 100+i))
		text += "func " + names[i] + "() {}\n"
	}
	// Package b is as large, but one of its tests is parallel.
	parallel := strings.Replace(text, "func Test100() {}", "func Test100() {\n\tt.Parallel()\n}", 1)
	want := fmt.Sprint([]selection{{"./b", names}, {"./a", names[mostSequential/2:]}, {"./a", names[:mostSequential/2]}})
	if got := listed(t, "slow", map[string]string{"a/a_test.go": text, "b/b_test.go": parallel}); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestLongestTestsRunSeparately(t *testing.T) {
	for name, want := range map[string]string{"long": "[[TestA] [TestB]]", "slow": "[[TestA TestB]]"} {
		s, err := suiteNamed(name)
		if got := fmt.Sprint(s.divide("./cmd/simulate/extended", []string{"TestA", "TestB"}, 2)); err != nil || got != want {
			t.Errorf("%s: got %s (%v), want %s", name, got, err, want)
		}
	}
}

func TestProtocolsInFilesRunAlone(t *testing.T) {
	all := []selection{{"./experiments/prototest", []string{"TestA"}}, {"./sim", []string{"TestB"}}}
	for name, want := range map[string]string{
		"long": "[{./sim [TestB]}] [{./experiments/prototest [TestA]}]",
		"slow": "[{./experiments/prototest [TestA]} {./sim [TestB]}] []",
	} {
		s, err := suiteNamed(name)
		if got := fmt.Sprint(s.setApart(all)); err != nil || got != want {
			t.Errorf("%s: got %s (%v), want %s", name, got, err, want)
		}
	}
}

func TestRaceSuiteHasTheConcurrentTests(t *testing.T) {
	got := listed(t, "race", map[string]string{
		"a/a.go":            "package a\nfunc f() {\n\tgo g()\n}",
		"a/a_test.go":       "package a\nfunc TestAny() {}",
		"a/slow_test.go":    "//go:build slow\n\npackage a\nfunc TestSlow() {}",
		"b/b.go":            "package b\nimport \"sync\"\n// We go on; go test prints them.\nvar lazy = sync.OnceValue(f)",
		"b/b_test.go":       "package b\nfunc TestSequential() {}",
		"sim/sim.go":        "package sim\nimport \"sync\"",
		"sim/run_test.go":   "package sim\nfunc TestOneJob() { run(\"--jobs 1\") }\nfunc TestJobs() { run(\"--jobs 2\") }",
		"sim/mutex_test.go": "package sim\nimport \"sync\"\nfunc TestMutex() {}",
	})
	if want := "[{./sim [TestJobs TestMutex]} {./a [TestAny]}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
