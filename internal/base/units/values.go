package units

import "strings"

// Values joins values with commas, and abbreviates a long list: "1,2,3,…,500 (500 values)".
func Values(values []string) string {
	if len(values) <= 8 {
		return strings.Join(values, ",")
	}
	return strings.Join(values[:3], ",") + ",…," + values[len(values)-1] + " (" + Plural(len(values), "value") + ")"
}
