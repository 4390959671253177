package cli

import (
	"encoding/json"
	"os"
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
