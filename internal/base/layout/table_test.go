package layout

import (
	"strings"
	"testing"
)

// TestTableFits: a table that is too wide has headings of several lines, then prose of several
// lines, then columns in a second table, and last the names of runs above their rows.
func TestTableFits(t *testing.T) {
	runs := func(protocol, more string) *Table {
		g := &Table{Heads: []string{"protocol", "longest wait", "most attempts", "why"}, Names: 1, Prose: 1}
		g.Add(protocol, "1.00 ms", "2", more)
		return g
	}
	for _, c := range []struct {
		width int
		g     *Table
		want  string
	}{
		{50, runs("2pl", "all is well"), `
protocol  longest wait  most attempts  why
────────  ────────────  ─────────────  ───────────
2pl            1.00 ms              2  all is well
`},
		{40, runs("2pl", "all is well"), `
          longest      most
protocol     wait  attempts  why
────────  ───────  ────────  ───────────
2pl       1.00 ms         2  all is well
`},
		{55, runs("2pl", "all is well, and all that ends well is well"), `
          longest      most
protocol     wait  attempts  why
────────  ───────  ────────  ─────────────────────────
2pl       1.00 ms         2  all is well, and all that
                             ends well is well
`},
		{26, runs("2pl", "well"), `
protocol  longest wait
────────  ────────────
2pl            1.00 ms

              most
protocol  attempts  why
────────  ────────  ────
2pl              2  well
`},
		{28, runs("two-phase-locking", "well"), `
longest      most
   wait  attempts  why
───────  ────────  ────
two-phase-locking
1.00 ms         2  well
`},
	} {
		got := c.g.Text(c.width)
		if got != c.want[1:] {
			t.Errorf("in %d columns:\n%swant\n%s", c.width, got, c.want)
		}
		for line := range strings.Lines(got) {
			if n := Width(strings.TrimSuffix(line, "\n")); n > c.width {
				t.Errorf("%d columns, want %d: %s", n, c.width, line)
			}
		}
	}
}

// A sweep's table has no last cell for a protocol that lacks the last run.
func TestShortRowKeepsItsValues(t *testing.T) {
	table := Table{Heads: []string{"protocol", "4", "overhead"}, Names: 1, Prose: 1}
	table.Add("a subheading")
	table.Add("occ", "506")
	const want = "protocol    4  overhead\n────────  ───  ────────\na subheading\nocc       506\n"
	if got := table.Text(ScreenWidth); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
