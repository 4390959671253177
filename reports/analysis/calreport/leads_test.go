package calreport

import (
	"slices"
	"testing"
)

// checkCounts requires the same counts in either order of the rows.
func checkCounts(t *testing.T, rows []Row, leads Leads, pairs Pairs) {
	t.Helper()
	for range 2 {
		if l, p := LeadsOf(rows), PairsOf(rows); l != leads || p != pairs {
			t.Errorf("%#v and %+v, want %#v and %+v, for %+v", l, p, leads, pairs, rows)
		}
		slices.Reverse(rows)
	}
}

func TestOutcomeOfAPair(t *testing.T) {
	// The rival has 600/s, and is predicted to have 60/s. Ties range from 500 to 720, and from 50 to 72.
	for _, c := range []struct {
		measured, predicted float64
		leads               Leads
		pairs               Pairs
	}{
		{721, 72.1, Leads{Right: 1}, Pairs{1, 1}},
		{721, 72, Leads{Missed: 1}, Pairs{1, 1}},
		{721, 60.3, Leads{Missed: 1}, Pairs{1, 1}},
		{721, 60, Leads{Missed: 1}, Pairs{1, 0}},
		{721, 50, Leads{Missed: 1}, Pairs{1, 0}},
		{721, 49.9, Leads{Reversed: 1}, Pairs{1, 0}},
		{721, 0, Leads{Reversed: 1}, Pairs{1, 0}},
		{720, 72.1, Leads{False: 1}, Pairs{}},
		{720, 49.9, Leads{False: 1}, Pairs{}},
		{720, 50, Leads{Tied: 1}, Pairs{}},
		{500, 72, Leads{Tied: 1}, Pairs{}},
		{499, 49.9, Leads{Right: 1}, Pairs{1, 1}},
		{0, 0, Leads{Right: 1}, Pairs{1, 1}},
	} {
		checkCounts(t, []Row{throughputRow("2pl", "", c.measured, c.predicted), throughputRow("occ", "", 600, 60)}, c.leads, c.pairs)
	}
	checkCounts(t, []Row{throughputRow("2pl", "", 0, 0), throughputRow("occ", "", 0, 0)}, Leads{Tied: 1}, Pairs{})
}

func TestWhichRowsArePaired(t *testing.T) {
	for _, c := range []struct {
		name         string
		edit         func(*Row)
		leads, pairs int
	}{
		{"all", func(*Row) {}, 3, 3},
		{"fitted", func(r *Row) { r.UsedForFit = true }, 1, 1},
		{"not measured", func(r *Row) { r.Measured = nil }, 1, 1},
		{"not predicted", func(r *Row) { r.Predicted = nil }, 1, 1},
		{"other load", func(r *Row) { *r = throughputRow("2pl", "clients=2", 1, 1) }, 1, 1},
		{"variant of a protocol", func(r *Row) { r.Protocol = "occ" }, 3, 2},
		{"other commit protocol", func(r *Row) { r.Conditions = "commit=parallel" }, 3, 1},
		{"same optional value", func(r *Row) { r.Scenario.Optional = []Setting{{"clock-skew", "2s"}, {"staleness", "1s"}} }, 3, 3},
		{"other optional value", func(r *Row) { r.Scenario.Optional = []Setting{{"clock-skew", "1s"}, {"staleness", "2s"}} }, 2, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			rows := []Row{throughputRow("2pl", "", 1, 1), throughputRow("occ", "", 2, 2), throughputRow("to", "", 4, 4)}
			rows[1].Scenario.Optional = []Setting{{"staleness", "1s"}}
			c.edit(&rows[0])
			checkCounts(t, rows, Leads{Right: c.leads}, Pairs{c.pairs, c.pairs})
		})
	}
}
