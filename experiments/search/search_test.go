package search

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

func expand(t *testing.T, settings string) (*spec.Spec, []spec.Run) {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("distribution=uniform " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Add(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return s, runs
}

func TestResolve(t *testing.T) {
	_, runs := expand(t, "protocol=2pl,2pl-basic,calvin")
	all := Scope{Want: "anything", Refuse: func(string) error { return nil }}
	parameters := Scope{Want: "a parameter", Refuse: func(name string) error {
		if strings.Contains(name, ".") {
			return nil
		}
		return errors.New(name + " is refused")
	}}
	for _, c := range []struct {
		scope      Scope
		args, want string
	}{
		{all, "Backoff_Max,nodes", "[backoff-max][machines]"},
		{all, "victim 2pl.detect=off", "[2pl.victim 2pl-basic.victim][2pl.detect]"},
		{all, "commit", "[commit]"},
		{parameters, "commit", "commit is refused"},
		{parameters, "fsync", "fsync is refused"},
		{parameters, "fsnyc", `"fsnyc" is unknown (did you mean "fsync"?): want a parameter`},
		{all, "occ.victim", `"occ.victim" is unknown (did you mean "2pl.victim"?): want anything`},
		{all, "mpl mpl=2 mpl=3", "[mpl][mpl][mpl]"},
		{all, "nodes machines", "machines is named twice: want it once"},
	} {
		variables, err := c.scope.Resolve(strings.Fields(c.args), runs)
		got := ""
		for _, v := range variables {
			got += fmt.Sprint(v.Matches)
		}
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.args, got, c.want)
		}
	}
}

func TestScenarios(t *testing.T) {
	s, runs := expand(t, "protocol=2pl,calvin ops=4,8 seed=1,2 fsync=2ms param=2pl.victim=oldest,youngest")
	var got []string
	for _, rows := range Scenarios(Rows(s, runs, rank.IsDesign)) {
		got = append(got, rows[0].Scenario()+":")
		for _, r := range rows {
			got = append(got, fmt.Sprintf("%s ×%d;", r.Name(), len(r.Runs)))
		}
	}
	const rows = "2pl victim=oldest ×2; calvin ×2; 2pl victim=youngest ×2;"
	if want := "ops 4: " + rows + " ops 8: " + rows; strings.Join(got, " ") != want {
		t.Errorf("got  %s\nwant %s", strings.Join(got, " "), want)
	}
}

func TestSamplerExecutesARunOnceInAModeThatIgnoresOrder(t *testing.T) {
	s, runs := expand(t, "protocol=2pl seed=1..200")
	replayed := func(runs []spec.Run) (seeds []int) {
		executed := 0
		l := Sampler{Execute: func(_ string, jobs []pool.Job) (results []*reports.Result, _ error) {
			for _, j := range jobs {
				if executed++; j.Mode == pool.OnBoth {
					seeds = append(seeds, int(j.Spec.Seed))
				}
				results = append(results, &reports.Result{Committed: uint64(j.Spec.Seed)})
			}
			return results, nil
		}}
		for _, batch := range [][]spec.Run{runs[:50], runs} {
			l.Add(s, batch...)
			if _, err := l.Measure(""); err != nil {
				t.Fatal(err)
			}
		}
		if r := l.Results(runs[70])[0]; executed != len(runs) || r.Committed != uint64(runs[70].Seed) {
			t.Errorf("executed %d of %d runs, and seed %d has the result of %d", executed, len(runs), runs[70].Seed, r.Committed)
		}
		return slices.Sorted(slices.Values(seeds))
	}
	forwards := replayed(runs)
	slices.Reverse(runs[1:])
	if backwards := replayed(runs); !slices.Equal(forwards, backwards) || forwards[0] != 1 || len(forwards) < 2 || len(forwards) > 25 {
		t.Errorf("replayed the seeds %v, and in another order %v: want the first and about one in 25", forwards, backwards)
	}
}

func TestPartsCoverEachItemOnce(t *testing.T) {
	items := []int{0, 1, 2, 3, 4, 5, 6}
	for count := 1; count <= 9; count++ {
		for groups := 1; groups <= 4; groups++ {
			for group := range groups {
				var got []int
				for index := 1; index <= count; index++ {
					if share, ok := (Part{index, count}).Within(group, groups); ok {
						got = append(got, Select(share, items)...)
					}
				}
				if slices.Sort(got); !slices.Equal(got, items) {
					t.Errorf("%d parts have the items %v of group %d of %d", count, got, group, groups)
				}
			}
		}
	}
}
