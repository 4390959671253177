package spec

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/param"
	"interleave/internal/base/semver"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
)

// This file has the defaults that follow from what a spec gives. If only one value of a setting gives another its effect,
// that value is the default, unless it would weaken a guarantee.

// impliedDistribution returns the first key distribution that has all the given parameters of distributions, such as
// zipfian for theta. It returns "" if none is given, or if no distribution has them all.
func (a assignments) impliedDistribution() string {
	var given []string
	for _, name := range sortedKeys(distributionsWith) {
		if a.has(workloadParamKeys([]string{name})[0]) {
			given = append(given, name)
		}
	}
	for _, c := range rng.Choosers() {
		lacks := func(name string) bool { return !slices.Contains(distributionsWith[name], c.Name) }
		if given != nil && !slices.ContainsFunc(given, lacks) {
			return c.Name
		}
	}
	return ""
}

// impliedValues has the requirements that a given setting meets by selecting a value.
var impliedValues = map[*settingtable.Requirement]string{settingtable.ClientClocks: "clock", settingtable.TimestampOracle: "oracle"}

// imply resolves the error of a setting that no run uses, by selecting the value that it requires. It reports whether
// it could.
func (a assignments) imply(err error) bool {
	c, ok := errors.AsType[*conflict](err)
	if !ok || impliedValues[c.unmet] == "" || a.has(c.unmet.Setting) || !a.has(c.overridable[0]) {
		return false
	}
	a[c.unmet.Setting] = assignment{values: []string{impliedValues[c.unmet]}, source: a[c.overridable[0]].source}
	return true
}

// implyOracle selects the timestamp oracle if its CPU time is given and none of the runs has one. It reports whether it
// did. imply covers every value but the default, which causes no error where it has no effect.
func (a assignments) implyOracle(runs []Run) bool {
	f, _ := fieldNamed("oracle-service")
	return a.has(f.Name) && a.impliesByDefaults() && a.imply(usage{a, runs}.checkRequirements(f))
}

// impliesByDefaults reports whether, in the spec's version, a given value selects what it requires even if it is the default.
func (a assignments) impliesByDefaults() bool { return semver.Compare(a.version(), "0.12.0") > 0 }

// implies reports whether the spec's version has the implied defaults that no formerDefault can undo.
func (d defaults) implies() bool { return semver.Compare(d.given.version(), "0.11.0") > 0 }

// coverHotSet lengthens a run of default length until its hot set moves. A sweep chooses the distribution after the length.
func (d defaults) coverHotSet(r *Run) {
	if r.Traffic().requestsToMoveHotSet() > r.Requests && r.Duration == 0 && !d.given.has("requests") && d.implies() {
		d.setAgain("requests", r)
	}
}

// implyParams selects the value that a given parameter requires of another, as detect-after requires detect=wait.
func (d defaults) implyParams(r *Run) {
	if !d.implies() || !d.given.givesConditionalParam() {
		return
	}
	for _, use := range d.given.paramUses(r) {
		required, given := use.Requires, d.given[use.key]
		if use.unmet == nil || required.Param == "" || use.unmet.On != required.Param || required.Above {
			continue
		}
		if name := use.owner.prefix + required.Param; use.owner.values[name] == "" && d.asksForEffect(&use, given) {
			use.owner.values[name] = required.Value
		}
	}
}

// asksForEffect reports whether the values that a parameter is given show that the user wants it to have an effect.
func (d defaults) asksForEffect(use *paramUse, given assignment) bool {
	switch value := given.values[0]; {
	case len(given.values) > 1:
		return true
	case given.source < fromSpecFile: // The file was written for another program.
		return false
	case wasDefault(use.key, value): // A script adds it to all its commands, to keep their results.
		return false
	case value == use.Canonical(use.Default):
		// A switch in its usual position, or a zero, describes the run without the requirement just as well.
		isAmount := use.Kind != param.Bool && value != "0" && value != "0s"
		return isAmount && d.given.impliesByDefaults()
	default:
		return true
	}
}

// chooseBackoffMax sets the default limit of the backoff. That needs the network, which a sweep chooses later.
func (d defaults) chooseBackoffMax(r *Run) {
	if d.given.has(backoffMaxName) || impliedDefault(r, backoffMaxName) == "" {
		return
	}
	d.setAgain(backoffMaxName, r)
	switch {
	case r.Backoff <= baseBackoffMax || !retryReads(r, "backoff"):
	case d.given["retry"].source > d.given["backoff"].source:
		// A flag has replaced the retry policy of a file, whose backoff is for another policy. The conflict drops it.
		r.BackoffMax = baseBackoffMax
	default: // The default of an earlier version may be below the first backoff.
		r.BackoffMax = max(r.BackoffMax, r.Backoff)
	}
}

// impliedDefault returns the default of a setting in r, or "" if it is that of the table.
func impliedDefault(r *Run, setting string) string {
	switch setting {
	case backoffMaxName:
		if limit := suitableBackoffMax(r); limit > baseBackoffMax {
			return units.Duration(limit)
		}
	case maxOpenName:
		if limit := openLimitFor(r.Clients); r.Rate > 0 && limit > baseMaxOpen {
			return strconv.Itoa(limit)
		}
	case "leaders":
		if namesZones(r.ClientZones) {
			return nearClients
		}
	case admissionOrderName:
		if hasQueue := r.MPL > 0 || r.Rate > 0; hasQueue && r.Priority != "" && r.Priority != noPriorities {
			return "priority"
		}
	}
	return ""
}

const backoffMaxName = "backoff-max"

var baseBackoffMax, _ = time.ParseDuration(settingtable.Default(backoffMaxName))

// suitableBackoffMax returns a limit that lets the backoff grow, and lets it outlast a transaction on a slow network.
// Retries that come sooner meet the same conflict again, and under timestamp ordering they can abort each other forever.
func suitableBackoffMax(r *Run) (limit time.Duration) {
	const growth, tripsPerTransaction = 10, 10
	if !retryReads(r, backoffMaxName) {
		return 0
	}
	if retryReads(r, "backoff") {
		limit = growth * min(r.Backoff, rng.LongestParam)
	}
	if r.Network != settingtable.Default(networkName) { // spares most runs the topology
		if trip := delaysOf(r).roundTrip; trip > baseBackoffMax {
			limit = max(limit, (tripsPerTransaction * trip).Round(time.Second))
		}
	}
	return min(limit, rng.LongestParam)
}

// hasImplied returns the test of a formerDefault for the runs in which a setting now has an implied default.
func hasImplied(setting string) func(assignments, *Run) bool {
	return func(_ assignments, r *Run) bool { return impliedDefault(r, setting) != "" }
}
