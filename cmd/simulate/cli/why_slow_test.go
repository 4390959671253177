//go:build slow

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestControlsAreStoredReportedAndVerified(t *testing.T) {
	const line = uniformKeys + "--protocol tapir,occ --ops 2 --clients 4 --duration 500ms "
	const cause = "The main cause is the log"
	dir := t.TempDir()
	wantOutput(t, line+"--charts throughput --out "+dir, exitOK)
	wantOutput(t, "report --why "+dir, exitOK, "these results lack the controls")
	wantOutput(t, line+"--why --charts throughput --out "+dir, exitOK, cause, "why.pdf")
	wantOutput(t, "report --why "+dir, exitOK, cause, "free log writes")
	wantOutput(t, "verify "+dir, exitOK, "follow-up runs reproduced")
	for name, want := range map[string]string{"report.html": cause, "figures/why.csv": "\nno-log,", "figures/why.svg": "free log writes"} {
		if text, err := os.ReadFile(filepath.Join(dir, name)); !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %q: %v", name, want, err)
		}
	}

	data, _, _ := command(shared, "", "report", dir, "--format", "json")
	if !strings.Contains(data, `"name": "no-log"`) {
		t.Errorf("the JSON lacks the controls:\n%.2000s", data)
	}
	file := filepath.Join(t.TempDir(), "results.json")
	if err := os.WriteFile(file, []byte(data), 0o666); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, "report --why "+file, exitOK, cause)
	wantOutput(t, "verify "+file, exitOK, "follow-up runs reproduced")
}

func TestWhyWithoutALead(t *testing.T) {
	wantOutput(t, uniformKeys+"--protocol 2pl --requests 100 --why", exitOK, "there is no lead to explain")
	wantOutput(t, uniformKeys+"--protocol 2pl --requests 100 --why --format csv", exitOK, "--why has no effect with --format csv")
}

// Without an equal load, the row with more clients would keep its lead in every control.
func TestRowsAtTheirPeaksGetAnEqualLoad(t *testing.T) {
	file := filepath.Join(t.TempDir(), "peaks.yaml")
	if err := os.WriteFile(file, []byte("rows: [plain = occ cpu-op=200us, dear = occ cpu-op=800us]\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, uniformKeys+"--clients peak --ops 1 --cpus 1 --shards 1 --why --spec "+file, exitOK,
		"At their peaks, plain has", "The main cause is CPU time: without CPU time, the lead is gone", "the lead at that load")
}
