package runtext

import (
	"maps"
	"slices"

	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// OwnSettings describes the settings that a run's protocol chose itself, and in which the run differs from the
// others in a comparison.
type OwnSettings struct {
	Qualifier string   // follows the protocol's name: " (stored procedures)" or ""
	Others    []string // such as "write-path buffered"
}

// OwnSettingsAmong returns the own settings of each result, in order.
func OwnSettingsAmong(results []*result.Result) []OwnSettings {
	s := runset.New(results)
	others, all := OtherOwnSettings(s), make([]OwnSettings, len(results))
	for i, r := range results {
		all[i] = OwnSettings{s.Qualifier(r), others[r]}
	}
	return all
}

// OtherOwnSettings returns, for each run, the settings that its protocol chose itself. It leaves out the use of
// stored procedures, which the qualifier after the protocol's name shows, and values that the other runs have
// too.
func OtherOwnSettings(s *runset.Set) map[*result.Result][]string {
	// given has the values of each setting that came from a spec, and chosen those that a protocol
	// chose.
	given, chosen := map[string][]string{}, map[string][]string{}
	add := func(values map[string][]string, setting, value string) {
		if value != "" && !slices.Contains(values[setting], value) {
			values[setting] = append(values[setting], value)
		}
	}
	own := make([]map[string]string, len(s.Results))
	for i, r := range s.Results {
		own[i] = runset.OwnSettings(r)
		for setting, value := range own[i] { // order: each key updates only its own entry in chosen
			add(chosen, setting, value)
		}
	}
	settings, texts := slices.Sorted(maps.Keys(chosen)), map[*result.Result][]string{}
	for _, setting := range settings {
		for i, r := range s.Results {
			if own[i][setting] == "" {
				add(given, setting, r.Setting(setting))
			}
		}
		values := given[setting]
		if values == nil {
			values = chosen[setting]
		}
		for i, r := range s.Results {
			switch value := own[i][setting]; {
			case value == "" || slices.Equal(values, []string{value}):
			case r.Settings().Chosen[setting] != "" && (setting == "logic" || r.RegionLoss != nil && setting == "full-replication" || s.Varies(setting)): // already in the row's label
			case setting == "commit" && runset.IsSystem(r): // worth stating only if a spec gave a commit protocol
				if given[setting] != nil {
					texts[r] = append(texts[r], "its own commit protocol")
				}
			case value == result.NoCommitProtocol:
				texts[r] = append(texts[r], "no commit protocol with "+runset.StoredProcedures)
			default:
				texts[r] = append(texts[r], setting+" "+value)
			}
		}
	}
	return texts
}

// ChosenSkew returns an item of a heading for each clock skew that protocols have chosen, such as "clock-skew 4ms for
// tapir". It names no protocol if all have chosen it, and returns nothing if the skew is swept.
func (w *Writer) ChosenSkew() (items []string) {
	const setting = "clock-skew"
	if slices.Contains(slices.Concat(w.Varying, w.Covarying, w.Conditional), setting) {
		return nil
	}
	runs := map[string][]*result.Result{} // by the value that they chose
	for _, r := range w.Results {
		if value := r.Settings().Chosen[setting]; value != "" {
			runs[value] = append(runs[value], r)
		}
	}
	for _, value := range slices.Sorted(maps.Keys(runs)) {
		item := setting + " " + value
		if len(runs[value]) < len(w.Results) {
			item += " for " + prose.JoinAnd(runset.Protocols(runs[value]))
		}
		items = append(items, item)
	}
	return items
}
