package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/internal/testutil/released"
)

func checkComparisonWithItsRelease(t *testing.T, path string) {
	dir, stored := t.TempDir(), filepath.Join(filepath.Dir(path), "results-designs.json")
	repeat := func(spec string) string {
		file, results := filepath.Join(dir, "spec.yaml"), filepath.Join(dir, "new.json")
		if err := os.WriteFile(file, []byte(spec), 0o644); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(results, []byte(stdoutOf(t, "run", "--spec", file, "--jobs", "1", "--format", "json")), 0o644); err != nil {
			t.Fatal(err)
		}
		out, errs, _ := command(nil, "", "compare", stored, results)
		return oneLine(out + errs)
	}
	pinned, identical := fileText(t, path), 0
	for _, protocol := range jsonValues(t, fileText(t, stored))[".runs[].spec.protocol"] {
		if !wasCorrected(protocol.(string), path) {
			identical++
		}
	}
	want := fmt.Sprintf("%d of 8 runs identical to the baseline", identical)
	if identical == 8 {
		want = "8 runs, identical to the baseline"
	}
	// The version pins everything but the former rule for starvation, which leaves the events as they are.
	const formerRule = "settings that differ: starvation-rule late → overtaken The results"
	if out := repeat(pinned); !strings.Contains(out, want) || strings.Contains(strings.Replace(out, formerRule, "", 1), "settings that differ") {
		t.Errorf("with the version pinned: %s", out)
	}
	out := repeat(regexp.MustCompile(`(?m)^(version:|#).*\n`).ReplaceAllString(pinned, ""))
	newDefaults := filepath.Dir(path) == "0.4.0"
	if strings.Contains(out, "logic client → node (calvin, aria)") != newDefaults || strings.Contains(out, "MISSING") || strings.Contains(out, "only in the new") {
		t.Errorf("with today's defaults: %s", out)
	}
}

func TestCompareSeesAnEditedMetric(t *testing.T) {
	stored := released.Text(t, "0.5.0", "results.json")
	t.Chdir(t.TempDir())
	write(t, "old.json", stored)
	write(t, "new.json", strings.Replace(stored, `"throughput": `, `"throughput": 9`, 1))
	wantOutput(t, "compare --exact old.json new.json", exitFailed, "1 of 2 runs identical")
}

func TestCompareRepeatsARunWithTheDefaultsOfItsRelease(t *testing.T) {
	enterReleases(t, "0.4.0")
	t.Chdir("0.4.0")
	runs, _ := filepath.Glob("both-logics/*.run.json")
	wantOutput(t, "compare both-logics "+runs[0], exitFailed, "MISSING", "--defaults 0.4.0")
}

func TestReportListsVersionsInNumericOrder(t *testing.T) {
	stored := released.Text(t, "0.8.0", "results.json")
	t.Chdir(t.TempDir())
	for i, version := range []string{"0.9.0", "0.10.0", "1.0.0"} {
		clients := fmt.Sprint(i + 1) // A report merges equal runs.
		edits := strings.NewReplacer(`"0.8.0"`, `"`+version+`"`, `"clients": 24`, `"clients": `+clients, "--protocol", "--clients "+clients+" --protocol")
		write(t, version+".json", edits.Replace(stored))
	}
	wantOutput(t, "report 1.0.0.json 0.10.0.json 0.9.0.json --html report.html", exitOK)
	if want := "Interleave 0.9.0, 0.10.0 and 1.0.0"; !strings.Contains(fileText(t, "report.html"), want) {
		t.Errorf("the report lacks %q", want)
	}
}
