package result

import (
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/settings"
)

// decodedSettings caches Result.Settings.
type decodedSettings struct {
	values *settings.Values
	source settingsSource
}

// settingsSource identifies the fields from which the settings were decoded, so that a copy of a result may replace them.
type settingsSource struct {
	spec    *byte // the start of Spec
	record  *settings.Record
	peak    *Peak
	command string
}

// Settings returns what ran: the typed settings, and the record. It decodes them on first use.
func (r *Result) Settings() *settings.Values {
	source := settingsSource{record: r.Record, peak: r.Peak, command: r.Command}
	if len(r.Spec) > 0 {
		source.spec = &r.Spec[0]
	}
	if r.decoded == nil || r.decoded.source != source {
		r.decoded = &decodedSettings{r.decodeSettings(), source}
	}
	return r.decoded.values
}

func (r *Result) decodeSettings() *settings.Values {
	stored := settings.Stored{
		Spec: settings.ParseSpec(r.Spec), Fixed: r.FixedSettings,
		Measured: r.Measured != nil, ClientsUsed: r.ClientsUsed, Alignment: r.alignment,
	}
	if r.Record != nil {
		stored.Record = *r.Record
	} else {
		stored.Record = deriveRecord(r, &stored.Spec)
	}
	if p := r.Peak; p != nil {
		stored.AtPeak, stored.PeakClients, stored.SubjectTo = true, p.Clients, p.SubjectTo
	}
	return settings.Decode(stored)
}

// AskedFor returns a copy of r as the result of another request for the same run.
func (r *Result) AskedFor(request settings.Request) *Result {
	asked, record := *r, r.Settings().Record
	record.Request = request
	asked.Record = &record
	return &asked
}

// Aligned returns a copy of r whose Settings follow the alignment. Its stored fields are unchanged.
func (r *Result) Aligned(a settings.Alignment) *Result {
	aligned := *r
	aligned.alignment, aligned.decoded = a, nil
	return &aligned
}

// Setting returns the value of a setting, or of an explicitly given parameter, as text. It returns "" if the run
// has no such value, or does not use it. A parameter may be qualified, as in workload-param.warehouses.
// A network that is given as a latency matrix is shortened to a label such as 4-zones-3fa29c.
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

// SameSetting reports whether two runs agree on a setting. A run that does not use it agrees with its default, so that
// only the setting which makes it unused counts as a difference.
func SameSetting(a, b *Result, name string) bool {
	valueIn := func(r *Result) string {
		if r.Settings().Ignores(name) {
			return settingtable.Default(name)
		}
		return r.Setting(name)
	}
	return a.Setting(name) == b.Setting(name) || valueIn(a) == valueIn(b)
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
