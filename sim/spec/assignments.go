package spec

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/units"
)

// assignments holds the settings that were given explicitly, by key. The key of a setting is its
// name, and that of a parameter is param.NAME or workload-param.NAME. A setting without an entry has
// its default, which can differ between runs.
type assignments map[string]assignment

// assignment is the value of a setting, or the values to sweep.
type assignment struct {
	values []string
	source source
	all    bool // the protocols were given as "all"
	// optional says that a program has proposed the protocols, so that the incompatible ones are skipped.
	optional bool
	among    []string // the protocols of all rows: under the key rows, and under protocol if that has only one of them
	// added is the set of the values, once assign has appended to them. Copies of the assignment share it, so it is valid
	// only while it has as many elements as values.
	added map[string]bool
}

// source is the origin of an assignment. Later constants take precedence.
type source uint8

const (
	fromDefault  source = iota
	fromTestbed         // the configuration of another testbed
	fromYCSBFile        // a YCSB property file
	fromSpecFile
	fromCaller // Spec.Set and Spec.Add, such as for the command's flags
)

// String names the source in a note.
func (s source) String() string {
	return [...]string{"defaults", "testbed configuration", "YCSB file", "spec file", "flags"}[s]
}

func (a assignments) has(name string) bool { _, ok := a[name]; return ok }

// assign sets the values of a key. With add, it appends them to earlier values from the same source.
// name identifies the setting in an error.
func (a assignments) assign(name, key string, values []string, from source, add bool) error {
	entry := a[key]
	if entry.source != from || !add {
		entry = assignment{source: from}
	}
	appends := len(entry.values) > 0
	if !appends || len(entry.added) != len(entry.values) {
		values = slices.Concat(entry.values, values)
		entry.values, entry.added = nil, map[string]bool{}
	}
	if err := addDistinct(name, values, entry.added); err != nil {
		return err
	}
	entry.values = append(entry.values, values...)
	if !appends {
		entry.added = nil
	}
	a[key] = entry
	return nil
}

// get implements Spec.Get.
func (a assignments) get(name string) string {
	f, err := fieldNamed(name)
	switch {
	case err != nil:
		return ""
	case f.Kind == KindMap:
		return strings.Join(a.paramPairs(f), "\n")
	case a.has(name):
		return strings.Join(a[name].values, ",")
	case name == "protocol" && a.has(rowsName):
		return strings.Join(a.rowProtocols(), ",")
	case f.Default == "":
		return ""
	default:
		return cmp.Or(upgraderOf(a).formerDefault(name, &Run{}), f.Default)
	}
}

// paramKeys returns the sorted keys of the given parameters of f, which is the setting param or workload-param.
func (a assignments) paramKeys(f *Field) (keys []string) {
	if f.Kind != KindMap {
		return nil
	}
	prefix := f.Name + "."
	for k := range a { // order: the keys are sorted below
		if strings.HasPrefix(k, prefix) {
			keys = append(keys, k)
		}
	}
	slices.Sort(keys)
	return keys
}

// paramPairs returns the given parameters of f (param or workload-param), with one name=value pair for each
// value.
func (a assignments) paramPairs(f *Field) []string {
	var all []string
	for _, k := range a.paramKeys(f) {
		for _, v := range a[k].values {
			all = append(all, strings.TrimPrefix(k, f.Name+".")+"="+v)
		}
	}
	return all
}

// hasProtocolParam reports whether the parameter PROTOCOL.NAME is given, under that name or as plain NAME.
func (a assignments) hasProtocolParam(name string) bool {
	_, short, _ := strings.Cut(name, ".")
	return a.has("param."+name) || a.has("param."+short)
}

// describe formats a key and its values for a message.
func (a assignments) describe(key string) string {
	if name, param, ok := strings.Cut(key, "."); ok {
		return name + " " + param + "=" + a.brief(key)
	}
	return strings.TrimSpace(names.Shown(key) + " " + a.brief(key))
}

// brief formats the values of a key for a message, abbreviating a long list.
func (a assignments) brief(key string) string {
	if entry, ok := a[key]; ok {
		return units.Values(entry.values)
	}
	return a.get(key)
}

func checkDistinct(name string, values []string) error {
	return addDistinct(name, values, make(map[string]bool, len(values)))
}

// addDistinct adds values to a set, and rejects one that it already has.
func addDistinct(name string, values []string, seen map[string]bool) error {
	for _, v := range values {
		if seen[v] {
			return fmt.Errorf("%s: %q is given twice", name, v)
		}
		seen[v] = true
	}
	return nil
}
