package spec

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/message"
	"interleave/internal/base/parts"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/fault"
	"interleave/workloads/pgbench"
)

// This file has the settings of a cluster with a copy of all rows in every zone; see commit.Replica.

const (
	fullReplicationName = "full-replication"
	copiesOff           = "off"
	copiesAsync         = "async"
	copiesSync          = "sync"

	// These values of ordering-zone name no zone. A zone with the same name takes precedence.
	centralZone = "central"
	firstZone   = "first"
)

func fullReplicationField() Field {
	return choiceField(Field{
		Name: fullReplicationName, Group: groupCluster, alternatives: usualValues, design: true,
		Choices: oneOf(copiesOff, copiesAsync, copiesSync),
		Help:    "every zone has a copy of all rows, and executes all transactions: async (a log is durable within its zone; the default of slog and detock) or sync (on a majority of its replicas, in several zones)",
	}, func(r *Run) *string { return &r.FullReplication })
}

func orderingZoneField() Field {
	f := textField(Field{
		Name: "ordering-zone", Group: groupCluster, commaFree: true, Want: "the name of a zone, " + centralZone + " (nearest to the clients) or " + firstZone,
		help: message.Sprintf("with %v: the zone of calvin's log, and of slog's order of multi-home transactions", message.Setting("full-replication")),
	}, func(r *Run) *string { return &r.OrderingZone })
	f.set = func(r *Run, s string) error {
		if r.OrderingZone = zones.Name(s); r.OrderingZone == "" {
			return f.invalid(s)
		}
		return nil
	}
	f.alternatives = func(f *Field, r *Run) []Alternative {
		l, err := r.Geography().Zones()
		if err != nil || len(l.Names) < 2 {
			return nil
		}
		return listed(l.Names[len(l.Names)/2], l.Names[len(l.Names)-1])(f, r)
	}
	return f
}

// checkFullReplication rejects what a fully replicated cluster cannot do.
func (c *compatibility) checkFullReplication() error {
	r := c.run
	switch {
	case !r.Geography().FullyReplicated() && c.protocol.New == nil:
		return c.incompatible(fullReplicationName, "protocol", "needs a copy of all rows in every zone", copiesAsync+" or "+copiesSync)
	case !r.Geography().FullyReplicated():
		return nil
	case r.Logic != "node":
		return c.incompatible("logic", "protocol", "executes stored procedures in every zone under full replication", "node")
	case r.Workload == pgbench.Name:
		return c.incompatible("workload", "protocol", "has no SQL layer under full replication", "another workload")
	case r.Leaders != "" && r.Leaders != zones.Any && r.Leaders != nearClients:
		return c.incompatibleWanting("leaders", "protocol", "has leaders in every zone under full replication",
			message.Sprintf("%s, and perhaps %v", zones.Any, message.Setting("ordering-zone")))
	}
	const stops = "cannot rebuild the rows of a node that has lost its memory under full replication"
	const instead = "another kind of fault; partition:zone=NAME measures what the loss of a zone loses"
	plan, _ := fault.Parse(cmp.Or(r.Fault, fault.None)) // Validate reports an error
	switch {
	case r.Crash != "":
		return c.incompatible("crash", "protocol", stops, instead)
	case slices.ContainsFunc(plan, func(f fault.Fault) bool { return f.Kind.StopsNodes() }):
		return c.incompatible("fault", "protocol", stops, instead)
	}
	return c.checkGeography()
}

// checkSynchronousLogs rejects sync if a log could be durable within one zone.
func (c *compatibility) checkSynchronousLogs() error {
	r := c.run
	l, err := r.Geography().Zones()
	n := r.Geography().ReplicasOfShard()
	if err != nil || r.Geography().LogsWithinZones() || len(l.Names) == 1 || n > r.Machines {
		return nil
	}
	if r.Replication == "none" {
		return c.incompatible(fullReplicationName, "replication", "keeps each log on one node", copiesAsync)
	}
	for _, nodes := range l.Place(r.Shards, n) {
		leader := nodes[0]
		if local := slices.DeleteFunc(nodes, func(node int) bool { return l.OfNode(node) != l.OfNode(leader) }); len(local) > n/2 {
			return conflictOf([]string{fullReplicationName, "replicas", "replication"}, &parts.IncompatibleError{
				Setting: fullReplicationName, Value: copiesSync, Other: "replicas", OtherValue: strconv.Itoa(n),
				Reason: "leaves a majority of a log's replicas in one zone", Want: message.Text(copiesAsync + ", or another number of replicas"),
			})
		}
	}
	return nil
}

// checkGeography checks that every zone can have a copy of all rows.
func (c *compatibility) checkGeography() error {
	r := c.run
	switch g, _ := r.Geography().Copies(); { // checkOrderingZone reports an error
	case g == nil:
		return nil
	case r.Machines < g.Regions:
		want := message.Sprintf("at least %d", g.Regions)
		if r.Regions == "" {
			want = message.Sprintf("%v, or %v in place of %v", want, message.Setting(regionsName), message.Setting("network"))
		}
		return c.incompatibleWanting("machines", "protocol", "has a copy of all rows in every zone", want)
	case r.Shards%g.Regions != 0:
		return c.incompatible("shards", "protocol", "has a copy of every partition in every zone",
			fmt.Sprintf("a multiple of %d, such as %d for %s", g.Regions, r.Shards*g.Regions, units.Plural(r.Shards, "partition")))
	default:
		return c.checkSynchronousLogs()
	}
}

func (v *validator) checkOrderingZone() error {
	_, err := v.run.Geography().Copies()
	return err
}
