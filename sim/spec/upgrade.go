package spec

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/registry"
	"interleave/internal/base/zones"
	"interleave/txnproto"
)

// An upgrader makes the runs of a spec follow the release that its version names. For a spec of the current release,
// it changes nothing.
type upgrader struct {
	given   assignments
	release *release
	// defaults are the former defaults of that release and of the later ones. If a default changed twice, the
	// first entry is the one that applies.
	defaults []formerDefault
}

func upgraderOf(given assignments) upgrader {
	since := releases[given.releaseIndex():]
	u := upgrader{given: given, release: &since[0]}
	for i := range since {
		u.defaults = append(u.defaults, since[i].defaults...)
	}
	return u
}

// FixesTuningWindows reports whether the spec's version is one in which simulate tune did not plan the lengths of its
// runs. A search of such a spec repeats the runs of that version. It is part of the simulator's implementation.
func (s *Spec) FixesTuningWindows() bool { return upgraderOf(s.given).release.fixedTuningWindows }

// KeepsConstant reports whether a setting or parameter was a constant in the spec's version, and the spec does not give it.
// A search varies it only on request, so that a stored search repeats its runs. It is part of the simulator's implementation.
func (s *Spec) KeepsConstant(name string) bool {
	return !s.given.has(name) && slices.ContainsFunc(releases[s.given.releaseIndex():], func(r release) bool {
		return slices.Contains(strings.Fields(r.constants), name)
	})
}

// HasFormerDefault reports whether a setting has the default that it had in every run of an earlier release. It is part
// of the simulator's implementation.
func (r *Run) HasFormerDefault(setting string) bool {
	f, err := fieldNamed(setting)
	return err == nil && f.baselineDefault() != "" && f.get(r) == f.baselineDefault()
}

func (u upgrader) applies(c *formerDefault, r *Run) bool {
	return c.applies == nil || c.applies(u.given, r)
}

// isParamOf reports whether c is the default of a parameter of the run's protocol.
func (c *formerDefault) isParamOf(r *Run) bool {
	owner, name, isParam := strings.Cut(c.setting, ".")
	return isParam && registry.Is(registry.Protocol, r.Protocol, owner) && hasParam(txnproto.MustProtocol(owner).Params, name)
}

// formerDefault returns the former default of a setting in r, or "" if the current default applies.
func (u upgrader) formerDefault(setting string, r *Run) string {
	for i := range u.defaults {
		if c := &u.defaults[i]; c.setting == setting && u.applies(c, r) {
			return c.value
		}
	}
	return ""
}

// wasDefault reports whether a key of assignments had the default value in an earlier release. It leaves out the
// defaults of particular workloads, such as the keys of ycsb, which mean nothing to the others.
func wasDefault(key, value string) bool {
	name, isParam := strings.CutPrefix(key, "param.")
	return slices.ContainsFunc(releases, func(r release) bool {
		return slices.ContainsFunc(r.defaults, func(d formerDefault) bool {
			if _, short, ofProtocol := strings.Cut(d.setting, "."); ofProtocol {
				return isParam && (name == d.setting || name == short) && value == d.value
			}
			return key == d.setting && value == d.value && (d.applies == nil || !shorthands[key])
		})
	})
}

// applyParams applies the former defaults to the protocol parameters that r leaves unset.
func (u upgrader) applyParams(r *Run) {
	for i := range u.defaults {
		if c := &u.defaults[i]; c.isParamOf(r) && u.applies(c, r) && r.Param[c.setting] == "" {
			if r.Param == nil {
				r.Param = map[string]string{}
			}
			r.Param[c.setting] = c.value
		}
	}
}

// applySettings applies the former defaults to the settings that a run's JSON can omit, unless the spec gives them.
// In releases that placed leaders by node number, leaders=any meant that placement, so an explicit "any" also gets the
// former default.
func (u upgrader) applySettings(r *Run) {
	if len(u.defaults) > 0 {
		u.applySettingsExcept(r, func(name string) bool { return u.given.has(name) && (name != "leaders" || r.Leaders != zones.Any) })
	}
}

// applySettingsExcept is like applySettings, but skips the settings for which isSet returns true.
func (u upgrader) applySettingsExcept(r *Run, isSet func(setting string) bool) {
	for i := range fieldTable {
		if f := &fieldTable[i]; f.row.OmitDefault && !isSet(f.Name) && f.usedIn(r) {
			if value := u.formerDefault(f.Name, r); value != "" {
				_ = f.set(r, value) // a default is valid
			}
		}
	}
}

// ycsbNotes returns a note if the distribution of a ycsb-file was another one in the spec's version.
func (u upgrader) ycsbNotes(distribution string) []string {
	corrected := []string{"ycsb-zipfian", "latest", "latest-exponential"}
	if !u.release.ownYCSBDistributions || !slices.Contains(corrected, u.given.tunableDistribution(distribution)) {
		return nil
	}
	const format = "ycsb-file: distribution %s follows YCSB, which version %s did not: set distribution and theta to repeat its runs"
	return []string{fmt.Sprintf(format, distribution, u.release.version)}
}

// dropIgnored resets a setting that is now refused in r, if the spec's version ignored it. It returns a note if so.
func (u upgrader) dropIgnored(r *Run) (note string) {
	if !u.release.ignoresForcedPages || r.cannotForcePages() == "" {
		return ""
	}
	r.PageWrites = "later" // value: the commits did not wait for the pages
	return fmt.Sprintf("page-writes commit has no effect with protocol %s, as in version %s", r.Protocol, u.release.version)
}

// affects reports whether r has the former value of c only because of the spec's version.
func (u upgrader) affects(c *formerDefault, r *Run) bool {
	if strings.Contains(c.setting, ".") {
		return c.isParamOf(r) && u.applies(c, r) && !u.given.hasProtocolParam(c.setting)
	}
	f, _ := fieldNamed(c.setting)
	return !u.given.has(f.Name) && u.formerDefault(f.Name, r) == c.value && f.usedIn(r) && f.get(r) != "" &&
		protocolDefault(r.Protocol, f.Name) != c.value
}

// FormerDefaults lists the defaults that the spec's runs have only because of its version, each as NAME=VALUE. It is part
// of the simulator's implementation.
func (s *Spec) FormerDefaults(runs []Run) []string { return upgraderOf(s.given).usedIn(runs) }

func (u upgrader) usedIn(runs []Run) (used []string) {
	for i := range u.defaults {
		if c := &u.defaults[i]; anyRun(runs, func(r *Run) bool { return u.affects(c, r) }) {
			used = append(used, c.setting+"="+c.value)
		}
	}
	return used
}

// notes returns a note that lists the former defaults in the runs, or nil if there are none.
func (u upgrader) notes(runs []Run) []string {
	used := u.usedIn(runs)
	if len(used) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("using the defaults of version %s: %s", u.release.version, strings.Join(used, " "))}
}

// mayPredateDimensions reports whether a spec may have been written for a release in which its rows had another meaning;
// see hasDimensions.
func (a assignments) mayPredateDimensions(rows []namedRow) bool {
	isNew := func(key string) bool { return !isFormerRowKey(key) }
	wasRefused := func(row namedRow) bool { return slices.ContainsFunc(sortedKeys(row.given), isNew) }
	// A caller that sets one row and its protocol, as calibrate does, wants no other runs.
	isSelection := len(rows) == 1 && a[rowsName].source == fromCaller && a["protocol"].source == fromCaller
	return !a.has(versionName) && !isSelection && !slices.ContainsFunc(rows, wasRefused)
}

// formerRowsNotes returns a note on the protocols that had other runs before rows were dimensions. Every protocol of the
// spec, or else every default protocol, then kept some runs of the spec's own sweep. keepsSwept has those that still do.
func (a assignments) formerRowsNotes(keepsSwept map[string]bool) []string {
	withoutRows := maps.Clone(a)
	delete(withoutRows, rowsName)
	protocols := strings.Split(withoutRows.get("protocol"), ",")
	lost := slices.DeleteFunc(protocols, func(protocol string) bool { return keepsSwept[protocol] })
	if len(lost) == 0 {
		return nil
	}
	const format = "rows: up to version %[1]s, this spec had runs that no row names (%[2]s): add \"version: %[1]s\" to keep them, or \"version: %[3]s\" to leave them out"
	return []string{fmt.Sprintf(format, lastWithoutDimensions, strings.Join(lost, ", "), currentRelease())}
}

// isFormerRowKey reports whether a row could have a key of assignments in every release.
func isFormerRowKey(key string) bool { return isRowDesign(key) || strings.HasPrefix(key, "param.") }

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
		version = releases[0].version
	}
	if given.setVersion(version, fromSpecFile) != nil { // the result is from a later release
		return r, nil
	}
	u := upgraderOf(given)
	u.applyParams(&r)
	err := r.ApplyFixedSettings() // the fixed settings depend on the parameters
	u.applySettingsExcept(&r, func(setting string) bool { return present[setting] != nil })
	u.dropIgnored(&r)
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
