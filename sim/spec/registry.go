package spec

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"interleave/internal/base/input"
	"interleave/nodes"
	"interleave/sim/netsim"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/workloads"
)

func protocolNames() []string {
	var names []string
	for _, p := range txnproto.AllProtocols() {
		names = append(names, p.Name)
	}
	return names
}

// ProtocolNamed returns the protocol of that name. The error lists those that there are.
func ProtocolNamed(name string) (*txnproto.Protocol, error) {
	if p, ok := txnproto.ProtocolNamed(name); ok {
		return p, nil
	}
	if p, ok := txnproto.ProtocolNamed(input.Choice(name, protocolNames())); ok {
		return p, nil
	}
	return nil, unknownName("protocol", name, protocolNames())
}

func distributionNames() []string {
	var names []string
	for _, c := range rng.Choosers() {
		names = append(names, c.Name)
	}
	return names
}

func networkNames() []string {
	var names []string
	for _, p := range netsim.Presets() {
		names = append(names, p.Name)
	}
	return names
}

func workloadNames() []string {
	var names []string
	for _, w := range workloads.Workloads() {
		names = append(names, w.Name)
	}
	return names
}

// workloadInfo returns the registry's entry, an empty one for an unknown name.
func workloadInfo(name string) workloads.Info {
	info, err := workloads.Find(name)
	if err != nil {
		return workloads.Info{}
	}
	return info
}

func workloadParams(name string) []txnproto.Param { return workloadInfo(name).Params }

func workloadDefault(workload, param string) string {
	for _, d := range workloadParams(workload) {
		if d.Name == param {
			return d.Default
		}
	}
	return ""
}

// NewWorkload makes the run's workload.
func (r *Run) NewWorkload() (txnproto.Workload, error) {
	generators := r.Clients
	if r.Rate > 0 {
		generators = 1
	}
	w, err := workloads.New(r.Workload, r.WorkloadParam, generators)
	var dependent interface{ Under(protocol string) error }
	if errors.As(err, &dependent) {
		err = fmt.Errorf("workload %s: %w", r.Workload, dependent.Under(r.Protocol))
	}
	return w, err
}

// sameWorkload compares everything that checkWorkload reads.
func (r *Run) sameWorkload(o *Run) bool {
	return r.Workload == o.Workload && r.Clients == o.Clients && r.Rate == o.Rate && r.Priority == o.Priority &&
		r.Placement == o.Placement && r.Shards == o.Shards && maps.Equal(r.WorkloadParam, o.WorkloadParam)
}

func (r *Run) checkWorkload() error {
	switch info := workloadInfo(r.Workload); {
	case info.Clients > 0 && r.Rate > 0:
		return strangef("rate", "workload", "rate: %v is not allowed with workload %s: want 0, a closed loop", r.Rate, r.Workload)
	case info.Clients > 0 && r.Clients != info.Clients:
		return strangef("clients", "workload", "clients: %d is not allowed with workload %s: want %d", r.Clients, r.Workload, info.Clients)
	}
	w, err := r.NewWorkload()
	if err == nil {
		_, err = nodes.Place(w, r.Placement, r.Shards)
	}
	if err == nil {
		_, err = r.Priorities(w)
	}
	var c *workloads.Clash
	if errors.As(err, &c) {
		return clashf(keysOfParams(c.Params), "%w", err)
	}
	return err
}

// keysOfParams returns under which keys a spec has a workload's parameters.
func keysOfParams(names []string) []string {
	keys := slices.Clone(names)
	for i, name := range keys {
		if !shorthands[name] {
			keys[i] = "workload-param." + name
		}
	}
	return keys
}
