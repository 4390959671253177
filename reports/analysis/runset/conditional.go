package runset

import (
	"slices"

	"interleave/reports/result"
)

// findConditional sets Conditional. The results may come from several experiments, so a setting is left out if the other
// settings do not determine it.
func (s *Set) findConditional() {
	if len(s.Results) == 0 || s.Results[0].ConditionalSettings == nil {
		return
	}
	declared, columns := slices.Clone(s.Results[0].ConditionalSettings), s.Columns()
	others := slices.DeleteFunc(columns, func(name string) bool { return name == "seed" || slices.Contains(declared, name) })
	s.Conditional = slices.DeleteFunc(declared, func(name string) bool {
		return !splits(name, nil, s.Results) || splits(name, others, s.Results)
	})
}

// IsConditional reports whether a setting or parameter is in Conditional. A protocol's parameter is PROTOCOL.NAME.
func (s *Set) IsConditional(name string) bool { return slices.Contains(s.Conditional, name) }

// onlyFollows reports whether a setting is conditional, or holds parameters of which only conditional ones vary.
func (s *Set) onlyFollows(setting string) bool {
	owners := map[string][]string{"param": {"protocol"}, "workload-param": {"workload", "distribution"}}[setting]
	if owners == nil || len(s.Conditional) == 0 {
		return s.IsConditional(setting)
	}
	return !slices.ContainsFunc(paramsOf(s.Results, setting), func(name string) bool {
		return !s.IsConditional(name) && splits(name, owners, s.Results)
	})
}

// paramsOf returns the sorted names of the parameters that the results have within a setting.
func paramsOf(results []*result.Result, setting string) (names []string) {
	for _, r := range results {
		names = append(names, r.Params(setting)...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
