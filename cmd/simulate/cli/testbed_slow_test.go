//go:build slow

package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/reports/analysis/calreport"
	"interleave/sim"
)

func TestCalibratedSpecKeepsTheTestbedsVariants(t *testing.T) {
	header, _ := filepath.Abs(checkout + "/examples/dbx1000-config.h")
	t.Chdir(t.TempDir())
	settings := " --spec '" + header + "' --requests 100"
	out, errs, code := command(sim.Run, "protocol,clients,throughput\nsilo,1,20000\n", words(t, "calibrate - --fit cpu --out fitted --format json"+settings)...)
	var r calreport.Report
	if err := json.Unmarshal([]byte(out), &r); err != nil || code != exitOK {
		t.Fatalf("exit %d: %v: %s", code, err, errs)
	}
	file, _ := os.ReadFile("fitted/calibrated.yaml")
	if text := errs + string(file); strings.Contains(text, "CPU costs") || !strings.Contains(text, "latches and cache effects are those of Bamboo") || !strings.Contains(text, "Note: for aria,") {
		t.Errorf("the notes do not describe the fitted costs:\n%s", text)
	}
	for _, name := range []string{"cpu-op", "cpu-commit", "cpu-check", "cpu-step", "cpu-row"} {
		_, line, _ := strings.Cut(string(file), "\n"+name+": ")
		settings += " --" + name + " " + strings.Fields(line)[0]
	}
	for _, protocol := range []string{"WAIT_DIE", "DL_DETECT", "bamboo"} {
		run := "run --clients 8 --format csv-wide --protocol " + protocol
		if got, want := stdoutOf(t, words(t, run+" --spec fitted/calibrated.yaml")...), stdoutOf(t, words(t, run+settings)...); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", protocol, got, want)
		}
	}
	wantOutput(t, "run --spec fitted/calibrated.yaml", exitOK, "silo")
}
