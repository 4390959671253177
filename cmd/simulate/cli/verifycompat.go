package cli

import (
	"maps"
	"regexp"
	"slices"

	"interleave/reports"
)

var cleanCommit = regexp.MustCompile(`, commit \w+, go`)

// sameSource reports whether two builds are of one unmodified commit. They must then write the same
// bytes on any machine.
func sameSource(a, b string) bool {
	commit := cleanCommit.FindString(a)
	return commit != "" && commit == cleanCommit.FindString(b)
}

// adoptWording gives a copy of a stored result this version's text for settings and explanations,
// which versions may word differently. Metrics, digests and verdicts are still compared.
func adoptWording(stored, again *reports.Result) {
	stored.Spec, stored.Command, stored.Why, stored.Notes = again.Spec, again.Command, again.Why, again.Notes
	stored.NoteDetails = again.NoteDetails
	stored.Isolation.Note = again.Isolation.Note
	stored.Counters, stored.ReasonHelp = again.Counters, again.ReasonHelp
	counters := map[string]uint64{} // a version may add counters
	maps.Copy(counters, again.ProtocolExtra)
	maps.Copy(counters, stored.ProtocolExtra)
	stored.ProtocolExtra = counters
	if stored.Execution == nil { // older versions did not report it
		stored.Execution = again.Execution
	}
	if stored.Costs == nil { // older versions did not check them
		stored.Costs = again.Costs
	}
	if stored.Zones == nil { // older versions did not report them
		stored.Zones = again.Zones
	} else if again.Zones != nil && stored.Zones.Placement == nil {
		zones := *stored.Zones
		zones.Placement, stored.Zones = again.Zones.Placement, &zones
	}
	stored.Resources.Stations = slices.Clone(stored.Resources.Stations)
	for i := range stored.Resources.Stations {
		s := &stored.Resources.Stations[i] // older versions stored no kind, and did not mark the oracle as a service
		s.Kind = s.Device()
		s.Service = s.Service || s.Kind == reports.StationOracle
	}
	if stored.AccessPaths == nil { // older versions did not report them
		stored.AccessPaths = again.AccessPaths
	}
	if !slices.ContainsFunc(again.Checks, func(c reports.Check) bool { return c.Status == reports.CheckFailed }) {
		stored.Checks = again.Checks // versions make different checks
	} else {
		stored.Checks = slices.Clone(stored.Checks)
		for i := range min(len(stored.Checks), len(again.Checks)) { // older versions stored only the text
			if c := &stored.Checks[i]; c.Verdict == "" && c.Reason == "" {
				c.Verdict, c.Reason = again.Checks[i].Verdict, again.Checks[i].Reason
			}
		}
	}
	if stored.Unsteady != "" && again.Unsteady != "" {
		stored.Unsteady = again.Unsteady
	}
	// Which cycles are shown and counted is a bounded search, and older versions checked long
	// histories in windows. The observed level must be the same.
	stored.Isolation.Exact = again.Isolation.Exact
	if len(stored.Isolation.Anomalies) > 0 && len(again.Isolation.Anomalies) > 0 {
		stored.Isolation.Anomalies = again.Isolation.Anomalies
	}
}

// keepRedefined gives a repeated run the stored values of the metrics that version 0.3 added or
// redefined, if the stored result is older, and reports whether it is. Digests, verdicts and
// all other metrics are still compared.
func keepRedefined(again, stored *reports.Result) bool {
	if stored.Starvation != nil || stored.Version == again.Version || stored.Digest != again.Digest ||
		len(stored.Classes) != len(again.Classes) || len(stored.ClientGroups) != len(again.ClientGroups) {
		return false
	}
	again.Starvation, again.Overloaded, again.Unstable, again.WarmupNS = nil, false, false, 0
	again.Starved, again.StarvedCount, again.StarvedBy = stored.Starved, stored.StarvedCount, stored.StarvedBy
	again.Command, again.Notes, again.Unsteady, again.Confidence = stored.Command, stored.Notes, stored.Unsteady, stored.Confidence
	again.NoteDetails = stored.NoteDetails
	class := func(again, stored *reports.Class) {
		again.Starvation, again.Starved, again.StarvedAborts = nil, stored.Starved, stored.StarvedAborts
	}
	for i := range again.Classes {
		class(&again.Classes[i], &stored.Classes[i])
	}
	for i := range again.ClientGroups {
		class(&again.ClientGroups[i].Class, &stored.ClientGroups[i].Class)
	}
	return true
}
