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

func calibrationOf(t *testing.T, stdin, line string) (r calreport.Report) {
	t.Helper()
	out, errs, code := command(sim.Run, stdin, words(t, line+" --jobs 1 --format json")...)
	if err := json.Unmarshal([]byte(out), &r); err != nil || code != exitOK {
		t.Fatalf("exit %d: %v: %s", code, err, errs)
	}
	return r
}

// The settings pipeline and cpu-check have no column in csv-wide.
func TestCalibrateReproducesCSVWide(t *testing.T) {
	wide := stdoutOf(t, words(t, "run --protocol 2pl,occ --param 2pl.victim=oldest --param 2pl.lock-timeout=50ms --distribution uniform,zipfian --keys 100 --clients 4 "+
		"--replication none --pipeline --cpu-check 9us --requests 60 --warmup 5ms --seed 3,4 --jobs 1 --format csv-wide")...)
	r := calibrationOf(t, wide, "calibrate -")
	if len(r.Rows) != 4 || len(r.Rows[0].FileRows) != 2 || len(r.Accuracy) < 30 || r.Accuracy["throughput"].Spread == nil {
		t.Fatalf("got %+v", r)
	}
	for name, a := range r.Accuracy {
		if a.Largest > 1e-9 {
			t.Errorf("%s: %+v", name, a)
		}
	}
}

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

func TestCalibrateSuggestsAndStoresColumns(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("m.csv", []byte("cores,OCC latency\n1,5\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	const line = "calibrate m.csv --distribution uniform --replication none --requests 20 --warmup 1ms"
	wantOutput(t, line, exitBadInput, "add --column \"OCC latency=mean (UNIT)\"\n")
	r := calibrationOf(t, "", line+" --column cores=clients --column 'OCC latency=mean (ms)' --out o")
	if row := r.Rows[0]; row.Settings["protocol"] != "occ" || row.Measured["latency_mean_ns"] != 5e6 {
		t.Errorf("got %+v", row)
	}
	wantOutput(t, "verify o", exitOK, "identical results")
}
