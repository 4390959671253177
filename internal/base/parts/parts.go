// Package parts lists the settings that choose a part of the transaction system, as the protocol
// does. Their values are ranked against each other, whereas those of other settings are conditions
// under which to rank.
package parts

import "slices"

// Part is one such setting.
type Part struct {
	Setting string
	Default string // holds in a stored run that does not name the setting
}

// All are the parts, in the order of a label.
var All = []Part{{"commit", "default"}, {"write-path", "immediate"}, {"read-path", "lease"}}

// Conditional are the settings that a stored run omits both at their default and where they cannot
// affect it. Its result says which of the two holds.
var Conditional = []string{"leader-sync", "service-failover", "batch-checks"}

// Is reports whether a setting chooses a part.
func Is(setting string) bool {
	return slices.ContainsFunc(All, func(p Part) bool { return p.Setting == setting })
}

// Label returns what follows a protocol's name to identify its parts, such as " parallel buffered".
// It has the value of each setting that varies.
func Label(varies func(setting string) bool, value func(setting string) string) string {
	label := ""
	for _, p := range All {
		if !varies(p.Setting) || value(p.Setting) == "" { // a system has its own
			continue
		}
		if label += " " + value(p.Setting); value(p.Setting) == "default" {
			label += "-" + p.Setting
		}
	}
	return label
}
