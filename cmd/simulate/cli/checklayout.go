package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"interleave/internal/kernel/netsim"
	"interleave/nodes"
	"interleave/nodes/storage"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/workloads"
)

// layoutOptions returns the data layout, which the checker needs for scans: the shard of each key, and
// the keys of the initial rows. If the header has no spec, no scan may be split by shard.
func layoutOptions(h *history.Header) (history.Options, error) {
	if h.Spec == "" {
		return history.Options{Present: h.Present()}, nil
	}
	settings := spec.New()
	if err := settings.Load("spec", layoutSettings([]byte(h.Spec))); err != nil {
		return history.Options{}, err
	}
	runs, err := settings.Expand()
	if err != nil {
		return history.Options{}, err
	}
	w, err := workloads.New(runs[0].Workload, runs[0].WorkloadParam, 1)
	if err != nil {
		return history.Options{}, err
	}
	p, err := storage.Place(w, runs[0].Placement, runs[0].Shards)
	if err != nil {
		return history.Options{}, err
	}
	if regions, err := copiesOf([]byte(h.Spec)); err != nil {
		return history.Options{}, err
	} else if regions > 0 {
		p = nodes.PlaceCopies(p, regions)
	}
	return history.Options{
		ShardOf: func(k history.Key) history.ShardID { return history.ShardID(p.ShardOf(txnproto.Key(k))) },
		Present: func(k history.Key) bool { return txnproto.HoldsAtStart(w, txnproto.Key(k)) },
	}, nil
}

// copiesOf returns the number of regions in a recorded spec with full replication, and otherwise 0.
func copiesOf(text []byte) (regions int, err error) {
	var recorded struct {
		Network         string
		FullReplication string `json:"full-replication"`
	}
	if json.Unmarshal(text, &recorded) != nil || recorded.FullReplication == "" || recorded.FullReplication == "off" {
		return 0, nil
	}
	net, err := netsim.Preset(recorded.Network, 1)
	return len(net.Zones), err
}

// withoutLocality removes the workload parameters that only choose among rows, and need the network for that.
func withoutLocality(params json.RawMessage) json.RawMessage {
	var byName map[string]json.RawMessage
	if json.Unmarshal(params, &byName) != nil || byName[workloads.MultiHomeParam] == nil && byName[workloads.ForeignHomeParam] == nil {
		return params
	}
	for _, name := range []string{workloads.MultiHomeParam, workloads.ForeignHomeParam, "txn-shards", "remote"} {
		delete(byName, name)
	}
	params, _ = json.Marshal(byName) // it was decoded from JSON
	return params
}

// layoutSettings removes from a recorded spec the settings that cannot affect the data layout, so
// that the protocols and parameters of another build cause no error. Unknown settings are kept,
// because they might affect the layout. The text is returned unchanged unless it is a JSON object
// that specifies the number of shards.
func layoutSettings(text []byte) []byte {
	var recorded struct{ Shards int }
	if json.Unmarshal(text, &recorded) != nil || recorded.Shards == 0 {
		return text
	}
	irrelevant := slices.DeleteFunc(spec.Fields(), func(f spec.Field) bool {
		return f.ShapesWorkload() || f.Name == "shards" || f.Name == "placement"
	})
	// Decoding into a map would hide duplicate keys. The text is valid JSON, so no error can occur.
	members := json.NewDecoder(bytes.NewReader(text))
	var kept [][]byte
	for _, _ = members.Token(); members.More(); {
		name, _ := members.Token()
		var value json.RawMessage
		if _ = members.Decode(&value); name == "workload-param" {
			value = withoutLocality(value)
		}
		if !slices.ContainsFunc(irrelevant, func(f spec.Field) bool { return f.Name == name }) {
			kept = append(kept, fmt.Appendf(nil, "%q:%s", name, value))
		}
	}
	return fmt.Appendf(nil, "{%s}", bytes.Join(kept, []byte(",")))
}
