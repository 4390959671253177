package result

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/zones"
)

// measuredSuffix is appended to the protocol name that Result.Setting returns for a run on real servers. Reports
// therefore show such a run beside its simulated prediction, as if it were another protocol, and never average the
// two.
const measuredSuffix = " measured"

// Setting returns the value of a setting, or of an explicitly given parameter, as text. It returns "" if the run
// has no such value. A parameter may be qualified, as in workload-param.warehouses. A network that is given as a latency matrix is shortened to a label such as 4-zones-3fa29c.
// If a search chose the load, clients is PeakLoad, so that peaks are compared with each other whatever their loads.
func (r *Result) Setting(name string) string {
	r.readSettings()
	return r.settings[name]
}

// Params returns the names of the parameters within the given setting, if its value is a set of parameters.
func (r *Result) Params(name string) []string {
	r.readSettings()
	return r.paramsOf[name]
}

// readSettings decodes Spec on first use, and again if Spec has been replaced.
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
	for _, row := range settingtable.Rows {
		if impliesDefault(row) && r.FixedSettings[row.Name] == "" {
			r.settings[row.Name] = row.Default
		} else if row.IfAbsent != "" {
			r.settings[row.Name] = row.IfAbsent
		}
	}
	if r.Execution != nil {
		for _, name := range r.Execution.Unused {
			delete(r.settings, name)
		}
	}
	// If a protocol and a workload have a parameter of the same name, the workload's is read last, and wins.
	for _, k := range slices.Sorted(maps.Keys(raw)) {
		v := raw[k]
		r.settings[k] = settingText(v)
		var params map[string]json.RawMessage
		if json.Unmarshal(v, &params) != nil {
			continue
		}
		r.paramsOf[k] = slices.Sorted(maps.Keys(params))
		for p, v := range params { // order: each iteration sets a different map key
			r.settings[k+"."+p] = settingText(v)
			if _, taken := raw[p]; !taken {
				r.settings[p] = settingText(v)
			}
		}
	}
	if r.Measured != nil {
		r.settings["protocol"] += measuredSuffix
	}
	if r.Peak != nil {
		r.settings["clients"] = PeakLoad
		if r.Peak.SubjectTo != "" {
			r.settings["subject-to"] = r.Peak.SubjectTo
			r.settingOrder = slices.Insert(r.settingOrder, slices.Index(r.settingOrder, "clients")+1, "subject-to")
		}
	}
	if network := r.settings["network"]; zones.IsMatrix(network) {
		r.matrix, r.settings["network"] = network, zones.Label(network)
		if r.settings["regions"] != "" {
			r.settings["regions"] = r.settings["network"]
		}
	}
}

// impliesDefault reports whether a spec that lacks a setting stands for its default. Every run has all the parts, so
// that also holds for a part.
func impliesDefault(row settingtable.Row) bool { return row.OmitDefault || parts.Is(row.Name) }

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

// settingNames returns the names of the settings in a spec, in order of appearance.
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

// Protocol returns the name of the run's protocol. Unlike Setting("protocol"), it is the same for a run on real
// servers and for its simulated prediction.
func (r *Result) Protocol() string {
	if r.Measured != nil {
		return strings.TrimSuffix(r.Setting("protocol"), measuredSuffix)
	}
	return r.Setting("protocol")
}

// ExactSetting is like Setting, but returns a network's full latency matrix instead of its label. It also says that a run
// with faults has failure detection, which its spec leaves implicit.
func (r *Result) ExactSetting(name string) string {
	switch value := r.Setting(name); {
	case name == "failure-detection" && r.Availability != nil:
		return "true"
	case (name == "network" || name == "regions") && value != "" && r.matrix != "":
		return r.matrix
	default:
		return value
	}
}

// SettingNames returns the names of the settings that any of the results has, in order.
func SettingNames(results []*Result) []string {
	var names []string
	seen := map[string]bool{}
	for _, r := range results {
		r.readSettings()
		for i, n := range r.settingOrder {
			switch {
			case seen[n]:
			case impliesDefault(settingtable.Named(n)) && i > 0:
				// The preceding results omit this setting. Appending it would put it after the seed, so insert it
				// after the setting that precedes it in this result.
				names = slices.Insert(names, slices.Index(names, r.settingOrder[i-1])+1, n)
			default:
				names = append(names, n)
			}
			seen[n] = true
		}
	}
	return names
}
