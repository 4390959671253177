package settings

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/rng"
	"interleave/txnproto/engine/client"
)

// Stored is what a result stores about its settings.
type Stored struct {
	Spec     Spec // Decode takes it over
	Record   Record
	Fixed    map[string]string // the settings that the protocol fixes
	Measured bool              // the run was on real servers

	ClientsUsed int // the number to which an open loop raised its clients, or 0

	AtPeak      bool // a search chose PeakClients, under the condition SubjectTo
	PeakClients int
	SubjectTo   string

	Alignment
}

// Alignment places a measurement, or its prediction, among others that have different fits. See runset.Align.
type Alignment struct {
	Labels     map[string]string // by setting, the text that replaces its fitted value
	Repetition int               // the number of earlier results with the same settings and seed
}

// Decode returns the values of a run. An unknown setting or a malformed value has only its text.
func Decode(s Stored) *Values {
	v := &Values{Record: s.Record, spec: s.Spec, alignment: s.Alignment}
	v.addImplied(s.Fixed)
	v.setFields(s.Fixed)
	v.Clients = max(v.Clients, s.ClientsUsed)

	// The remaining steps replace the text that would tell apart runs which belong together, or the reverse.
	text := v.spec.text
	if s.Measured {
		text["protocol"] += " measured"
	}
	v.ProtocolLabel = text["protocol"]
	if s.AtPeak {
		v.Peak, v.SubjectTo = true, s.SubjectTo
		v.Clients = s.PeakClients
		text["clients"] = PeakLoad
	}
	if s.SubjectTo != "" {
		text["subject-to"] = s.SubjectTo
		v.spec.order = slices.Insert(v.spec.order, slices.Index(v.spec.order, "clients")+1, "subject-to")
	}
	if zones.IsMatrix(v.Network) {
		v.matrix, text["network"] = v.Network, zones.Label(v.Network)
		if text["regions"] != "" {
			text["regions"] = text["network"]
		}
	}
	return v
}

// addImplied adds the text of the settings that the run uses, and that its spec leaves out.
func (v *Values) addImplied(fixed map[string]string) {
	for i := range settingtable.Stored {
		row := &settingtable.Stored[i]
		if _, stated := v.spec.text[row.Name]; stated || fixed[row.Name] != "" {
			continue
		}
		// Unused tells whether a setting with requirements is absent because it has its default.
		mayHaveDefault := row.ImpliesDefault() || row.Requires != nil
		if row.IfAbsent != "" {
			v.spec.text[row.Name] = row.IfAbsent
		} else if mayHaveDefault && !slices.Contains(v.Unused, row.Name) {
			v.spec.text[row.Name] = row.Default
		}
	}
}

// fieldIndex has the index in Settings of each setting that has a field.
var fieldIndex = func() map[string]int {
	index := map[string]int{}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Settings]()) {
		if name := field.Tag.Get("setting"); name != "" {
			index[name] = field.Index[0]
		}
	}
	return index
}()

// setFields sets the fields of Settings from their text.
func (v *Values) setFields(fixed map[string]string) {
	v.Param, v.WorkloadParam = v.paramsIn("param"), v.paramsIn("workload-param")
	fields := reflect.ValueOf(&v.Settings).Elem()
	for i := range settingtable.Rows {
		name := settingtable.Rows[i].Name
		text := cmp.Or(v.spec.text[name], fixed[name])
		switch at, hasField := fieldIndex[name]; {
		case text == "", slices.Contains(withoutField, name):
		case hasField:
			parseInto(fields.Field(at).Addr().Interface(), text)
		default:
			v.WorkloadParam[name] = text
		}
	}
	if v.Retry == client.RetryRegistered {
		v.RetryName = v.spec.text["retry"]
	}
}

// withoutField names the settings that have no tagged field, other than the workload's parameters that have a flag.
var withoutField = []string{"param", "workload-param", "phases", "extend"}

// paramsIn returns the parameters that a setting holds.
func (v *Values) paramsIn(holder string) map[string]string {
	values := map[string]string{}
	for _, name := range v.spec.params[holder] {
		values[name] = v.spec.text[holder+"."+name]
	}
	return values
}

// parseInto sets a field of Settings. It ignores errors, because a report must open even if a later release has given a
// setting a new syntax.
func parseInto(field any, text string) {
	switch p := field.(type) {
	case *string:
		*p = text
	case *bool:
		*p = text == "true"
	case *int:
		*p, _ = strconv.Atoi(text)
	case *int64: // a bandwidth, such as 500MB
		*p, _ = strconv.ParseInt(input.Number(strings.TrimSuffix(text, "B")), 10, 64)
	case *float64:
		*p, _ = strconv.ParseFloat(text, 64)
	case *time.Duration:
		*p, _ = time.ParseDuration(text)
	case *rng.Dist:
		*p, _ = rng.ParseDist(text)
	case *rng.Seed:
		seed, _ := strconv.ParseUint(text, 10, 64)
		*p = rng.Seed(seed)
	case *client.TimestampSource:
		*p = client.TimestampSource(max(0, slices.Index(client.TimestampSourceNames, text)))
	case *client.RetryPolicy:
		*p = client.RetryRegistered
		if builtin := slices.Index(client.RetryPolicyNames, text); builtin >= 0 {
			*p = client.RetryPolicy(builtin)
		}
	}
}
