package reports

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/parts"
	"interleave/internal/base/zones"
)

// Setting returns the run's setting name as text, "" when it has none. A parameter that was
// given is one, too. A network's matrix is shortened to a label such as 4-zones-3fa29c.
func (r *Result) Setting(name string) string {
	r.readSettings()
	return r.settings[name]
}

// params returns the names of the parameters that the setting name holds.
func (r *Result) params(name string) []string {
	r.readSettings()
	return r.paramsOf[name]
}

// readSettings reads the spec once, and again if a copy of the result is given another.
func (r *Result) readSettings() {
	if len(r.Spec) == 0 || r.specRead == &r.Spec[0] {
		return
	}
	r.specRead, r.settings, r.paramsOf = &r.Spec[0], map[string]string{}, map[string][]string{}
	r.settingOrder = settingNames(r.Spec)
	var raw map[string]json.RawMessage
	if json.Unmarshal(r.Spec, &raw) != nil {
		return
	}
	for _, p := range parts.All {
		if r.FixedSettings[p.Setting] == "" {
			r.settings[p.Setting] = p.Default
		}
	}
	r.settings["leaders"], r.settings["client-zones"] = zones.Any, zones.All
	r.settings["batch-checks"] = "serial"
	r.settings["admission"], r.settings["leader-sync"], r.settings["service-failover"] = "immediate", "serial", "true"
	for _, name := range r.execution().Unused {
		delete(r.settings, name)
	}
	for k, v := range raw { // order: into a map
		r.settings[k] = settingText(v)
		var params map[string]json.RawMessage
		if json.Unmarshal(v, &params) != nil {
			continue
		}
		r.paramsOf[k] = slices.Sorted(maps.Keys(params))
		for p, v := range params { // order: into a map
			if _, taken := raw[p]; !taken {
				r.settings[p] = settingText(v)
			}
		}
	}
	if r.Measured != nil {
		r.settings["protocol"] += measuredSuffix
	}
	if network := r.settings["network"]; zones.IsMatrix(network) {
		r.matrix, r.settings["network"] = network, zones.Label(network)
	}
}

func settingText(v json.RawMessage) string {
	var s string
	if json.Unmarshal(v, &s) == nil {
		return s
	}
	var params map[string]json.RawMessage
	if json.Unmarshal(v, &params) != nil {
		return string(v)
	}
	var list []string
	for _, n := range slices.Sorted(maps.Keys(params)) {
		list = append(list, n+"="+settingText(params[n]))
	}
	return strings.Join(list, ", ")
}

// settingNames returns the names in a spec in the order in which it has them.
func settingNames(spec json.RawMessage) []string {
	d := json.NewDecoder(strings.NewReader(string(spec)))
	var names []string
	if _, err := d.Token(); err != nil {
		return nil
	}
	for d.More() {
		t, err := d.Token()
		if err != nil {
			return names
		}
		var value json.RawMessage
		if err := d.Decode(&value); err != nil {
			return names
		}
		names = append(names, t.(string))
	}
	return names
}
