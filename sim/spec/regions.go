package spec

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/message"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/workloads"
)

// This file has the setting regions, and the home regions of a run.

const (
	regionsName = "regions"

	clientsPerRegion = 5
	regionsMultiHome = 0.1
)

func regionsField() Field {
	f := networkField()
	f.Name, f.alternatives = regionsName, otherRegions
	f.help = message.Sprintf("a multi-region run with locality on this network (see %v); by default, each zone then has one node, one shard and %d clients, and multi-home is %v",
		message.Setting("network"), clientsPerRegion, regionsMultiHome)
	return networkValued(f, func(r *Run) *string { return &r.Regions })
}

func isHomeParam(name string) bool {
	return name == workloads.MultiHomeParam || name == workloads.ForeignHomeParam
}

// zoneCount returns the number of zones in a network, or 0 if it is not valid.
func zoneCount(network string) int {
	net, _ := netsim.Preset(network, 1)
	return len(net.Zones)
}

// regionalDefault returns the default that a setting has because of the run's regions, or "" if they do not
// affect it.
func regionalDefault(r *Run, setting string) string {
	n := 0
	switch setting {
	case networkName:
		return r.Regions
	case "clients":
		if r.Regions != "" && workloadInfo(r.Workload).Clients == 0 {
			n = clientsPerRegion * zoneCount(r.Regions)
		}
	case "shards", "machines":
		if r.Geography().hasHomes() {
			n = zoneCount(cmp.Or(r.Regions, r.Network))
		}
	case "replicas": // two nodes cannot hold three
		if r.Geography().hasHomes() && isReplicated(r) {
			n = min(zoneCount(cmp.Or(r.Regions, r.Network)), defaultReplicas)
		}
	}
	if n < 2 {
		return ""
	}
	return strconv.Itoa(n)
}

// applyRegions applies the defaults that depend on the zones. Those of the cluster need the network, which a sweep chooses later.
func (d defaults) applyRegions(r *Run) {
	if r.Regions != "" {
		foreign, _ := strconv.ParseFloat(r.WorkloadParam[workloads.ForeignHomeParam], 64) // the workload reports an error
		setParamDefault(r, workloads.MultiHomeParam, strconv.FormatFloat(max(0, min(regionsMultiHome, 1-foreign)), 'g', 9, 64))
		setParamDefault(r, "warehouses", strconv.Itoa(zoneCount(r.Regions)))
	}
	if !r.Geography().hasHomes() && zoneCount(r.Network) < 2 {
		return
	}
	for _, name := range []string{"shards", "machines", "replicas"} {
		if !d.given.has(name) {
			d.setAgain(name, r)
		}
	}
}

// setParamDefault sets a workload parameter, if the workload has it and it is not set.
func setParamDefault(r *Run, name, value string) {
	if _, set := r.WorkloadParam[name]; !set && r.Traffic().uses(name) {
		if r.WorkloadParam == nil {
			r.WorkloadParam = map[string]string{}
		}
		r.WorkloadParam[name] = value
	}
}

// otherRegions gives the usual presets of several zones, if the run has the setting regions.
func otherRegions(f *Field, r *Run) (all []Alternative) {
	for _, name := range usualNetworks {
		if r.Regions != "" && zoneCount(name) > 1 {
			all = append(all, f.alternative(r, name))
		}
	}
	return all
}

func (v *validator) checkRegions() error {
	switch r := v.run; {
	case r.Regions == "":
	case r.Network != r.Regions:
		return conflictf([]string{networkName, regionsName}, "%s conflicts with regions %s, which also selects the network: want only one of them", r.Network, r.Regions)
	case zoneCount(r.Regions) < 2:
		return message.ErrorIn("regions", "%s has a single zone: want a network of several zones, such as five-regions", r.Regions)
	}
	return nil
}

// checkHomes rejects a system with one shard for a workload that chooses its rows by home.
func (c *compatibility) checkHomes() error {
	if r := c.run; r.Shards == 1 && r.Traffic().choosesByHome() && isFixed(r, "shards") {
		return c.incompatible("workload", "protocol", "has one shard, so rows cannot have different homes", "a run without regions, multi-home and foreign-home")
	}
	return nil
}

// checkWorkloadHomes checks that the workload w can use the run's home regions.
func checkWorkloadHomes(r *Run, w txnproto.Workload, p storage.Placement) error {
	for _, name := range r.Geography().ReportedLocalities() {
		if slices.Contains(w.Classes(), name) {
			return fmt.Errorf("workload %s: class name %q is reserved in a run with home regions: want another name", r.Workload, name)
		}
	}
	h, err := r.Geography().Homes(p)
	if homed, ok := w.(txnproto.Homed); ok && h != nil {
		if _, err = homed.SetHomes(h); err != nil {
			return fmt.Errorf("workload %s: %w", r.Workload, err)
		}
	}
	return err
}

// sameHomes reports whether two runs with the same number of shards and clients have the same home regions.
func sameHomes(r, o *Run) bool {
	if !r.Geography().hasHomes() || !o.Geography().hasHomes() {
		return r.Geography().hasHomes() == o.Geography().hasHomes()
	}
	return r.Network == o.Network && r.Machines == o.Machines && r.Leaders == o.Leaders && r.ClientZones == o.ClientZones
}
