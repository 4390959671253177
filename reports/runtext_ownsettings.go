package reports

import (
	"maps"
	"slices"
)

// OwnSettings are the choices of a run's protocol that set it apart from others in a comparison.
type OwnSettings struct {
	Qualifier string   // follows the protocol's name: " (stored procedures)" or ""
	Others    []string // such as "write-path buffered"
}

// OwnSettingsAmong returns those of each result, in order.
func OwnSettingsAmong(results []*Result) []OwnSettings {
	c := newComparison(results)
	others, all := otherOwnSettings(c), make([]OwnSettings, len(results))
	for i, r := range results {
		all[i] = OwnSettings{c.qualifier(r), others[r]}
	}
	return all
}

// otherOwnSettings returns, for each run, its own settings that the qualifier does not cover. It leaves out
// a value that the other runs have too.
func otherOwnSettings(c *comparison) map[*Result][]string {
	// By setting, the values of the runs that take it from the spec, and of those that choose it.
	given, chosen := map[string][]string{}, map[string][]string{}
	add := func(values map[string][]string, setting, value string) {
		if value != "" && !slices.Contains(values[setting], value) {
			values[setting] = append(values[setting], value)
		}
	}
	own := make([]map[string]string, len(c.results))
	for i, r := range c.results {
		own[i] = ownSettingsOf(r)
		for setting, value := range own[i] { // order: into a map
			add(chosen, setting, value)
		}
	}
	settings, texts := slices.Sorted(maps.Keys(chosen)), map[*Result][]string{}
	for _, setting := range settings {
		for i, r := range c.results {
			if own[i][setting] == "" {
				add(given, setting, r.Setting(setting))
			}
		}
		values := given[setting]
		if values == nil {
			values = chosen[setting]
		}
		for i, r := range c.results {
			switch value := own[i][setting]; {
			case value == "" || slices.Equal(values, []string{value}):
			case executionOf(r).Defaults[setting] != "" && (setting == "logic" || c.varies(setting)): // the row or its group names it
			case setting == "commit" && isSystem(r): // that goes without saying, unless another was asked for
				if given[setting] != nil {
					texts[r] = append(texts[r], "its own commit protocol")
				}
			case value == NoCommitProtocol:
				texts[r] = append(texts[r], "no commit protocol with "+storedProcedures)
			default:
				texts[r] = append(texts[r], setting+" "+value)
			}
		}
	}
	return texts
}
