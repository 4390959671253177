// Package dimension has the one idea of what a sweep varies. A setting, a workload parameter and a protocol parameter
// are all a [Dimension], with a title, a unit and an order of its values. The named rows are the dimension [Rows].
//
//	results ─ Conditions ─► dimensions ─ ValueIn ─► a Point for each configuration
//	points ─ Longest or a Layout ─► Axis ─ Panels ─► the lines and bars of a chart, or the columns of a table
//
// The terminal, the figures, the HTML report and the web UI all arrange their values in this way.
package dimension

import (
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/settings"
	"interleave/reports/result"
)

// Dimension is something that a sweep can vary. The zero value is none.
type Dimension struct {
	Setting string // the name of a setting or of a parameter; a protocol's parameter has no prefix
	Within  string // WorkloadParam or ProtocolParam for a parameter, and otherwise ""
}

// The settings that hold parameters.
const (
	WorkloadParam = "workload-param"
	ProtocolParam = "param"
)

// Rows is the dimension of the things that are compared: the protocols with their variants, or the named rows.
var Rows = Dimension{Setting: "protocol"}

// Keys is the dimension of the key distribution, whose numeric part is theta.
var Keys = Dimension{Setting: "distribution"}

// Name returns the name that a user types.
func (d Dimension) Name() string { return names.Shown(d.Setting) }

// IsNamed reports whether a name that a user has typed refers to d.
func (d Dimension) IsNamed(name string) bool {
	if _, short, ofPolicy := strings.Cut(d.Setting, "."); ofPolicy && d.Within == ProtocolParam {
		return name == d.Setting || name == short
	}
	if _, short, qualified := strings.Cut(name, "."); qualified && d.Within == ProtocolParam {
		name = short
	}
	return names.Resolve(name) == d.Setting || d == Keys && name == "theta" || d == Rows && (name == "row" || name == "rows")
}

// Key returns the name under which Result.Setting has d. REQUIRES: d is not a protocol's parameter.
func (d Dimension) Key() string {
	if d.Within == "" {
		return d.Setting
	}
	return d.Within + "." + d.Setting
}

// ValueIn returns a run's value. Its text is "" if the run has none.
func (d Dimension) ValueIn(r *result.Result) Value {
	switch {
	case d == Keys:
		keys := runset.DistributionOf(r)
		return Value{Setting: d.Setting, Text: keys.String(), Keys: keys}
	case d.Within == ProtocolParam && !strings.Contains(d.Setting, "."): // a policy's parameter keeps its full name
		return d.ValueFor(r.Settings().Traits, r.Setting(d.Within+"."+r.Protocol()+"."+d.Setting))
	default:
		return Value{Setting: d.Setting, Within: d.Within, Text: r.Setting(d.Key())}
	}
}

// ValueFor returns the value that a text has under a protocol with the given traits. REQUIRES: d is not Keys.
func (d Dimension) ValueFor(protocol settings.Traits, text string) Value {
	isZero := text == "0" || text == "0s"
	return Value{Setting: d.Setting, Within: d.Within, Text: text, noLimit: isZero && slices.Contains(protocol.UnlimitedAtZero, d.Setting)}
}

// Text returns the text of a run's value.
func (d Dimension) Text(r *result.Result) string { return d.ValueIn(r).Text }

// Choosable reports whether one can choose the value, as of a limit or a timeout, and unlike a condition such as skew.
func (d Dimension) Choosable() bool {
	return d.Within == ProtocolParam || d.Within == "" && settingtable.Named(d.Setting).Choosable
}

// Proportional reports whether the values belong on a linear axis however they are spaced. They are either amounts of
// hardware, with which throughput should grow in a straight line, or exponents already.
func (d Dimension) Proportional() bool {
	return d == Keys || d.Within == "" && slices.Contains([]string{"machines", "shards", "replicas", "cpus", "data-disks"}, d.Setting)
}
