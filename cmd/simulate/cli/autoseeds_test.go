package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
)

// With one operation, the protocols do the same. With six on few keys, short runs leave the winner open at first.
const autoSweep = "run --protocol 2pl,occ --distribution uniform --keys 300 --ops 1,6 --clients 4 --replication none --shards 1 --requests 200 --warmup 20ms --jobs 1"

func TestAutoSeedsResumeSplitAndVerify(t *testing.T) {
	dir := t.TempDir()
	run := func(line string, want int) string {
		t.Helper()
		line = strings.NewReplacer("--out DIR", "--charts throughput --out "+dir, "DIR", dir).Replace(line)
		out, errs, code := command(shared, "", strings.Fields(line)...)
		if code != want {
			t.Fatalf("%s: exit code %d\n%s%s", line, code, out, errs)
		}
		return out
	}
	runFiles := func(name string) (names []string) {
		paths, _ := filepath.Glob(filepath.Join(dir, name, "*.run.json"))
		for _, p := range paths {
			names = append(names, filepath.Base(p))
		}
		return names
	}
	whole := run(autoSweep+" --seed auto --out DIR/whole", 0)
	if n := len(runFiles("whole")); n <= 12 || n > 6+48 || !strings.Contains(oneLine(whole), "mean of 3 to ") {
		t.Fatalf("%d runs: want three seeds with one operation, and more with six\n%s", n, whole)
	}
	for name, earlier := range map[string][]string{
		"parts": {"--seed auto --part 1/2", "--seed auto --part 2/2"}, "fewer": {"--seed 1..3"}, "others": {"--seed 1..4"},
	} {
		if name == "fewer" && suite.Choose(t, true, false) {
			continue
		}
		for _, flags := range earlier {
			run(autoSweep+" --out DIR/"+name+" "+flags, 0)
		}
		_, errs, _ := command(nil, "", "report", filepath.Join(dir, name))
		if strings.Contains(oneLine(errs), "is unfinished") != (name == "parts") {
			t.Errorf("after %s, report notes %q", earlier, errs)
		}
		if got := run(autoSweep+" --seed auto --out DIR/"+name, 0); got != whole || !slices.Equal(runFiles(name), runFiles("whole")) {
			t.Errorf("after %s: %d runs, and\n%s\nwant %d, and\n%s", earlier, len(runFiles(name)), got, len(runFiles("whole")), whole)
		}
	}
	table := func(text string) string { return text[:strings.Index(text, "All tables")] }
	if got, errs, _ := command(nil, "", "report", filepath.Join(dir, "whole")); table(got) != table(whole) || errs != "" {
		t.Errorf("report:\n%s%s\nwant\n%s", errs, got, whole)
	}
	if got := run("report DIR/whole --format json", 0); got != run(autoSweep+" --seed auto --out DIR/whole --format json", 0) || !strings.Contains(got, "auto_seeds") {
		t.Error("report does not give the JSON of run, whose tests are sequential")
	}
	run("verify DIR/others", 0)
	added := slices.DeleteFunc(runFiles("whole"), func(name string) bool {
		text, _ := os.ReadFile(filepath.Join(dir, "whole", name))
		return !strings.Contains(string(text), "--seed 6")
	})
	if err := os.Remove(filepath.Join(dir, "whole", added[0])); err != nil {
		t.Fatal(err)
	}
	if out := run("report DIR/whole", exitInconclusive); !strings.Contains(out, "Incomplete: 1 of") {
		t.Errorf("the report without a run: %s", out)
	}
	if out := run("verify DIR/whole", 1); !strings.Contains(out, "DIFFERENT") {
		t.Errorf("without a run: %s", out)
	}
}

func TestAutoSeedsAreRefusedWhereTheyCannotApply(t *testing.T) {
	for line, want := range map[string]string{
		"run --seed auto --clients peak":      "auto cannot be used with --clients peak",
		"run --seed auto --seed 4":            "auto cannot be one of several values",
		"run --seed 1,auto":                   "or only auto",
		"run --seed auto --history h":         "auto cannot be used with --history",
		"run --seed auto --until p99>1s":      "auto is only for a comparison",
		"tune --seed auto":                    "auto is only for a comparison",
		"sensitivity --seed auto":             "auto is only for a comparison",
		"run --seed auto --follow worst":      "auto is only for a comparison",
		"measure --seed auto --protocol none": "auto is only for a comparison",
	} {
		if _, errs, code := command(nil, "", strings.Fields(line)...); code != exitBadInput || !strings.Contains(oneLine(errs), want) {
			t.Errorf("%s: exit code %d, %s: want %q", line, code, errs, want)
		}
	}
}

func TestOutagesAreComparedOnEqualElectionsOrSeveralSeeds(t *testing.T) {
	const crash = "run --distribution uniform --ops 1 --clients 2 --think 20ms --crash n1@150ms+300ms --duration 700ms --rpc-timeout 20ms "
	const otherTimeouts = crash + "--protocol occ --election-timeout 100ms,200ms"
	for _, c := range []struct {
		line    string
		several bool
	}{
		{crash + "--protocol 2pl,occ --election-timeout 200ms", false},
		{otherTimeouts + " --seed 1", false},
		{otherTimeouts + " --defaults 0.12.0", false},
		{otherTimeouts, true},
	} {
		out, errs, code := command(shared, "", strings.Fields(c.line)...)
		if code != exitOK || strings.Contains(oneLine(out), "mean of 5 seeds") != c.several || strings.Contains(out, "One seed") {
			t.Errorf("%s: exit code %d, want several seeds: %v\n%s%s", c.line, code, c.several, out, errs)
		}
	}
	dir := t.TempDir()
	wantOutput(t, otherTimeouts+" --charts throughput --out "+dir, exitOK, "mean of 5 seeds")
	wantOutput(t, "report "+dir, exitOK, "mean of 5 seeds")
	wantOutput(t, "verify "+dir, exitOK, "10 runs reproduced")
}
