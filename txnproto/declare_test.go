package txnproto

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// Registered in the opposite order of their names.
var (
	zulu  = RegisterReason("zulu", "the last reason")
	alpha = RegisterReason("alpha", "the first reason")
)

func TestRegisteredReasons(t *testing.T) {
	if r, _ := Abort(zulu).Aborted(); r.String() != "zulu" || r.Help() != "the last reason" {
		t.Errorf("Abort(zulu) has the reason %v: %s", r, r.Help())
	}
	if r := RegisterReason("deadlock", "a cycle"); r != Deadlock {
		t.Errorf("a predefined name gives reason %d", r)
	}
	if r := RegisterReason("alpha", "the first reason"); r != alpha {
		t.Errorf("an equal declaration gives reason %d, not %d", r, alpha)
	}
	if twin := RegisterReason("zulu", "with another meaning"); twin.Help() != "with another meaning" || zulu.Help() != "the last reason" {
		t.Errorf("two packages that use one name do not keep their help: %q, %q", twin.Help(), zulu.Help())
	}
	all := slices.DeleteFunc(Reasons(), func(r AbortReason) bool { return r.String() == "shard-busy" }) // an example's
	if got := fmt.Sprint(all[:1], all[NumReasons-2:]); got != "[deadlock] [forward-validation alpha zulu]" {
		t.Errorf("Reasons begins and ends with %s", got)
	}
}

func TestInvalidDeclarations(t *testing.T) {
	refused := func(want string, declare func()) {
		defer func() {
			if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
				t.Errorf("got %q, want a panic with %q", got, want)
			}
		}()
		declare()
	}
	for _, name := range []string{"", "none", "Late", "too late", "a_b", "a.b", "a/b", "-a", "a-", "a--b", "2pc", strings.Repeat("a", 41)} {
		refused(fmt.Sprintf("reason name %q", name), func() { RegisterReason(name, "help") })
	}
	refused(`help ""`, func() { RegisterCounter(Counter{Name: "a"}) })
	refused(`Better "less"`, func() { RegisterCounter(Counter{Name: "a", Help: "b", Better: "less"}) })
	for _, r := range []AbortReason{NoReason, NumReasons, 255} {
		refused("an abort needs a reason", func() { Abort(r) })
	}
}

func TestCountersCombine(t *testing.T) {
	sum := RegisterCounter(Counter{Name: "sum", Help: "a total"})
	busiest := RegisterCounter(Counter{Name: "busiest", Help: "the largest total", Combine: MaxOfShards})
	RegisterCounter(Counter{Name: "peak", Help: "another package's counter, a sum"})
	peak := RegisterCounter(Counter{Name: "peak", Help: "the highest level", Combine: MaxOfShards, Gauge: true})
	RegisterCounter(Counter{Name: "by-name", Help: "written to Extra directly", Combine: MaxOfShards})
	var all ControlStats
	for _, values := range [][]uint64{{3, 9, 1}, {7, 7}} {
		var shard ControlStats
		for _, v := range values {
			sum.Add(&shard, v)
			busiest.Add(&shard, v)
			peak.Observe(&shard, v)
			shard.Extra["by-name"]++
			shard.Extra["undeclared"]++
		}
		all.Merge(&shard)
	}
	if want := map[string]uint64{"sum": 27, "busiest": 14, "peak": 9, "by-name": 3, "undeclared": 5}; !maps.Equal(all.Extra, want) {
		t.Errorf("got %v, want %v", all.Extra, want)
	}
	if !slices.Equal(all.declared, []*Counter{sum, busiest, peak}) || all.Declaration("undeclared") != nil {
		t.Errorf("declarations: %v", all.declared)
	}
}
