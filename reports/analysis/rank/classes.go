package rank

import (
	"slices"
	"strings"

	"interleave/reports/result"
)

// SweptClasses returns the transaction classes that the swept settings treat differently, as the priorities none and
// long=1 do the class long. The totals may hardly show what such a setting does to its class.
func (c *Comparison) SweptClasses() (names []string) {
	if len(c.Results) == 0 || len(c.Results[0].Classes) < 2 {
		return nil
	}
	for _, k := range c.Results[0].Classes {
		differs := func(setting string) bool {
			first := termOf(c.Results[0].Setting(setting), k.Name)
			return slices.ContainsFunc(c.Results, func(r *result.Result) bool { return termOf(r.Setting(setting), k.Name) != first })
		}
		if slices.ContainsFunc([]string{"priority", "deadline", "classes"}, differs) {
			names = append(names, k.Name)
		}
	}
	return names
}

// termOf returns the term for a class in a value such as long=2,short=1 or short:9;long:1, or "".
func termOf(value, class string) string {
	separator, assignment := ",", "="
	if strings.Contains(value, ":") {
		separator, assignment = ";", ":"
	}
	for term := range strings.SplitSeq(value, separator) {
		if name, _, _ := strings.Cut(term, assignment); strings.EqualFold(strings.TrimSpace(name), class) {
			return term
		}
	}
	return ""
}
