package reports

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

// TestMeasuredBesidePredicted: with one spec, the two are separate entries of one scene, and the measured
// run has no server-side metrics.
func TestMeasuredBesidePredicted(t *testing.T) {
	predicted, measured := point("2pl", `"clients":8`, 1, 100, 1), point("2pl", `"clients":8`, 1, 90, 1)
	measured.Measured = &Measurement{System: "PostgreSQL 15"}
	results := []*Result{predicted, measured}
	if got := entryNames(results); len(got) != 1 || !slices.Equal(got[0], []string{"2pl", "2pl measured"}) {
		t.Errorf("scenes are %q, want one with 2pl and 2pl measured", got)
	}
	var csv bytes.Buffer
	if err := WriteCSV(&csv, results); err != nil {
		t.Fatal(err)
	}
	for metric, want := range map[string]bool{"throughput": true, "abort_ratio": true, "lock_waits": false, "fsyncs": false, "breakdown_network_ns": false} {
		row := ",1,ok,run,all," + metric + ","
		if !strings.Contains(csv.String(), "\n2pl"+row) || strings.Contains(csv.String(), "\n2pl measured"+row) != want {
			t.Errorf("%s: want a row for the prediction, and for the measurement: %v\n%s", metric, want, &csv)
		}
	}
}

// TestMeasuredRunIsNoRival: it is not evidence of a bias, and does not pass the checks that it lacks.
func TestMeasuredRunIsNoRival(t *testing.T) {
	predicted, measured := figured("a", 100, 1), figured("b", 90, 1)
	predicted.Notes = []string{storedFreeTimestamps, storedImmediateWrites}
	predicted.Checks = []Check{{Name: "reads", Status: CheckPassed}, {Name: "replicas", Status: CheckPassed}}
	measured.Measured, measured.Checks = &Measurement{System: "PostgreSQL 15"}, predicted.Checks[:1]
	var b strings.Builder
	if err := WriteAnswer(&b, []*Result{predicted, measured}, 120); err != nil {
		t.Fatal(err)
	}
	if screen := b.String(); strings.Contains(screen, "bias: ") || !strings.Contains(screen, "Passed: reads\n") {
		t.Errorf("want no bias, and only the check of reads:\n%s", screen)
	}
}
