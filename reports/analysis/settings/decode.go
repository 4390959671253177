package settings

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/rng"
)

// Stored is what a result records about its settings.
type Stored struct {
	Spec     json.RawMessage
	Command  string            // the command that repeats the run
	Fixed    map[string]string // the settings that the protocol fixes
	Unused   []string          // those of settingtable.ListedIfUnused that had no effect
	Measured bool              // the run was on real servers

	ClientsUsed int // the number to which an open loop raised its clients, or 0

	AtPeak      bool // a search chose PeakClients, under the condition SubjectTo
	PeakClients int
	SubjectTo   string
	PeakCommand string // the command that repeats the search

	Alignment
}

// Alignment places a measurement, or its prediction, among others that have different fits. See runset.Align.
type Alignment struct {
	Labels     map[string]string // by setting, the text that replaces its fitted value
	Repetition int               // the number of earlier results with the same settings and seed
}

// Decode returns the settings of a result of any release. An unknown setting or a malformed value has only its text.
func Decode(s Stored) *Values {
	v := &Values{RunCommand: shell.ParseCommand(s.Command), text: map[string]string{}, params: map[string][]string{}, order: NamesIn(s.Spec)}
	v.Command = v.RunCommand
	if s.AtPeak {
		v.Command = shell.ParseCommand(s.PeakCommand)
	}
	v.Configuration = v.Command.Without("seed").String()
	for _, f := range v.Command.Flags {
		v.Given = append(v.Given, Assignment{names.Resolve(f.Name), f.Value})
	}
	v.alignment = s.Alignment
	v.readSpec(s)
	v.parse()
	v.Clients = max(v.Clients, s.ClientsUsed)
	if s.AtPeak {
		v.Clients = s.PeakClients
	}
	return v
}

// parse sets the typed fields. It ignores errors, so that the field of an absent setting is zero.
func (v *Values) parse() {
	t := v.text
	v.ProtocolLabel, v.Param = t["protocol"], t["param"]
	v.ClockDrift, _ = strconv.ParseFloat(t["clock-drift"], 64)
	v.ClockCatchUp = t["clock-catch-up"] == "true"

	v.Workload, v.Distribution, v.Classes = t["workload"], t["distribution"], t["classes"]
	if theta, err := strconv.ParseFloat(t["theta"], 64); err == nil {
		v.Theta = &theta
	}
	v.SQL, v.Schema, v.SQLFiles = t["sql"], t["schema"], t["sql-files"]

	v.Clients, _ = strconv.Atoi(t["clients"])
	v.AddsClients = t["add-clients"] == "true"
	v.SubjectTo = t["subject-to"]
	v.StoredProcedures = t["logic"] == "node"
	v.BuffersWrites = t["write-path"] == "buffered"
	v.Pipeline = t["pipeline"] == "true"
	v.Think, _ = rng.ParseDist(t["think"])
	v.Rate, _ = strconv.ParseFloat(t["rate"], 64)
	v.PerClient, _ = strconv.Atoi(t["per-client"])
	v.DedicatedClients = t["dedicated-clients"] == "true"
	v.MPL, _ = strconv.Atoi(t["mpl"])

	v.Retry = t["retry"]
	v.BackoffMax, _ = time.ParseDuration(t["backoff-max"])
	v.Replication, v.Commit, v.Regions = t["replication"], t["commit"], t["regions"]
	v.Fault, v.Crash = t["fault"], t["crash"]
	v.FailureDetection = t["failure-detection"] == "true"

	v.Requests, _ = strconv.Atoi(t["requests"])
	v.Duration, _ = time.ParseDuration(t["duration"])
	v.Warmup, _ = time.ParseDuration(t["warmup"])
	v.ExtendsRequests = t["extend"] == "both" || t["extend"] == "requests"
	v.PoolsSeeds = t["run-length"] == "pooled"
	seed, _ := strconv.ParseUint(t["seed"], 10, 64)
	v.Seed = Seed(seed)
	v.StarvationAfter, _ = time.ParseDuration(t["starvation-after"])
	v.StarvationAttempts, _ = strconv.Atoi(t["starvation-attempts"])
}

// readSpec sets the text of each setting and parameter, including those that the spec implies.
func (v *Values) readSpec(s Stored) {
	var raw map[string]json.RawMessage
	if json.Unmarshal(s.Spec, &raw) != nil {
		return
	}
	for _, row := range settingtable.Stored {
		if row.ImpliesDefault() && s.Fixed[row.Name] == "" {
			v.text[row.Name] = row.Default
		} else if row.IfAbsent != "" {
			v.text[row.Name] = row.IfAbsent
		}
	}
	for _, name := range s.Unused {
		delete(v.text, name)
	}
	// If a protocol and a workload have a parameter of the same name, the workload's is read last, and wins.
	for _, k := range slices.Sorted(maps.Keys(raw)) {
		value := raw[k]
		v.text[k] = settingText(value)
		params, ok := paramsIn(value)
		if !ok {
			continue
		}
		v.params[k] = slices.Sorted(maps.Keys(params))
		for p, value := range params { // order: each iteration sets a different map key
			v.text[k+"."+p] = settingText(value)
			if _, taken := raw[p]; !taken {
				v.text[p] = settingText(value)
			}
		}
	}
	v.Protocol = v.text["protocol"]
	if s.Measured {
		v.text["protocol"] += " measured"
	}
	if s.AtPeak {
		v.text["clients"] = PeakLoad
		if s.SubjectTo != "" {
			v.text["subject-to"] = s.SubjectTo
			v.order = slices.Insert(v.order, slices.Index(v.order, "clients")+1, "subject-to")
		}
	}
	if network := v.text["network"]; zones.IsMatrix(network) {
		v.matrix, v.text["network"] = network, zones.Label(network)
		if v.text["regions"] != "" {
			v.text["regions"] = v.text["network"]
		}
	}
}

// paramsIn returns the members of a JSON object, and false for any other value.
func paramsIn(v json.RawMessage) (params map[string]json.RawMessage, ok bool) {
	ok = v[0] == '{' && json.Unmarshal(v, &params) == nil
	return params, ok
}

func settingText(v json.RawMessage) string {
	var s string
	if isText := v[0] == '"' || string(v) == "null"; isText && json.Unmarshal(v, &s) == nil {
		return s
	}
	params, ok := paramsIn(v)
	if !ok {
		return string(v)
	}
	var list []string
	for _, n := range slices.Sorted(maps.Keys(params)) {
		list = append(list, n+"="+settingText(params[n]))
	}
	return strings.Join(list, ", ")
}

// NamesIn returns the names of the settings in a spec, in order of appearance.
func NamesIn(spec json.RawMessage) []string {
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
