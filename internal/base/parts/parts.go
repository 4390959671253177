// Package parts lists the settings that choose a part of the transaction system, as the protocol
// does. Their values are ranked against each other, whereas those of other settings are conditions
// under which to rank.
package parts

import "slices"

// All names the parts, in the order of a label.
var All = []string{"commit", "write-path", "read-path"}

// Is reports whether a setting chooses a part.
func Is(setting string) bool { return slices.Contains(All, setting) }

// Label returns what follows a protocol's name to identify its parts, such as " parallel buffered".
// It has the value of each setting that varies.
func Label(varies func(setting string) bool, value func(setting string) string) (label string) {
	for _, part := range Labels(varies, value) {
		label += " " + part
	}
	return label
}

// Labels returns the words of Label.
func Labels(varies func(setting string) bool, value func(setting string) string) (labels []string) {
	for _, part := range All {
		switch {
		case !varies(part) || value(part) == "": // a system has its own
		case value(part) == "default":
			labels = append(labels, "default-"+part)
		default:
			labels = append(labels, value(part))
		}
	}
	return labels
}
