//go:build slow

package main

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// TestPageHasEveryMeasuredCell: no stored measurement is left out of the table of cells, and the pages have their tables.
func TestPageHasEveryMeasuredCell(t *testing.T) {
	table, err := os.ReadFile("../../" + cellsFile)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range storedCells(t, "../../"+measuredFile) {
		if measured := fmt.Sprintf(",%d,%s,", len(c.FileRows), strings.Join(valueFields(c.Measured, c.MeasuredHalf, cellDigits), ",")); !strings.Contains(string(table), measured) {
			t.Errorf("%s lacks %s, %s: regenerate it with go run ./scripts/validity -real", cellsFile, c.variant(), c.conditions())
		}
	}
	for _, p := range []part{realSystemsPart, missesPart, failoverPart, saturationPart} {
		committedPart(t, p)
	}
}
