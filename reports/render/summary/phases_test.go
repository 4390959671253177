package summary

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestEachPhaseHasItsWinner(t *testing.T) {
	runs := []*result.Result{fake.Phased("2pl", 1, 2000, 200, 1000, 3000), fake.Phased("occ", 1, 1000, 400, 1000, 1500)}
	view, _ := rank.NewView(rank.By{}, runs, dimension.Layout{})
	a := Build(view, Page(nil))
	if want := "By phase, 2PL wins p1 and p4; OCC wins p2; the lead is tied in p3."; !strings.Contains(strings.ReplaceAll(a.Sentence, "`", ""), want) {
		t.Errorf("%s\nwant %s", a.Sentence, want)
	}
	var got []string
	for _, table := range a.Tables {
		for _, row := range table.Rows {
			if column := slices.Index(table.Heads, "winner"); column >= 0 && table.Heads[0] == "phase" {
				got = append(got, row.Cells[0].Text+" "+row.Cells[1].Text+" "+row.Cells[column].Text)
			}
		}
	}
	if want := []string{"p1 0s 2PL", "p2 1s OCC", "p3 2s tie", "p4 3s 2PL"}; !slices.Equal(got, want) {
		t.Errorf("rows %q, want %q", got, want)
	}
}

func TestOtherPhasesAreNotRankedTogether(t *testing.T) {
	runs := []*result.Result{fake.Phased("2pl", 1, 2000, 200), fake.Phased("2pl", 1, 1000, 400, 1000)}
	view, _ := rank.NewView(rank.By{}, runs, dimension.Layout{})
	for _, table := range Build(view, Page(nil)).Tables {
		if strings.HasSuffix(table.Title, "by phase") {
			t.Errorf("runs with different phases have the table %q", table.Title)
		}
	}
}
