//go:build long

package sim_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/param"
)

// otherContexts returns the settings that may keep a parameter from having an effect: other workloads and clusters, and
// other values of its owner's parameters.
func (p paramProbe) otherContexts(all []paramProbe) []string {
	contexts := []string{
		"", p.context + " shards=1", "network=three-zones", "write-path=buffered", "logic=node", "classes=a:1:ops=2,rmw=1",
		"mix=a", "mix=c", "mix=e", "mix=c logic=node", "mix=c workload-param=undo=1", "sql=testdata/seats.sql schema=testdata/seats-schema.sql",
	}
	if p.setting != "workload" {
		contexts = append(contexts, "workload=bank", "workload=smallbank", "workload=tpcc", "workload=queue", "workload=hot-row",
			"workload=two-transfers", "workload=cmsc624", seats, "param=journal_mode=wal write-path=buffered", "param=journal_mode=wal shards=3")
	}
	for _, other := range all {
		if other.owner != p.owner || other.Name == p.Name {
			continue
		}
		values := append([]string{other.to}, other.Choices...)
		if other.Kind == param.Int || other.Kind == param.Float {
			values = append(values, "0", "1")
		}
		for _, value := range values {
			contexts = append(contexts, p.context+" "+p.assign(other.Name, value))
		}
	}
	return contexts
}

// TestNoSettingIsIgnoredSilentlyOrRefusedWrongly checks the conditions that parameters declare. Wherever a note says that a
// value has no effect, the run must be the same without it, and a sweep must keep both runs, unless the workload cannot do
// what the other value says.
func TestNoSettingIsIgnoredSilentlyOrRefusedWrongly(t *testing.T) {
	all, cache := paramProbes(), resultCache{}
	for _, p := range slices.DeleteFunc(slices.Clone(all), func(p paramProbe) bool { return !param.IsConditional(&p.Param) }) {
		t.Run(p.owner+"."+p.Name, func(t *testing.T) {
			idle := 0
			for _, context := range p.otherContexts(all) {
				_, notes, err := p.expand(context + " " + p.assign(p.Name, p.to))
				if err != nil || !p.isNamedIn(notes) || p.try(t, context, cache) != reported {
					continue
				}
				idle++
				if p.Default == "" { // there is no second value at hand
					continue
				}
				runs, notes, err := p.expand(context + " " + p.assign(p.Name, p.Default+","+p.to))
				// The variant janus is always on columns. A second run would be the same one, labelled as one on rows.
				if p.owner == "tpcc" && p.Name == "conflicts" && strings.Contains(context, "variant=janus") {
					if err == nil || !strings.Contains(err.Error(), `"rows" is not allowed with variant=janus`) {
						t.Errorf("a sweep with %q has %d runs (%v): want rows to be refused", context, len(runs), err)
					}
					continue
				}
				// Only a former default is noted alone, although a sweep of it selects the value that it requires.
				selects := len(runs) == 2 && p.Requires.Param != "" && runs[0].Param[p.owner+"."+p.Requires.Param] == p.Requires.Value
				if len(runs) != 2 || !p.isNamedIn(notes) && !selects {
					t.Errorf("a sweep with %q has %d runs and the notes %q (%v): want 2 runs and a note", context, len(runs), notes, err)
				}
			}
			if idle == 0 && p.Needs != nil { // a workload may itself refuse a value whose Requires is not met
				t.Error("its needs are met in every context: want one in otherContexts in which they are not")
			}
		})
	}
}
