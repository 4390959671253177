package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/sim"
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

// TestPageHasEveryGeoMeasurement also checks that the table and its spec are valid, and that the page's count of
// leads follows from its own predictions.
func TestPageHasEveryGeoMeasurement(t *testing.T) {
	page, errPage := os.ReadFile("../../" + pageFile)
	cells, err := geoCells(skipRuns)
	if err != nil || errPage != nil || len(cells) != 12+33+9 {
		t.Fatal(len(cells), err, errPage)
	}
	section := splitPage(string(page))[geoPart]
	for _, c := range cells {
		row := fmt.Sprintf(" | `%s` | %.0f | ", c.Protocol, c.Measured[comparedThroughput.Name])
		_, rest, _ := strings.Cut(section, row)
		predicted, _, _ := strings.Cut(rest, " ")
		if c.Predicted[comparedThroughput.Name], err = strconv.ParseFloat(predicted, 64); err != nil {
			t.Errorf("%s lacks %q: regenerate it with go run ./scripts/validity -geo", pageFile, row)
		}
	}
	if leads := regexp.MustCompile(`\d+ of \d+ right.* false`).FindString(geoSection(cells)); leads == "" || !strings.Contains(section, leads) {
		t.Errorf("%s lacks the leads of its own tables: %q", pageFile, leads)
	}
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
	for _, c := range storedCells(t, "../../"+measuredFile) {
		if measured := fmt.Sprintf(",%d,%s,", len(c.FileRows), strings.Join(valueFields(c.Measured, c.MeasuredHalf, cellDigits), ",")); !strings.Contains(string(table), measured) {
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

// TestPageHasEveryStarvationCell checks the section's text and its measured values. Its predictions may be older than the program.
func TestPageHasEveryStarvationCell(t *testing.T) {
	page, errPage := os.ReadFile("../../" + pageFile)
	cells, err := starvationCells(storedStarvation(t), skipRuns)
	if err != nil || errPage != nil {
		t.Fatal(err, errPage)
	}
	if restarts, deadlocks := len(inSets(cells, restartsSet)), len(inSets(cells, deadlocksSet)); restarts != 4 || deadlocks != 4 {
		t.Errorf("%d cells with restarts and %d with deadlocks, want 4 of each", restarts, deadlocks)
	}
	wanted := slices.DeleteFunc(slices.Collect(strings.Lines(starvationText)), func(line string) bool { return strings.HasPrefix(line, "{{") })
	for _, c := range cells {
		measured, _, _ := c.WithIntervals(comparedThroughput)
		wanted = append(wanted, fmt.Sprintf("| %s | %s |", starvationCellName(&c), measured))
	}
	section := splitPage(string(page))[starvationPart]
	for _, text := range wanted {
		if !strings.Contains(section, text) {
			t.Errorf("%s lacks %q: regenerate it with go run ./scripts/validity -starvation", pageFile, text)
		}
	}
}
