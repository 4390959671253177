package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestSummaryQuotesThePage: the summary and the README are fixed text, so they must be edited when a section is measured again.
func TestSummaryQuotesThePage(t *testing.T) {
	text, err := os.ReadFile("../../" + pageFile)
	if err != nil {
		t.Fatal(err)
	}
	summary, body, _ := strings.Cut(string(text), "\n## Real systems\n")
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	totals := regexp.MustCompile(`\*\*All\*\* \| \| \d+ (\| \d+ of \d+( \| \d+){3} \|)`).FindAllStringSubmatch(body, -1)
	if len(totals) == 0 {
		t.Error("no table has a total of leads")
	}
	for _, total := range totals {
		if leads := total[1]; !strings.Contains(summary, leads) || !strings.Contains(string(readme), leads) {
			t.Errorf("the summary or the README lacks the held-out leads %s", leads)
		}
	}
	for _, figure := range regexp.MustCompile(`\d[\d.]*%|\d+ of \d+`).FindAllString(summary, -1) {
		// The table of coverage has no percent signs.
		if !regexp.MustCompile(`[^\d.]` + regexp.QuoteMeta(strings.TrimSuffix(figure, "%")) + `(%| to | \| | expectations)`).MatchString(body) {
			t.Errorf("no section has the summary's figure %s: update text/realsystems.txt and %s", figure, pageFile)
		}
	}
}

// TestPageNamesEveryRow: the page has each claim and no others, and -commands numbers them alike. Its
// figures may be older than the program.
func TestPageNamesEveryRow(t *testing.T) {
	text, err := os.ReadFile("../../" + pageFile)
	if err != nil {
		t.Fatal(err)
	}
	page, rows := string(text), 0
	var commands strings.Builder
	writeCommands(&commands, sections)
	for _, s := range sections {
		for i := range s.claims {
			c := &s.claims[i]
			rows++
			if !strings.Contains(page, fmt.Sprintf("| %d. %s | %s |", rows, c.says, c.source)) || !strings.Contains(commands.String(), fmt.Sprintf("# Row %d: %s\nsimulate ", rows, c.says)) {
				t.Errorf("%s lacks %q or its commands: regenerate it with go run ./scripts/validity", pageFile, c.says)
			}
		}
	}
	table, err := os.ReadFile("../../" + coverageFile)
	if err != nil {
		t.Fatal(err)
	}
	if section, err := coverageSection(string(table)); err != nil || !strings.Contains(page, otherChecks+section+shortenedTitle) {
		t.Errorf("%s differs from text/otherchecks.txt, text/coverage.txt or %s (%v)", pageFile, coverageFile, err)
	}
	if splitPage(page)[multicorePart] != multicoreText {
		t.Errorf("%s differs from text/multicore.txt", pageFile)
	}
	if n := len(regexp.MustCompile(`(?m)^\| \d+\. `).FindAllString(page, -1)); n != rows {
		t.Errorf("%s has %d rows, want %d", pageFile, n, rows)
	}
}
