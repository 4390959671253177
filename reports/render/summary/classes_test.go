package summary

import (
	"strings"
	"testing"
	"time"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestASweptSettingBringsItsClassIntoTheSummary(t *testing.T) {
	var runs []*result.Result
	for i, priority := range []string{"none", "long=1"} {
		r := fake.Point("2pl", `"priority":"`+priority+`"`, 1, 100, 1) // It lasts 10 s.
		r.Classes = []result.Class{{Name: "short", Committed: 500}, {Name: "long", Committed: uint64(3210 + 1110*i)}}
		runs = append(runs, r)
	}
	var b strings.Builder
	if err := Write(&b, rank.By{}, dimension.Layout{}, runs, 80); err != nil {
		t.Fatal(err)
	}
	if text := b.String(); !strings.Contains(text, "class long") || strings.Contains(text, "class short") || !strings.Contains(text, "321/s") || !strings.Contains(text, "432/s") {
		t.Errorf("want the throughputs of long alone in\n%s", text)
	}
	view, _ := rank.NewView(rank.By{}, runs, dimension.Layout{})
	if table := oneLine(Build(view, Page(nil)).Tables[0].Text(prose.Printer{Width: 200})); !strings.Contains(table, "throughput of long under 2PL 321 432") {
		t.Errorf("want the throughputs of long in %s", table)
	}
}

func TestATimeToRecoverComesWithItsLosses(t *testing.T) {
	for want, r := range map[string]*result.Result{ // order: each is tried alone
		"16% missed": fake.WithDeadline("2pl", time.Second, 10_000, 6800), "": fake.Run("", 100, 1),
	} {
		r.Availability = fake.WithFaultPlan("2pl", fake.CutLeader, 1, 100).Availability
		got := recoveryWithLosses(entry{Variant: rank.NewVariant("", rank.By{}, []*result.Result{r})})
		if oneLine(got.Text) != "1.60 s" || oneLine(got.Interval) != want {
			t.Errorf("got %+v, want 1.60 s and %q", got, want)
		}
	}
}
