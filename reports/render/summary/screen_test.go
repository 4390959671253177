package summary

import (
	"strings"
	"testing"

	"interleave/internal/base/layout"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/golden"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// Every form of the answer fits one screen, and each protocol is in it but where two or
// more settings take several values.
func TestAnswerFitsOneScreen(t *testing.T) {
	names := strings.Fields("2pl to occ si calvin mvto silo tictoc ssi rc a-protocol-of-some-length b c d e f g h i j k l")
	collected := fake.Collected("", 3, 0)
	with := func(spec string) *result.Result {
		r := *collected
		r.Spec = []byte(spec)
		return &r
	}
	sweep := func(protocols int, distributions ...string) []*result.Result {
		var all []*result.Result
		for _, d := range distributions {
			for _, p := range names[:protocols] {
				all = append(all, with(fake.Spec(p, d, "")))
			}
		}
		return all
	}
	many := strings.Fields("u1 u2 u3 u4 u5 u6 u7 u8 u9 u10 u11 u12 u13 u14 u15 u16 u17 u18 u19 u20 u21 u22 u23 u24 u25 u26")
	var map2, map3 []*result.Result
	for _, clients := range many {
		for _, keys := range []string{"100", "200"} {
			for _, d := range many[:2] {
				set := strings.NewReplacer(`"clients":20`, `"clients":`+clients[1:], `"keys":100000`, `"keys":`+keys)
				for _, p := range names[:3] {
					r := with(set.Replace(fake.Spec(p, d, "")))
					if map3 = append(map3, r); keys == "100" {
						map2 = append(map2, r)
					}
				}
			}
		}
	}
	for name, results := range map[string][]*result.Result{
		"two settings vary": map2, "three vary": map3,
		"one run": sweep(1, "uniform"), "four protocols": sweep(4, "uniform"), "all": sweep(len(names), "uniform"),
		"two distributions": sweep(4, "uniform", "zipfian"), "all on two": sweep(len(names), "uniform", "zipfian"), "many distributions": sweep(4, many...),
	} {
		var b strings.Builder
		if err := Write(&b, rank.ByThroughput, dimension.Layout{}, results, layout.ScreenWidth); err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(strings.TrimSuffix(b.String(), "\n"), "\n")
		if name == "all" { // Each protocol has its row, even if they do not fit.
			if rows := strings.Count(b.String(), "1,000/s   ±"); rows != len(names) {
				t.Errorf("%d rows for %d protocols:\n%s", rows, len(names), &b)
			}
		} else if len(lines) > 24 {
			t.Errorf("%s: %d lines:\n%s", name, len(lines), &b)
		}
		for _, l := range lines {
			if n := len([]rune(l)); n > layout.ScreenWidth {
				t.Errorf("%s: %d columns: %s", name, n, l)
			}
		}
		if cut := name == "many distributions" || name == "two settings vary"; cut != strings.Contains(b.String(), "of 26 ") {
			t.Errorf("%s: it does not say rightly whether all is shown:\n%s", name, &b)
		}
		if strings.HasSuffix(name, "vary") {
			continue
		}
		for _, r := range results {
			if p := r.Setting("protocol"); !strings.Contains(b.String(), p) {
				t.Errorf("%s: %s is not there:\n%s", name, p, &b)
			}
		}
	}
}

func TestSummaryGolden(t *testing.T) {
	for file, results := range map[string][]*result.Result{"summary.txt": fake.SkewSweep("0", "0.8"), "sweep.txt": fake.SkewSweep("0", "0.6", "0.9", "1.2")} {
		var b strings.Builder
		if err := Write(&b, rank.ByThroughput, dimension.Layout{}, results, layout.ScreenWidth); err != nil {
			t.Fatal(err)
		}
		golden.Check(t, file, b.String())
	}
}
