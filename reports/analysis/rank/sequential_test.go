package rank

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"

	"interleave/internal/base/settingtable"
	"interleave/internal/testutil/suite"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestLooksSpendTheErrorRate(t *testing.T) {
	spent := 0.0
	for _, l := range looks {
		spent += l.share
		if want := math.Log(1 + (math.E-1)*float64(l.seeds)/settingtable.MostSeeds); spent > want || spent < want-0.003 {
			t.Errorf("%d seeds have spent %v, want %v", l.seeds, spent, want)
		}
	}
	if looks[0].seeds != settingtable.FirstSeeds || NextSeeds(settingtable.MostSeeds) != settingtable.MostSeeds {
		t.Errorf("the looks %v do not span the seeds", looks)
	}
}

// sample adds seeds to a map of two protocols until nothing is open. In each cell, occ has the given lead, and each run has
// independent noise, which its own confidence interval states correctly.
func sample(random *rand.Rand, leads []float64, noise float64) (standings []Standing) {
	var runs []*result.Result
	seeds := make([]int, len(leads))
	grow := func(cell int) {
		for n := max(settingtable.FirstSeeds, NextSeeds(seeds[cell])); seeds[cell] < n; seeds[cell]++ {
			for i, protocol := range []string{"2pl", "occ"} {
				mean := 1000 * (1 + float64(i)*leads[cell]) * (1 + noise*random.NormFloat64())
				half := 2.093 * 1000 * noise * (1 + 0.16*random.NormFloat64()) // as estimated from 20 batches
				r := fake.Point(protocol, fmt.Sprintf(`"ops":%d,"keys":%d`, 1+cell/3, 100+cell%3), seeds[cell]+1, mean, half)
				r.AutoSeeds, runs = true, append(runs, r)
			}
		}
	}
	for cell := range leads {
		grow(cell)
	}
	for before := 0; before < len(runs); {
		before, standings = len(runs), nil
		c := Compare(By{}, runs)
		for cell := range c.Configurations {
			s := c.Configurations[cell].Standing()
			if standings = append(standings, s); s.Open() != nil {
				grow(cell)
			}
		}
	}
	return standings
}

func TestRepeatedLooksKeepTheErrorRate(t *testing.T) {
	for cells, sweeps := range map[int]int{1: suite.Choose(t, 300, 2000), 9: suite.Choose(t, 10, 200)} {
		random, wrong := rand.New(rand.NewPCG(132, uint64(cells))), 0
		for range sweeps {
			for _, s := range sample(random, make([]float64, cells), 0.1) {
				if s.Verdict() == Won {
					wrong++
					break
				}
			}
		}
		t.Logf("%d of %d sweeps of %d cells have a false winner", wrong, sweeps, cells)
		if float64(wrong) > Alpha*float64(sweeps) {
			t.Errorf("want at most 5%%")
		}
	}
}

func TestSeedsGoWhereTheWinnerIsOpen(t *testing.T) {
	for _, c := range []struct {
		lead, noise float64
		least, most int
		want        []Verdict
	}{
		{0.5, 0.03, 3, 3, []Verdict{Won}},
		{0, 0.002, 3, 3, []Verdict{Tied}},
		{0.02, 0.003, 3, 3, []Verdict{Tied, Won}}, // the indifference zone
		{0.12, 0.08, 3, 24, []Verdict{Won}},
		{0, 0.2, 24, 24, []Verdict{Tied, TooLittleData}}, // a tie by chance is not believed
	} {
		const sweeps = 40
		random, expected := rand.New(rand.NewPCG(132, 0)), 0
		for range sweeps {
			s := sample(random, []float64{c.lead}, c.noise)[0]
			n, verdict := len(s.Variants[0].Runs), s.Verdict()
			if n >= c.least && n <= c.most && (verdict == c.want[0] || verdict == c.want[len(c.want)-1]) {
				expected++
			}
		}
		if expected < sweeps*9/10 {
			t.Errorf("%+v: only in %d of %d sweeps", c, expected, sweeps)
		}
	}
}
