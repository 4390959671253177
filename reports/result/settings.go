package result

import (
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/settings"
)

// decodedSettings caches Result.Settings.
type decodedSettings struct {
	values      *settings.Values
	spec        *byte // the start of the Spec that was decoded
	command     string
	peakCommand string
}

// Settings returns the run's settings as typed values. It decodes them on first use, and again if the spec or the command
// has been replaced.
func (r *Result) Settings() *settings.Values {
	stored := settings.Stored{Spec: r.Spec, Command: r.Command, Fixed: r.FixedSettings, Measured: r.Measured != nil, Alignment: r.alignment}
	stored.ClientsUsed = r.ClientsUsed
	if r.Execution != nil {
		stored.Unused = r.Execution.Unused
	}
	if p := r.Peak; p != nil {
		stored.PeakCommand, stored.AtPeak, stored.PeakClients, stored.SubjectTo = p.Command, true, p.Clients, p.SubjectTo
	}
	if len(r.Spec) == 0 {
		return settings.Decode(stored)
	}
	if d := r.decoded; d == nil || d.spec != &r.Spec[0] || d.command != stored.Command || d.peakCommand != stored.PeakCommand {
		r.decoded = &decodedSettings{settings.Decode(stored), &r.Spec[0], stored.Command, stored.PeakCommand}
	}
	return r.decoded.values
}

// Aligned returns a copy of r whose Settings follow the alignment. Its stored fields are unchanged.
func (r *Result) Aligned(a settings.Alignment) *Result {
	aligned := *r
	aligned.alignment, aligned.decoded = a, nil
	return &aligned
}

// Setting returns the value of a setting, or of an explicitly given parameter, as text. It returns "" if the run
// has no such value. A parameter may be qualified, as in workload-param.warehouses. A network that is given as a latency matrix is shortened to a label such as 4-zones-3fa29c.
// If a search chose the load, clients is PeakLoad, so that peaks are compared with each other whatever their loads.
func (r *Result) Setting(name string) string { return r.Settings().Text(name) }

// Params returns the names of the parameters within the given setting, if its value is a set of parameters.
func (r *Result) Params(name string) []string { return r.Settings().Params(name) }

// Protocol returns the name of the run's protocol. Unlike Setting("protocol"), it is the same for a run on real
// servers and for its simulated prediction.
func (r *Result) Protocol() string { return r.Settings().Protocol }

// ExactSetting is like Setting, but returns a network's full latency matrix instead of its label. It also says that a run
// with faults other than surges has failure detection, which its spec leaves implicit.
func (r *Result) ExactSetting(name string) string {
	if name == "failure-detection" && r.Availability != nil && !r.Availability.SurgesOnly {
		return "true"
	}
	return r.Settings().ExactText(name)
}

// SettingNames returns the names of the settings that any of the results has, in order.
func SettingNames(results []*Result) []string {
	var names []string
	seen := map[string]bool{}
	for _, r := range results {
		own := r.Settings().Names()
		for i, n := range own {
			switch {
			case seen[n]:
			case settingtable.Named(n).ImpliesDefault() && i > 0:
				// The preceding results omit this setting. Appending it would put it after the seed, so insert it
				// after the setting that precedes it in this result.
				names = slices.Insert(names, slices.Index(names, own[i-1])+1, n)
			default:
				names = append(names, n)
			}
			seen[n] = true
		}
	}
	return names
}
