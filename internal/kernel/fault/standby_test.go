package fault

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
)

// injectWithStandbys has a node, clients and a member of the oracle in each of three zones, at the sites 0 to 2,
// 3 to 5 and 6 to 8. Only zone c has clients, and the member in zone b leads.
func injectWithStandbys(t *testing.T, plan string) *world {
	t.Helper()
	w := &world{loop: event.New(), leaders: []int{0}, serviceLeader: 7, shape: Shape{
		Nodes: 3, Shards: 1, Replicas: 3, Clients: 1, Services: []string{Oracle, Oracle, Oracle},
		Zones: &zones.Layout{Names: []string{"a", "b", "c"}, Nodes: 3, Clients: []int{2}},
	}}
	w.conditions = NewConditions(w.loop, 1, 3)
	var err error
	w.in, err = Inject(mustParse(t, plan), Config{
		Loop: w.loop, Conditions: w.conditions, Shape: w.shape, ClientSites: 3, SiteZones: slices.Repeat([]netsim.Zone{0, 1, 2}, 3), Cluster: w, Clients: w,
	})
	if err != nil {
		t.Fatal(err)
	}
	w.runTo(2 * time.Second)
	return w
}

func TestTargetsWithStandbys(t *testing.T) {
	for _, c := range []struct {
		fault, targets string
		cutFromLeader  []int
	}{
		{"crash:service=oracle", "service=oracle standby 1", nil},
		{"crash:zone=a", "n1+service=oracle", nil},
		{"partition:service=oracle", "service=oracle standby 1", []int{0, 1, 2, 3, 4, 5, 6, 8}},
		{"partition:service=oracle/nodes", "service=oracle standby 1/nodes", []int{0, 1, 2}},
		{"partition:zone=a", "n1+service=oracle", []int{0, 3, 6}},
		{"partition:n1", "n1", nil},
	} {
		w := injectWithStandbys(t, c.fault+"@1s")
		var cut []int
		for site := range 9 {
			if !w.in.connected(site, w.serviceLeader) {
				cut = append(cut, site)
			}
		}
		if got := w.in.Log()[0].Targets; got != c.targets || !slices.Equal(cut, c.cutFromLeader) {
			t.Errorf("%s: targets %q, and the leader is cut off from %v; want %q and %v", c.fault, got, cut, c.targets, c.cutFromLeader)
		}
	}
}

func TestObstaclesWithStandbys(t *testing.T) {
	for plan, want := range map[string]string{
		"crash:service=oracle@1s":                 "",
		"partition:service=oracle@1s":             "",
		"partition:zone=a@1s":                     "",
		"pause:service=oracle@1s,crash:zone=a@1s": "service oracle has no connected majority",
		"partition:service=oracle/clients@1s":     "a link of service oracle is cut",
		"crash:n1@1s,partition:zone=a/clients@1s": "a link of service oracle is cut", // of a standby that can lead
		"one-way:zone=a@1s":                       "",
	} {
		if got := injectWithStandbys(t, plan).in.Obstacle(time.Second); got != want {
			t.Errorf("%s: obstacle %q, want %q", plan, got, want)
		}
	}
}
