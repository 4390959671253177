package main

import (
	"encoding/csv"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
)

// The tests of this file check, without simulating, that the generator writes the committed CSV files and their sections
// of the page. They take the predictions from those files, which may be older than the program.

func committed(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile("../../" + file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// committedRows returns the rows of a CSV file without its header, and fails unless there are count of them.
func committedRows(t *testing.T, file string, count int) [][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(committed(t, file))).ReadAll()
	if err != nil || len(rows) != 1+count {
		t.Fatalf("%s has %d lines, want a header and %d rows (%v)", file, len(rows), count, err)
	}
	return rows[1:]
}

// restore stores a field of a CSV file in values, unless it is empty. A time is in units of timeUnit nanoseconds.
func restore(t *testing.T, values calreport.Values, m metric.Metric, field string, timeUnit float64) {
	t.Helper()
	if field == "" {
		return
	}
	x, err := strconv.ParseFloat(field, 64)
	if err != nil {
		t.Fatal(err)
	}
	if m.Unit == metric.Time {
		x *= timeUnit
	}
	values[calreport.Key(m)] = x
}

// committedPart returns the text that a part has on its page.
func committedPart(t *testing.T, p part) string {
	t.Helper()
	page := committed(t, p.file)
	from, to, err := p.find(page)
	if err != nil {
		t.Fatal(err)
	}
	return page[from:to]
}

func expectPart(t *testing.T, p part, generated string, err error) {
	t.Helper()
	if diff := cmp.Diff(committedPart(t, p), strings.TrimSpace(generated)); err != nil || diff != "" {
		t.Errorf("%s: %q differs from what the generator writes (%v):\n%s", p.file, p.name, err, diff)
	}
}

// expectSection compares a part of the page with its generated text. It ignores errors with a sign or a decimal,
// because the rounded predictions of a CSV file do not determine them.
func expectSection(t *testing.T, p part, generated string) {
	t.Helper()
	exact := regexp.MustCompile(`[+-]\d+%|\d+\.\d(%| pp)`)
	section := committedPart(t, p)
	if diff := cmp.Diff(exact.ReplaceAllString(section, "N"), exact.ReplaceAllString(generated, "N")); diff != "" {
		t.Errorf("%s differs from what the generator writes:\n%s", pageFile, diff)
	}
}

func expectFile(t *testing.T, file, generated string, err error) {
	t.Helper()
	if diff := cmp.Diff(committed(t, file), generated); err != nil || diff != "" {
		t.Errorf("%s differs from what the generator writes (%v):\n%s", file, err, diff)
	}
}

func TestGeoFile(t *testing.T) {
	cells, err := geoCells(skipRuns)
	if err != nil || len(cells) != 12+33+9 {
		t.Fatal(len(cells), err)
	}
	const firstPrediction = 5 // measured and predicted columns alternate
	for i, row := range committedRows(t, geoCellsFile, len(cells)) {
		for j, m := range geoMetrics {
			restore(t, cells[i].Predicted, m, row[firstPrediction+2*j], 1e6)
		}
	}
	table, err := geoCSV(cells)
	expectFile(t, geoCellsFile, table, err)
	expectSection(t, geoPart, geoSection(cells))
}

func TestGeoErrorRanges(t *testing.T) {
	cell := func(predicted float64) (c measuredCell) {
		c.Measured, c.Predicted = calreport.Values{}, calreport.Values{}
		for i, m := range geoMetrics {
			c.Measured[calreport.Key(m)], c.Predicted[calreport.Key(m)] = 100, predicted+float64(i)
		}
		return c
	}
	got := geoErrorRanges("all", []measuredCell{cell(150), cell(80), cell(100), {}})
	if want := "\n| all | 4 | -20% to +50% | -19% to +51% | -18% to +52% |"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStarvationFile(t *testing.T) {
	cells, err := starvationCells(storedStarvation(t), skipRuns)
	if err != nil {
		t.Fatal(err)
	}
	if restarts, deadlocks := len(inSets(cells, restartsSet)), len(inSets(cells, deadlocksSet)); restarts != 4 || deadlocks != 4 {
		t.Errorf("%d cells with restarts and %d with deadlocks, want 4 of each", restarts, deadlocks)
	}
	for i := range cells {
		cells[i].Predicted, cells[i].PredictedHalf = calreport.Values{}, calreport.Values{}
	}
	for i, row := range committedRows(t, starvationCellsFile, len(cells)*len(starvationHeadings)) {
		c := &cells[i/len(starvationHeadings)]
		m := metricNamed(strings.TrimSuffix(row[2], "_s"))
		restore(t, c.Predicted, m, row[5], 1e9)
		restore(t, c.PredictedHalf, m, row[6], 1e9)
	}
	table, err := starvationCSV(cells)
	expectFile(t, starvationCellsFile, table, err)
	expectSection(t, starvationPart, starvationSummary(cells))
}

func TestClaimsFile(t *testing.T) {
	claims := 0
	for _, s := range sections {
		claims += len(s.claims)
	}
	var findings []finding
	for _, row := range committedRows(t, claimsFile, claims) {
		findings = append(findings, finding{holds: row[3] == "true", shown: strings.ReplaceAll(row[4], "; ", lineBreak)})
	}
	table, err := claimsCSV(findings)
	expectFile(t, claimsFile, table, err)

	// The file has neither the commit of the measurements nor the page's code spans.
	_, commit, _ := strings.Cut(committedPart(t, claimCountPart), "at commit ")
	expectPart(t, claimCountPart, claimCount(findings, strings.TrimSuffix(commit, ".")), nil)
	section, generated := committedPart(t, claimsPart), strings.TrimSpace(claimTables(findings))
	if diff := cmp.Diff(strings.ReplaceAll(section, "`", ""), strings.ReplaceAll(generated, "`", "")); diff != "" {
		t.Errorf("%s differs from what the generator writes:\n%s", appendixFile, diff)
	}
}

func TestRankingsFile(t *testing.T) {
	var claims []claim
	for _, s := range explanations {
		claims = append(claims, s.claims...)
	}
	ratio := func(field string) float64 {
		x, err := strconv.ParseFloat(field, 64)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}
	var findings []finding
	for i, row := range committedRows(t, explanationsFile, len(claims)) {
		findings = append(findings, finding{holds: claims[i].reason == "", with: ratio(row[5]), without: ratio(row[6])})
	}
	table, err := explanationsCSV(findings)
	expectFile(t, explanationsFile, table, err)
	expectPart(t, rankingCountPart, rankingCount(findings), nil)
	expectPart(t, refutationsPart, refutations(findings), nil)
}
