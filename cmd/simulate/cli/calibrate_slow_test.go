//go:build slow

package cli

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

func TestCalibrateRecoversCostsAndResumes(t *testing.T) {
	header, _ := filepath.Abs(checkout + "/examples/dbx1000-config.h")
	t.Chdir(t.TempDir())
	settings := " --spec " + header + " --requests 100 --warmup 1ms --jobs 1"
	var table strings.Builder
	table.WriteString("protocol;clients;throughput\n")
	measured := calibrationOf(t, "protocol,clients,throughput\nsilo,1,1\nto,1,1\nocc,1,1\nsilo,4,1\n", "calibrate -"+settings)
	for _, row := range measured.Rows { // with one client, half the throughput means twice the cost
		cells, _ := json.Marshal([]any{row.Settings["protocol"], row.Settings["clients"], row.Predicted["throughput"] / 2})
		table.WriteString(strings.NewReplacer(",", ";", ".", ",", "[", "", "]", "\r\n").Replace(string(cells)))
	}
	text, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(table.String())
	if err := os.WriteFile("measured.csv", []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	calibrationOf(t, "abort_ratio\n0.5\n", "calibrate - --out fitted"+settings) // its figure must not remain
	line := "calibrate measured.csv --on clients=1 --out fitted" + settings
	wantOutput(t, line+" --fit cpu=per-protocol", exitOK, "Uncertain: silo.cpu")
	r := calibrationOf(t, "", line+" --fit cpu")
	if math.Abs(r.Fitted["cpu"]-2) > 0.05 || !r.Rows[0].UsedForFit || r.Rows[3].UsedForFit || r.Accuracy["throughput"].Rows != 1 {
		t.Errorf("got %+v", r)
	}
	if files, _ := filepath.Glob("fitted/*.*"); len(withoutRecord(files)) != 9 {
		t.Errorf("want one spec, the request, the JSON, the page, the checksums, the captions and a figure in three formats, got %v", files)
	}
	wantOutput(t, "report fitted --html again.html", exitOK)
	if page := fileText(t, "fitted/calibration.html"); page != fileText(t, "again.html") || !strings.Contains(page, "<h1>The predicted throughput") {
		t.Error("the page lacks its answer, or simulate report writes another")
	}
	var n atomic.Int64
	if _, errs, code := command(counted(&n), "", words(t, line+" --fit cpu")...); code != exitOK || n.Load() != 0 {
		t.Errorf("exit %d after %d runs: %s", code, n.Load(), errs)
	}
	wide := stdoutOf(t, words(t, "run --spec fitted/calibrated.yaml --protocol silo --clients 4 --format csv-wide")...)
	if want, _ := json.Marshal(r.Rows[3].Predicted["throughput"]); !strings.Contains(wide, ","+string(want)+",") {
		t.Errorf("the calibrated spec does not give the throughput %s:\n%s", want, wide)
	}
	wantOutput(t, "calibrate measured.csv --fit cpu"+settings, exitOK, "There is no accuracy to report")
	wantOutput(t, "calibrate measured.csv --distribution uniform,zipfian", exitBadInput, "measured.csv: row 2: distribution: has several values")
	wantOutput(t, "calibrate measured.csv --clients x", exitBadInput, `simulate: clients: "x" is not allowed`)
	wantOutput(t, "calibrate fitted/calibration.json", exitBadInput, "is a JSON result of simulate calibrate")
	wantOutput(t, "calibrate", exitBadInput, "file: missing")
}
