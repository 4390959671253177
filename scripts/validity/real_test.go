package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/experiment/accuracy"
	"interleave/reports"
	"interleave/sim"
)

func storedCells(t *testing.T) []realCell {
	t.Helper()
	runs, err := readMeasured("../../" + measuredFile)
	if err != nil {
		t.Fatal(err)
	}
	cells, err := groupCells(runs)
	if err != nil {
		t.Fatal(err)
	}
	return cells
}

// TestPageHasEveryMeasuredCell: no stored measurement is left out of the table of cells, and the page's text is current.
func TestPageHasEveryMeasuredCell(t *testing.T) {
	text, err := os.ReadFile("../../" + pageFile)
	if err != nil {
		t.Fatal(err)
	}
	section := splitPage(string(text))[realSystemsPart]
	table, err := os.ReadFile("../../" + cellsFile)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range storedCells(t) {
		if measured := fmt.Sprintf(",%d,%s,", len(c.runs), strings.Join(sampleFields(c.Measured), ",")); !strings.Contains(string(table), measured) {
			t.Errorf("%s lacks %s, %s: regenerate it with go run ./scripts/validity -real", cellsFile, c.variant(), c.conditions())
		}
	}
	for line := range strings.Lines(realSystemsText) {
		if !strings.HasPrefix(line, "{{") && !strings.Contains(section, line) {
			t.Errorf("%s lacks this line of text/realsystems.txt: %s", pageFile, line)
		}
	}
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
	r.Measured = &reports.Measurement{System: "PostgreSQL 15", DelayNS: 5e6}
	var text bytes.Buffer
	results, stored := filepath.Join(t.TempDir(), "results.json"), filepath.Join(t.TempDir(), "runs.csv")
	if reports.WriteJSON(&text, []*reports.Result{r}, "") != nil || os.WriteFile(results, text.Bytes(), 0o666) != nil {
		t.Fatal("cannot write", results)
	}
	if err := importMeasured(stored, heldOutSet, []string{results}); err != nil {
		t.Fatal(err)
	}
	if err := importMeasured(stored, heldOutSet, []string{results}); err == nil {
		t.Error("the same run was stored twice")
	}
	read, err := readMeasured(stored)
	if err != nil || len(read) != 1 {
		t.Fatal(read, err)
	}
	again, err := runsOf(read[0].flags)
	if ratio := read[0].sample[accuracy.Throughput].Mean / r.Throughput; err != nil || again[0].Identity() != runs[0].Identity() || ratio < 0.9999 || ratio > 1.0001 {
		t.Errorf("read %+v (%v), want the throughput %g of %s", read[0], err, r.Throughput, r.Command)
	}
}
