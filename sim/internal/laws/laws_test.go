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
			apply(t, rng.Seed(*seed).Stream(fmt.Sprint("law case ", n)), n, law.check, func(why exemption) {
				mu.Lock()
				defer mu.Unlock()
				exemptions[law.name+": "+string(why)]++
			})
		})
	}
	for n := 1; n <= cmp.Or(*cases, suite.Choose(t, 6, 300)); n++ {
		run(laws[(n-1)%len(laws)], n)
		if n%len(laws) == 0 { // This law simulates nothing, so it takes no case from the others.
			run(law{"company", anyCompany}, n)
		}
	}
}

// apply draws settings until the law applies to them. The flag -cases needs the given value to repeat that.
func apply(t *testing.T, random *rng.Stream, cases int, law func(*trial), onExempt func(exemption)) {
	const draws = 30
	for range draws {
		switch o := try(random, law).(type) {
		case exemption:
			onExempt(o)
		case violation:
			t.Fatalf("%s\nrepeat: go test -tags long ./sim/internal/laws -run '%s$' -seed %d -cases %d", o, t.Name(), *seed, cases)
		default:
			return
		}
	}
	t.Fatalf("the law applies to none of %d settings", draws)
}
