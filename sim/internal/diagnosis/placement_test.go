package diagnosis

import (
	"strings"
	"testing"

	"interleave/internal/base/zones"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// inZones spreads the nodes over n zones named a, b and so on, with one shard per node.
func (r *run) inZones(n, nodes int) {
	r.Placement.Zones = zones.Layout{Names: strings.Split("abcdefg"[:n], ""), Nodes: nodes}
	r.Settings.Machines, r.Settings.Shards = nodes, nodes
}

func TestPlacedByOrder(t *testing.T) {
	seven := func(r *run) { r.inZones(7, 7); r.Placement.ServiceZones = []int{0, 1} }
	expect(t, "", seven)
	expect(t, ": leaders in a (", seven, func(r *run) { r.Settings.Shards = 1 })
	expect(t, "extra leaders in a (", seven, func(r *run) { r.Settings.Shards = 8 })
	expect(t, "clients in a, b, c, d, e (", seven, func(r *run) { r.Settings.Clients = 5 })
	threshold(t, "clients in a, b, c, d and 2 more", 7, 6, func(r *run, n int) { seven(r); r.Settings.Clients = n })
	expect(t, "global ordering in a", seven, func(r *run) { r.Placement.DefaultOrderingZone = true })
	threshold(t, "oracle in b", []int{1}, []int{1, 2}, func(r *run, best []int) {
		seven(r)
		r.Placement.HasOracle, r.Placement.ServiceZones = true, best
	})
	threshold(t, "services in a", true, false, func(r *run, full bool) { seven(r); r.Placement.HasServices, r.Settings.FullyReplicated = true, full })
	expect(t, "nodes in a, b, c (", func(r *run) { r.inZones(5, 3); r.Placement.Zones.Clients = []int{0} })
}

func TestEmptyZones(t *testing.T) {
	threshold(t, "none in c: use --clients 3", 3, 2, func(r *run, n int) {
		r.inZones(3, 3)
		r.Placement.Zones.Clients, r.Settings.Clients = []int{0, 1, 2}, n
	})
	// The three replicas of one shard could not use more nodes.
	for shards, want := range map[int]string{1: "", 2: "--nodes 5"} {
		r := healthy()
		r.inZones(5, 3)
		r.Settings.Shards = shards
		if n, _ := note.Find(r.biases(), finding.ZonesWithoutNodes); n.Args.Advice != want {
			t.Errorf("%d shards: %q, want %q", shards, n.Args.Advice, want)
		}
	}
}
