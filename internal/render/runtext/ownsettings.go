package runtext

import (
	"maps"
	"slices"

	"interleave/internal/analysis/runset"
	"interleave/reports/result"
)

// OwnSettings are the choices of a run's protocol that set it apart from others in a comparison.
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

// OtherOwnSettings returns, for each run, its own settings that the qualifier does not cover. It leaves out
// a value that the other runs have too.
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
		for setting, value := range own[i] { // order: into a map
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
			case runset.Execution(r).Defaults[setting] != "" && (setting == "logic" || s.Varies(setting)): // the row or its group names it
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
