package main

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/manual"
)

// percentages returns the values of the percentages in text.
func percentages(text string) (values []float64) {
	for _, m := range regexp.MustCompile(`(\d+(?:\.\d+)?)%`).FindAllStringSubmatch(text, -1) {
		x, _ := strconv.ParseFloat(m[1], 64) // the pattern matches only numbers
		values = append(values, x)
	}
	return values
}

// sectionAt returns the text from the heading that has the anchor to the next heading, or "" if there is no such heading.
func sectionAt(page, anchor string) string {
	for _, section := range regexp.MustCompile(`(?m)^#+ `).Split(page, -1) {
		if title, text, _ := strings.Cut(section, "\n"); manual.Anchor(title) == anchor {
			return text
		}
	}
	return ""
}

// Every percentage in the README's section on accuracy must stand in the evidence. A row of its table must quote the
// very section that it links to, but may round to a whole number.
func TestReadmeQuotesTheEvidence(t *testing.T) {
	accuracy := sectionAt(committed(t, "README.md"), "accuracy-and-speed")
	if len(percentages(accuracy)) == 0 {
		t.Fatal(`the README has no percentages under "Accuracy and speed"`)
	}
	var all []float64
	pages, _ := filepath.Glob("../../docs/evidence/*.md")
	for _, page := range pages {
		all = append(all, percentages(committed(t, "docs/evidence/"+filepath.Base(page)))...)
	}
	linkedRow := regexp.MustCompile(`^\|.*?\((docs/evidence/[\w-]+\.md)#([\w-]+)\)`)
	for line := range strings.Lines(accuracy) {
		source, known := "docs/evidence", all
		if link := linkedRow.FindStringSubmatch(line); link != nil {
			source, known = link[1]+"#"+link[2], nil
			for _, x := range percentages(sectionAt(committed(t, link[1]), link[2])) {
				known = append(known, x, math.Round(x))
			}
		}
		for _, x := range percentages(line) {
			if !slices.Contains(known, x) {
				t.Errorf("%s lacks the README's %v%%: %s", source, x, line)
			}
		}
	}
}

func TestPageQuotesTheConstants(t *testing.T) {
	page := strings.ReplaceAll(committed(t, pageFile), "\n", " ")
	for _, phrase := range []string{
		fmt.Sprintf("runs with %d seeds", seeds),
		fmt.Sprintf("mean of %d runs of %d requests", referenceRuns, referenceRequests),
		fmt.Sprintf("has %d single runs", singleSeeds),
		fmt.Sprintf("drawn from %d of", pooledSeeds),
	} {
		if !strings.Contains(page, phrase) {
			t.Errorf("%s lacks %q", pageFile, phrase)
		}
	}
}

func TestWriteReplacesOnlyItsPart(t *testing.T) {
	page := committed(t, pageFile)
	file := filepath.Join(t.TempDir(), "page.md")
	if err := os.WriteFile(file, []byte(page), 0o666); err != nil {
		t.Fatal(err)
	}
	if err := (part{file, "unknown"}).write("new"); err == nil {
		t.Error("wrote a part that the page does not have")
	}
	if err := (part{file, geoPart.name}).write("new\n"); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(file)
	if want := strings.Replace(page, committedPart(t, geoPart), "new", 1); err != nil || string(got) != want {
		t.Errorf("wrong page (%v):\n%s", err, got)
	}
}

func TestCoverageFile(t *testing.T) {
	section, err := coverageSection(committed(t, coverageFile))
	expectPart(t, coveragePart, section, err)
}

// TestPageNamesEveryRow: the appendix has each claim and no others, and -commands numbers them alike. Its
// figures may be older than the program.
func TestPageNamesEveryRow(t *testing.T) {
	page, rows := committedPart(t, claimsPart), 0
	var commands strings.Builder
	writeCommands(&commands, sections)
	for _, s := range sections {
		for i := range s.claims {
			c := &s.claims[i]
			rows++
			if !strings.Contains(page, fmt.Sprintf("| %d. %s | %s |", rows, c.says, c.source)) || !strings.Contains(commands.String(), fmt.Sprintf("# Row %d: %s\nsimulate ", rows, c.says)) {
				t.Errorf("%s lacks %q or its commands: regenerate it with go run ./scripts/validity", appendixFile, c.says)
			}
		}
	}
	if n := len(regexp.MustCompile(`(?m)^\| \d+\. `).FindAllString(page, -1)); n != rows {
		t.Errorf("%s has %d rows, want %d", appendixFile, n, rows)
	}
}
