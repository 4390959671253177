//go:build slow

package cli

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/caveat"
	"interleave/sim"
)

// Whichever protocol leads, the advice on its settings must be accepted by all rows, and leave no row with an advantage.
func TestAdviceMakesSettingsEqual(t *testing.T) {
	sides := func(protocols, flags string) (all []caveat.Side) {
		line := "run --replication quorum --distribution uniform --check=false --clients 3 --requests 10 --warmup 1ms --format json --protocol "
		stdout, stderr, _ := command(sim.Run, "", strings.Fields(line+protocols+" "+flags)...)
		results, err := reports.ReadJSON(strings.NewReader(stdout))
		if err != nil {
			t.Fatal(err, stderr)
		}
		for _, r := range results {
			all = append(all, caveat.Side{Name: r.Protocol(), Runs: []*reports.Result{r}})
		}
		return all
	}
	all, qualified := sides("all", ""), 0
	named := func(names ...string) []caveat.Side {
		return slices.DeleteFunc(slices.Clone(all), func(s caveat.Side) bool { return !slices.Contains(names, s.Name) })
	}
	// No value of logic suits both janus and tapir.
	onRaft := slices.DeleteFunc(slices.Clone(all), func(s caveat.Side) bool { return s.Runs[0].Unlogged() })
	for _, leader := range all {
		for _, rows := range [][]caveat.Side{named(leader.Name, "2pl", "occ"), named(leader.Name, "bamboo", "aria", "calvin"), onRaft} {
			found := caveat.OfLead(leader, rows, rows)
			if found == nil || len(rows) == len(onRaft) && leader.Name != "aria" && leader.Name != "calvin" {
				continue
			}
			qualified++
			var names []string
			for _, s := range rows {
				names = append(names, s.Name)
			}
			equal := sides(strings.Join(names, ","), found[0].Advice.String())
			if len(equal) != len(rows) {
				t.Errorf("%s: %s leaves %d of the rows %v", leader.Name, found[0].Advice, len(equal), names)
			}
			for _, s := range equal {
				// The advice omits a setting that the leader would refuse, and does not shrink the cluster to a rival's single shard.
				// A rival that then leads gets advice of its own.
				omitted := func(setting string) bool { return leader.Runs[0].FixedSettings[setting] != "" || setting == "shards" }
				if left := caveat.OfLead(s, equal, equal); left != nil && (s.Name == leader.Name || !omitted(left[0].Detail)) {
					t.Errorf("%s among %v: after %s, %s still has its own %s", leader.Name, names, found[0].Advice, s.Name, left[0].Detail)
				}
			}
		}
	}
	if qualified < 2 {
		t.Errorf("%d protocols have settings of their own, want at least aria and calvin", qualified)
	}
}
