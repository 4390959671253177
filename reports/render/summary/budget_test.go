package summary

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
)

func TestBudgetKeepsTheLargestTableThatFits(t *testing.T) {
	// With r rows and c columns, the table is 10c-2 wide, and r+2 lines high.
	block := form{whole: size{20, 10}, least: size{3, 2}, table: func(z size) answer.Table {
		texts := slices.Repeat([]string{"12345678"}, z.columns)
		return answer.Table{Heads: texts, Rows: slices.Repeat([]answer.Row{{Cells: answer.Cells(texts...)}}, z.rows), Style: answer.Matrix}
	}}
	for name, c := range map[string]struct { // order: independent cases
		budget budget
		want   size
	}{
		"unlimited":      {unlimited, size{20, 10}},
		"a page":         {pageBudget, size{12, 7}},
		"an exact fit":   {screenBudget(prose.Printer{Width: 78}, 12), size{10, 8}},
		"one less":       {screenBudget(prose.Printer{Width: 77}, 11), size{9, 7}},
		"the least size": {screenBudget(prose.Printer{Width: 10}, 2), size{3, 2}},
	} {
		table := c.budget.fit(block)
		if got := (size{len(table.Rows), len(table.Heads)}); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestColumnsAreOmittedByPriority(t *testing.T) {
	columns := []column{{head: "a", priority: low}, {head: "b"}, {head: "c", priority: high}, {head: "d", priority: medium}}
	for n, want := range []string{"b", "bc", "bcd", "abcd"} {
		var got strings.Builder
		for _, c := range mostImportant(columns, n) {
			got.WriteString(c.head)
		}
		if got.String() != want {
			t.Errorf("with %d optional columns: got %s, want %s", n, &got, want)
		}
	}
}
