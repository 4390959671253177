package upgrade

import (
	"encoding/json"
	"maps"
	"math"
	"path"
	"slices"
	"strings"
)

// SameReport reports whether the JSON report of a search, as the given version stored it, agrees with the one that is
// derived from the same runs now. search is the name of the report's file without its extension.
//
// The derived report may have more fields. It may also differ in the fields that were corrected after that version; the
// names of those that do are returned.
func SameReport(search, version, stored, derived string) (corrected []string, same bool) {
	var d reportDiff
	for _, c := range changes {
		if c.search == search && c.isAfter(version) {
			d.patterns = append(d.patterns, c.correctedFields...)
		}
	}
	var was, now any
	if json.Unmarshal([]byte(stored), &was) != nil || json.Unmarshal([]byte(derived), &now) != nil || !d.agree("", was, now) {
		return nil, false
	}
	slices.Sort(d.corrected)
	return slices.Compact(d.corrected), true
}

// reportDiff compares two decoded reports.
type reportDiff struct {
	patterns  []string // see change.correctedFields
	corrected []string // the name of each field that differs, and matches a pattern
}

// agree compares the values of a field, which is given as a path such as ".best.status".
func (d *reportDiff) agree(field string, stored, now any) bool {
	switch stored := stored.(type) {
	case map[string]any:
		if fields, ok := now.(map[string]any); ok {
			return !slices.ContainsFunc(slices.Sorted(maps.Keys(stored)), func(key string) bool {
				// A command names a former default once that has changed, and the facts and the evidence are only descriptions.
				return key != "version" && key != "command" && key != "facts" && key != "evidence" && !d.agree(field+"."+key, stored[key], fields[key])
			})
		}
	case []any:
		if items, ok := now.([]any); ok && len(items) == len(stored) {
			return slices.EqualFunc(stored, items, func(x, y any) bool { return d.agree(field, x, y) })
		}
	case float64:
		// Releases sum a mean in different ways, which changes its last bits.
		const roundingError = 1e-9
		if x, ok := now.(float64); ok && math.Abs(x-stored) <= roundingError*max(math.Abs(stored), 1) {
			return true
		}
	default:
		if now == stored {
			return true
		}
	}
	for _, pattern := range d.patterns {
		// A star does not match a slash, which the name of a metric may contain.
		if matches, _ := path.Match("."+pattern, strings.ReplaceAll(field, "/", "_")); matches {
			d.corrected = append(d.corrected, field[strings.LastIndex(field, ".")+1:])
			return true
		}
	}
	return false
}
