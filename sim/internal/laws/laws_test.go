package laws

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	_ "interleave/internal/testutil/tuned"
)

var (
	seed  = flag.Uint64("seed", 1, "seed of the cases")
	cases = flag.Int("cases", 0, "number of cases (default 6, or 300 under the build tag long)")
)

type law struct {
	name  string
	check func(*trial)
}

var laws = []law{
	{"null", nullChange},
	{"restate", restatement},
	{"idle", withoutConflicts},
	{"scale", scaledTime},
	{"device", slowerDevice},
	{"trace", recomputedMetrics},
}

func TestLaws(t *testing.T) {
	var mu sync.Mutex
	exemptions := map[string]int{}
	t.Cleanup(func() {
		for _, reason := range slices.Sorted(maps.Keys(exemptions)) {
			t.Logf("%4d %s", exemptions[reason], reason)
		}
	})
	run := func(law law, n int) {
		t.Run(fmt.Sprintf("%s-%d", law.name, n), func(t *testing.T) {
			t.Parallel()
			random := rng.Seed(*seed).Stream(fmt.Sprint("law case ", n))
			const draws = 30
			for range draws {
				switch o := try(random, law.check).(type) {
				case exemption:
					mu.Lock()
					exemptions[law.name+": "+string(o)]++
					mu.Unlock()
				case violation:
					t.Fatalf("%s\nrepeat: go test ./sim/internal/laws -run '%s$' -seed %d -cases %d", o, t.Name(), *seed, n)
				default:
					return
				}
			}
			t.Fatalf("the law applies to none of %d settings", draws)
		})
	}
	for n := 1; n <= cmp.Or(*cases, suite.Choose(t, 6, 300)); n++ {
		run(laws[(n-1)%len(laws)], n)
		if n%len(laws) == 0 { // This law simulates nothing, so it takes no case from the others.
			run(law{"company", anyCompany}, n)
		}
	}
}
