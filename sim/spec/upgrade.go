package spec

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/registry"
	"interleave/txnproto"
)

// isParamOf reports whether the change concerns a parameter of the run's protocol.
func (c *defaultChange) isParamOf(r *Run) bool {
	owner, name, isParam := strings.Cut(c.setting, ".")
	return isParam && registry.Is(registry.Protocol, r.Protocol, owner) && hasParam(txnproto.MustProtocol(owner).Params, name)
}

// formerDefaults applies the defaults of a spec's version where they differ from the current ones.
type formerDefaults struct {
	given   assignments
	changes []defaultChange // the changes made after the spec's version; empty if the spec has no version
}

func formerDefaultsOf(given assignments) formerDefaults {
	first := len(defaultChanges)
	for given.has(versionName) && first > 0 && given.versionAtMost(defaultChanges[first-1].until) {
		first--
	}
	return formerDefaults{given, defaultChanges[first:]}
}

func (d formerDefaults) applies(c *defaultChange, r *Run) bool {
	return c.applies == nil || c.applies(d.given, r)
}

// value returns the former default of a setting in r, or "" if the current default applies.
func (d formerDefaults) value(setting string, r *Run) string {
	for i := range d.changes {
		if c := &d.changes[i]; c.setting == setting && d.applies(c, r) {
			return c.value
		}
	}
	return ""
}

// applyParams applies the former defaults to the protocol parameters that r leaves unset.
func (d formerDefaults) applyParams(r *Run) {
	for i := range d.changes {
		if c := &d.changes[i]; c.isParamOf(r) && d.applies(c, r) && r.Param[c.setting] == "" {
			if r.Param == nil {
				r.Param = map[string]string{}
			}
			r.Param[c.setting] = c.value
		}
	}
}

// applySettings applies the former defaults to the settings that a run's JSON can omit. It skips the settings
// for which isSet returns true.
func (d formerDefaults) applySettings(r *Run, isSet func(setting string) bool) {
	for i := range fieldTable {
		if f := &fieldTable[i]; f.omitDefault && !isSet(f.Name) && f.usedIn(r) {
			if value := d.value(f.Name, r); value != "" {
				_ = f.set(r, value) // a default is valid
			}
		}
	}
}

// ignoresForcedPages reports whether the spec's version accepted page-writes=commit under every protocol, and
// ignored it where it cannot take effect.
func (d formerDefaults) ignoresForcedPages() bool { return d.given.versionAtMost("0.4.0") }

// dropIgnored resets a setting that is now refused in r, if the spec's version ignored it. It returns a note if so.
func (d formerDefaults) dropIgnored(r *Run) (note string) {
	if !d.ignoresForcedPages() || r.cannotForcePages() == "" {
		return ""
	}
	r.PageWrites = "later"
	return fmt.Sprintf("page-writes commit has no effect with protocol %s, as in version %s", r.Protocol, d.given.version())
}

// affects reports whether r has the former value of c only because of the spec's version.
func (d formerDefaults) affects(c *defaultChange, r *Run) bool {
	if strings.Contains(c.setting, ".") {
		return c.isParamOf(r) && d.applies(c, r) && !d.given.hasProtocolParam(c.setting)
	}
	f, _ := fieldNamed(c.setting)
	return !d.given.has(f.Name) && d.value(f.Name, r) == c.value && f.usedIn(r) && f.get(r) != ""
}

// notes returns a note that lists the former defaults in the runs, or nil if there are none.
func (d formerDefaults) notes(runs []Run) []string {
	var used []string
	for i := range d.changes {
		if c := &d.changes[i]; anyRun(runs, func(r *Run) bool { return d.affects(c, r) }) {
			used = append(used, c.setting+"="+c.value)
		}
	}
	if len(used) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("using the defaults of version %s: %s", d.given.version(), strings.Join(used, " "))}
}

// StoredRun returns the run of a stored result, from its settings in JSON and the version that wrote it.
// Settings and parameters that the JSON omits get the defaults of that version. It does not validate.
func StoredRun(settings []byte, version string) (Run, error) {
	var r Run
	var present map[string]json.RawMessage
	if err := r.UnmarshalJSON(settings); err != nil {
		return r, err
	}
	_ = json.Unmarshal(settings, &present) // UnmarshalJSON has validated it
	given := assignments{}
	if version == "" {
		version = releases[0]
	}
	if given.setVersion(version, fromSpecFile) != nil { // the result is from a later release
		return r, nil
	}
	former := formerDefaultsOf(given)
	former.applyParams(&r)
	err := r.ApplyFixedSettings() // the fixed settings depend on the parameters
	former.applySettings(&r, func(setting string) bool { return present[setting] != nil })
	former.dropIgnored(&r)
	return r, err
}

// unversionedHeader begins the specs printed by releases that did not record their version.
const unversionedHeader = "# A setting behind a # has its default, shown as the runs have it."

// printedBy returns the release that printed an unversioned spec file, or "" for a hand-written one.
// It recognises comments that only that release printed. One match is enough, since users delete
// lines.
func printedBy(text []byte) string {
	has := func(marks ...string) bool {
		return slices.ContainsFunc(marks, func(m string) bool { return bytes.Contains(text, []byte(m)) })
	}
	switch {
	case has("#protocol: [2pl, to, occ] # concurrency", "#keys: 10000 # rows in the database", "0 is uniform, 1.2 is extreme",
		"wait for their next attempt included", "# a retry draws new keys", "completed after the warm-up\n"):
		return "0.1.0"
	case has("# which of warmup and requests are minimums"):
		return "0.3.0"
	case has(unversionedHeader, "for each of them unless it is given", "needed more attempts counts as starved"):
		return "0.2.0"
	default:
		return ""
	}
}

// escapeEmbeddedCRs repairs specs printed by 0.2.0, which escaped only the LF of each CRLF in
// their SQL. The bare CR would be read as a line ending of the spec.
func escapeEmbeddedCRs(data []byte) []byte {
	return bytes.ReplaceAll(data, []byte("\r\\n"), []byte(`\r\n`))
}
