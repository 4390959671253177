package main

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
)

// skipRuns gives empty results, for tests of the measurements alone.
func skipRuns(_ string, jobs []pool.Job) ([]*reports.Result, error) {
	return slices.Repeat([]*reports.Result{{Verdict: reports.VerdictOK}}, len(jobs)), nil
}

func storedCells(t *testing.T, file string) (cells []measuredCell) {
	t.Helper()
	sets, err := realCells(file, skipRuns)
	if err != nil {
		t.Fatal(err)
	}
	for _, set := range setNames {
		cells = append(cells, sets[set]...)
	}
	return cells
}

// TestImport stores a result that is marked as measured, and reads it back once.
func TestImport(t *testing.T) {
	runs, err := runsOf("--protocol 2pl-nowait --replication none --network uniform:5ms,6ms --distribution uniform --requests 50 --extend none --seed 7")
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r.Measured = &result.Measurement{System: "PostgreSQL 15", DelayNS: 5e6}
	var text bytes.Buffer
	results, stored := filepath.Join(t.TempDir(), "results.json"), filepath.Join(t.TempDir(), "runs.csv")
	if reports.WriteJSON(&text, []*reports.Result{r}, "") != nil || os.WriteFile(results, text.Bytes(), 0o666) != nil {
		t.Fatal("cannot write", results)
	}
	table := realRuns
	table.file = stored
	if err := table.add(heldOutSet, []string{results}); err != nil {
		t.Fatal(err)
	}
	if err := table.add(heldOutSet, []string{results}); err == nil {
		t.Error("the same run was stored twice")
	}
	read := storedCells(t, stored)
	if len(read) != 1 || read[0].columns[seedColumn] != "7" || !strings.HasSuffix(read[0].Command, " --seed 1,2,3,4,5") {
		t.Fatal(read)
	}
	runs[0].Seed = 1
	if ratio := read[0].Measured[comparedThroughput.Name] / r.Throughput; read[0].spec.Identity() != runs[0].Identity() || ratio < 0.9999 || ratio > 1.0001 {
		t.Errorf("read %+v, want the throughput %g of %s", read[0], r.Throughput, r.Command)
	}
}

func storedStarvation(t *testing.T) string {
	t.Helper()
	table, err := os.ReadFile("../../" + starvationRuns.file)
	if err != nil {
		t.Fatal(err)
	}
	return string(table)
}
