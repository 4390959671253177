//go:build slow

package sensitivity

import (
	"maps"
	"slices"
	"testing"

	"interleave/experiments/search"
	"interleave/reports"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

func TestPartsExecuteOnlyJobsOfTheWholeAndAllItsScreening(t *testing.T) {
	for _, c := range []struct {
		flags string
		lead  float64 // of occ with 24 clients
	}{{"", 1.3}, {"", 1}, {" --ops 4,8", 1.3}} {
		const count = 3
		var screening []string // the runs of the whole analysis at that stage
		model := occGets(func(r *spec.Run) float64 {
			return c.lead * min(1, 48/float64(r.Clients)) * max(1, 12/float64(r.Clients))
		})
		jobsOf := func(part search.Part) map[string]pool.Mode {
			p, err := planOf(t, twoProtocols+c.flags, varying("clients,fsync,retry,victim"))
			if err != nil {
				t.Fatal(err)
			}
			modes := map[string]pool.Mode{}
			execute := func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
				for _, j := range jobs {
					id := j.Spec.Identity()
					if modes[id] = j.Mode; part.Count == 0 && (stage == "screening" || stage == "load") {
						screening = append(screening, id)
					}
				}
				return model(stage, jobs)
			}
			if part.Count == 0 {
				_, err = p.Run(execute)
			} else {
				err = p.RunPart(execute, part)
			}
			if err != nil {
				t.Fatal(err)
			}
			return modes
		}
		whole, union := jobsOf(search.Part{}), map[string]pool.Mode{}
		for index := 1; index <= count; index++ {
			own := jobsOf(search.Part{Index: index, Count: count})
			for run, mode := range own { // order: each is checked alone
				if want, ok := whole[run]; !ok || mode != want {
					t.Fatalf("%+v: part %d executes a job that the whole does not: %s %s", c, index, mode, run)
				}
			}
			if maps.Copy(union, own); len(own) > len(whole)*2/3 {
				t.Errorf("%+v: part %d executes %d of %d jobs", c, index, len(own), len(whole))
			}
		}
		if left := slices.DeleteFunc(slices.Clone(screening), func(run string) bool { _, ok := union[run]; return ok }); len(left) > 0 || screening == nil {
			t.Errorf("%+v: the parts leave %d of %d screening runs", c, len(left), len(screening))
		}
	}
}
