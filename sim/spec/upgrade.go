package spec

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/registry"
	"interleave/internal/base/zones"
	"interleave/txnproto"
)

// An upgrader gives the runs of a spec the defaults of the release that its version names. For a spec of the current release,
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

// Chooses is like Changes, but leaves out the local latency that an earlier version selects. Every run of such a spec
// has it, whether or not it can have an effect.
func Chooses(r *Run, setting string) bool {
	if f, err := fieldNamed(setting); err == nil && setting == localLatencyName && f.get(r) == f.baselineDefault() {
		return false
	}
	return r.Changes(setting)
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
		return slices.ContainsFunc(slices.Concat(r.defaults, r.rules), func(d formerDefault) bool {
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

// affects reports whether r has the former value of c only because of the spec's version.
func (u upgrader) affects(c *formerDefault, r *Run) bool {
	if strings.Contains(c.setting, ".") {
		return c.isParamOf(r) && u.applies(c, r) && !u.given.hasProtocolParam(c.setting)
	}
	f, _ := fieldNamed(c.setting)
	return !u.given.has(f.Name) && u.formerDefault(f.Name, r) == c.value && f.usedIn(r) && f.get(r) != "" &&
		protocolDefault(r.Protocol, f.Name) != c.value && phaseDefault(r, f.Name) == ""
}

// FormerDefaults lists the defaults that the spec's runs have only because of its version, each as NAME=VALUE.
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
