package result

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/semver"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/internal/base/zones"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/settings"
	"interleave/reports/result/note"
)

// migrations convert a stored result to the current form. Each applies to the results from before its release, and must
// change nothing if it is applied again. None invents a measurement: one that a release did not make stays absent, as it is
// in a run to which it does not apply.
var migrations = []struct {
	release string
	convert func(*Result)
}{
	{"0.5", renameFlags},
	{"0.5", classifyStations},
	{"0.7", (*Result).MarkCensored},
	{"0.7", markRoundedRanks},
	{"0.9", countLate},
	{"0.10", deriveRecovery},
	{"0.11", noteOwnHotSets},
	{"0.12", readHotSet},
}

// migrate converts a result that has just been decoded. A malformed version counts as the current one.
func (r *Result) migrate() {
	if r.Version == "" { // The first release recorded none.
		r.Version = "0.1.0"
	}
	for _, m := range migrations {
		if semver.IsValid(r.Version) && semver.Compare(r.Version, m.release) < 0 {
			m.convert(r)
		}
	}
	r.decodeNotes()
	for i, n := range r.NoteDetails {
		r.NoteDetails[i] = n.Upgraded()
	}
}

// decodeNotes completes NoteDetails with the notes that have only their text, as all had before release 0.5.
func (r *Result) decodeNotes() {
	if slices.EqualFunc(r.Notes, r.NoteDetails, func(text string, n Note) bool { return text == n.Text }) {
		return
	}
	r.NoteDetails = note.Match(r.Notes, r.NoteDetails, r.Settings().ProtocolLabel)
	if i := slices.Index(r.Notes, r.Unsteady()); i >= 0 {
		r.NoteDetails[i].Kind = noteUnsteady
	}
}

func renameFlags(r *Result) {
	command := shell.ParseCommand(r.Command)
	for _, a := range names.Aliases {
		command = command.Renamed(a.Name, a.Alias)
	}
	r.Command = command.String()
}

// classifyStations derives the kind of each station from its name, and marks the timestamp oracle as a service.
func classifyStations(r *Result) {
	for i := range r.Resources.Stations {
		switch s := &r.Resources.Stations[i]; {
		case s.Kind != "":
		case s.Name == OracleStation:
			s.Kind, s.Service = StationOracle, true
		case strings.HasSuffix(s.Name, " disk"):
			s.Kind = StationLogDisk
		case strings.Contains(s.Name, " data disk "):
			s.Kind = StationDataDisk
		default:
			s.Kind = StationCPU
		}
	}
}

// markRoundedRanks marks the percentiles whose rank was rounded to the nearest integer, and is lower than if it is rounded up.
// The rank of the median is the same either way.
func markRoundedRanks(r *Result) {
	n := r.Latency.Count
	isLower := func(p float64) bool { return uint64(float64(p/100*float64(n))+0.5) != percentile.Rank(p, n) }
	r.lowerBounds = LowerBounds{P90: isLower(90), P99: isLower(99), P999: isLower(99.9)}
}

// countLate sets the fields on late requests, all of which counted as starved.
func countLate(r *Result) {
	if r.Starvation == nil || r.Starvation.Rule != "" {
		return
	}
	count := func(s *Starvation, starved uint64) {
		if s != nil {
			s.Rule, s.Late, s.LateUnfinished = RuleLate, starved, s.Unfinished
		}
	}
	count(r.Starvation, r.StarvedCount)
	for _, k := range slices.Concat(r.Classes, r.mixedClasses()) {
		count(k.Starvation, k.Starved)
	}
	r.Late = new(r.Starved)
	if interval := r.Confidence.Starved; interval != nil {
		r.Confidence.Late = new(*interval)
	}
}

// deriveRecovery sets the verdict on recovery and its reason.
func deriveRecovery(r *Result) {
	a := r.Availability
	if !r.Faulted() || a.Verdict != "" {
		return
	}
	a.Verdict = impliedRecovery(r)
	switch b, loss := a.Backlog, a.LastingLoss; {
	case b != nil && b.Cause != "", loss != nil && a.Verdict != Collapsed && a.Verdict != Overloaded:
		a.Reason = DisplacedLeaders
	case a.Verdict == Overloaded && b != nil && b.FromNS == 0:
		a.Reason = ExcessLoad
	case a.Verdict == Overloaded, a.Verdict == StillDegraded && a.FaultLasts(time.Duration(r.WarmupNS+r.WindowNS)):
		a.Reason = LastingFault
	case b != nil && b.Spontaneous:
		a.Reason = Chance
	}
}

// impliedRecovery returns the verdict that follows from the other fields of a run with faults.
func impliedRecovery(r *Result) Recovery {
	switch a := r.Availability; {
	case a.Backlog != nil:
		return a.Backlog.Verdict
	// Release 0.9 stored these two verdicts on a closed loop only as text.
	case a.LastingLoss != nil && strings.HasPrefix(a.LastingLoss.Cause, "the system collapsed"):
		return Collapsed
	case a.LastingLoss != nil && strings.HasPrefix(a.LastingLoss.Cause, "the system thrashes"):
		return Overloaded
	case a.RecoveryNS != nil:
		return Recovered
	case r.Degraded():
		return StillDegraded
	case r.Measured != nil: // It has only outages.
		return ""
	default:
		return NoBaseline
	}
}

// noteOwnHotSets adds a note to a closed loop in which each client moved a hot set of its own.
func noteOwnHotSets(r *Result) {
	const moving, detail = "moving-hotspot", "each client moved its own hot set"
	s := r.Settings()
	moves := r.Setting("distribution") == moving || slices.ContainsFunc(r.Phases, func(p Phase) bool { return p.Settings["distribution"] == moving })
	n := Note{Kind: "own-hot-sets", Category: note.Bias, Args: note.Args{Detail: detail}, Text: "bias: " + detail}
	if moves && s.Rate == 0 && s.Clients != 1 && !slices.Contains(r.Notes, n.Text) {
		r.AddNotes(n)
	}
}

// readHotSet covers release 0.11, in which a setting could still give each client its own hot set.
func readHotSet(r *Result) {
	if r.Setting("hot-set") == "per-client" {
		noteOwnHotSets(r)
	}
}

// missingCommands returns the commands of the runs that a file lacks. Releases 0.10 and 0.11 give only their number, in the
// text of a finding.
func (f *File) missingCommands() []string {
	if commands := slices.Concat(f.Missing, f.Unmeasured); commands != nil {
		return commands
	}
	for _, stated := range f.Findings {
		var n uint
		if _, err := fmt.Sscanf(stated.Text, "Incomplete: %d of", &n); err == nil {
			return make([]string, min(n, maxFileRuns))
		}
	}
	return nil
}

// deriveRecord reconstructs the record of a result from before release 0.13, which stored none. It infers the request
// from the command, and the rest from the spec and from formerProtocols. No other code infers any of this.
func deriveRecord(r *Result, spec *settings.Spec) settings.Record {
	run := formerRun{r, spec, cmp.Or(r.Execution, &Execution{})}
	record := settings.Record{Request: run.request(), Chosen: maps.Clone(run.execution.Defaults)}
	if r.ProtocolFile == nil {
		record.Traits = FormerTraits(spec.Text("protocol"))
	}
	record.Traits.Unbuffered = record.Traits.Unbuffered || run.execution.Predeclared
	if r.FixedSettings["timestamps"] == "clock" && spec.Text("clock-skew") == formerSystemSkew {
		record.Chosen = map[string]string{"clock-skew": formerSystemSkew}
		maps.Copy(record.Chosen, run.execution.Defaults)
	}
	for i := range settingtable.Stored {
		if row := &settingtable.Stored[i]; spec.Text(row.Name) == "" && !run.usesOmitted(row) {
			record.Unused = append(record.Unused, row.Name)
		}
	}
	return record
}

// formerSystemSkew is the clock-skew that every system with clocks chose up to release 0.12.
const formerSystemSkew = "4ms"

// formerProtocol describes a built-in protocol of release 0.12.
type formerProtocol struct {
	settings.Traits
	replicatesFully bool // it has a sequencer and a scheduler, and can run with a copy of all data in each region
	ordersGlobally  bool // one zone orders the transactions that span regions
}

// formerProtocols has the built-in protocols of release 0.12 that have any trait. It describes stored results, so it
// must not follow later changes to the protocols.
var formerProtocols = map[string]formerProtocol{
	"2pl":           {UnlimitedAtZero: []string{"lock-timeout", "escalate-after"}},
	"2pl-basic":     {ReleasesEarly: true, Unbuffered: true, UnlimitedAtZero: []string{"lock-timeout"}},
	"2pl-nowait":    {UnlimitedAtZero: []string{"escalate-after"}},
	"2pl-ordered":   {Unbuffered: true},
	"2pl-timeout":   {UnlimitedAtZero: []string{"escalate-after"}},
	"2pl-waitdie":   {UnlimitedAtZero: []string{"escalate-after"}},
	"2pl-woundwait": {UnlimitedAtZero: []string{"escalate-after"}},
	"aria":          {Unbuffered: true},
	"bamboo":        {ReleasesEarly: true, Unbuffered: true, UnlimitedAtZero: []string{"retire-ops"}},
	"calvin":        {Unbuffered: true, replicatesFully: true, ordersGlobally: true},
	"detock":        {Unbuffered: true, replicatesFully: true},
	"foundationdb":  {AvoidsReplication: true},
	"innodb":        {Unbuffered: true},
	"janus":         {Unbuffered: true},
	"mv2pl":         {UnlimitedAtZero: []string{"lock-timeout", "escalate-after"}},
	"percolator":    {UnlimitedAtZero: []string{"async-commit-keys"}},
	"postgres":      {Unbuffered: true, UnlimitedAtZero: []string{"lock_timeout"}},
	"rc":            {UnlimitedAtZero: []string{"lock-timeout"}},
	"si":            {UnlimitedAtZero: []string{"lock-timeout"}},
	"slog":          {Unbuffered: true, replicatesFully: true, ordersGlobally: true},
	"sqlite":        {Unbuffered: true},
	"ssi":           {UnlimitedAtZero: []string{"lock-timeout"}},
	"tidb":          {UnlimitedAtZero: []string{"async-commit-keys"}},
}

// FormerTraits returns the traits that a built-in protocol had up to release 0.12, for the readers of reports that
// store none.
func FormerTraits(protocol string) settings.Traits { return formerProtocols[protocol].Traits }

// formerRun is a result without a record.
type formerRun struct {
	*Result
	spec      *settings.Spec
	execution *Execution // empty if the result has none
}

// request takes the flags of the command as the given settings. A default that was given is lost, unless it changed the run.
func (r formerRun) request() (request settings.Request) {
	command := r.Command
	if r.Peak != nil {
		command = r.Peak.Command
	}
	for _, flag := range shell.ParseCommand(command).Flags {
		name := names.Resolve(flag.Name)
		request.Changed = append(request.Changed, settings.Assignment{Name: name, Value: flag.Value})
		isFormerDefault := name == "leaders" && flag.Value == "by-node"
		if !isFormerDefault && !slices.Contains(request.Given, name) {
			request.Given = append(request.Given, name)
		}
	}
	return request
}

// protocol returns what is known about the run's protocol. One from another module is taken for a copy of calvin if it
// predeclares its keys. That errs on the safe side: runs that differ in a setting which counts as used are never merged.
func (r formerRun) protocol() formerProtocol {
	p, hasTraits := formerProtocols[r.spec.Text("protocol")]
	if !hasTraits && r.ProtocolFile == nil && r.execution.Predeclared {
		return formerProtocols["calvin"]
	}
	return p
}

// value returns a setting's value, which is its default if the result does not state it.
func (r formerRun) value(name string) string {
	if v := cmp.Or(r.spec.Text(name), r.FixedSettings[name]); v != "" {
		return v
	}
	return settingtable.Default(name)
}

// changes reports whether a setting has another value than its default.
func (r formerRun) changes(name string) bool { return r.value(name) != settingtable.Default(name) }

// zones returns the number of zones of the network, or 3 for a preset with at least that many.
func (r formerRun) zones() int {
	switch network := r.value("network"); {
	case zones.IsMatrix(network):
		return zones.Count(network)
	case slices.Contains([]string{"three-zones", "five-regions", "eight-regions"}, network):
		return 3
	default:
		return 1
	}
}

// usesOmitted reports whether the run used a setting that its spec omits. A spec omits the settings that are unused, but
// also some that have their default values, so this repeats the requirements that those had in release 0.12.
func (r formerRun) usesOmitted(row *settingtable.Row) bool {
	switch row.Name {
	case "leader-sync", "service-failover", "batch-checks":
		return !slices.Contains(r.execution.Unused, row.Name)
	case "max-open":
		return r.changes("rate")
	case "dedicated-clients":
		return !r.changes("rate")
	case "backoff-factor":
		return !slices.Contains([]string{"immediate", "fixed", "adaptive"}, r.value("retry"))
	case "timer-slack":
		return r.value("retry") != "immediate"
	case "retry-buffer":
		return r.mayBufferRetries()
	case "retry-discount":
		return !r.changes("fresh-keys")
	case "initial-leaders":
		return r.value("replication") == "quorum"
	case "log-writes":
		return r.replicatesLog()
	case "rpcs-in-flight":
		return r.replicatesLog() && r.value("replicas") != "1"
	case "region-delay":
		return r.zones() >= 2
	case "followers":
		return r.zones() >= 3 && r.value("leaders") != "by-node"
	case "full-replication", "cpu-sequence", "cpu-schedule":
		return r.protocol().replicatesFully
	case "ordering-zone":
		return r.protocol().ordersGlobally && r.changes("full-replication")
	case "loss-recovery", "retransmit-timeout":
		return r.changes("loss")
	case "admission":
		return r.changes("logic") && (r.value("cpus") != "0" || r.changes("shared-cpus"))
	case "failure-detection":
		return !r.hasFailures() && !r.changes("replication")
	case "election-timeout", "lease", "rpc-timeout":
		return r.hasFailures() || r.changes("failure-detection")
	case "run-length":
		return r.extendsRequests()
	case "stopping-rule":
		return r.changes("extend") || r.changes("rate")
	case "collapse-guard":
		return !r.changes("rate") && r.extendsRequests() && (r.changes("run-length") || r.protocol().ordersGlobally)
	default: // A spec states any other setting with requirements if the run uses it.
		return row.Requires == nil
	}
}

func (r formerRun) replicatesLog() bool { return !r.Unlogged() && r.value("replication") != "none" }

func (r formerRun) extendsRequests() bool {
	return r.value("extend") == "both" || r.value("extend") == "requests"
}

// hasFailures reports whether the run has a crash, or a fault plan with more than surges.
func (r formerRun) hasFailures() bool {
	hasPlan := r.changes("fault") && r.value("fault") != "none"
	onlySurges := r.Availability != nil && r.Availability.SurgesOnly
	return r.changes("crash") || hasPlan && !onlySurges
}

// mayBufferRetries reports whether the run meets the requirements of retry-buffer.
func (r formerRun) mayBufferRetries() bool {
	interactive := !r.changes("logic") && !r.changes("rate") && r.value("workload") != "sql"
	waitsOutside := r.value("retry") != "immediate" && !r.changes("mpl-keep")
	isPlain := len(r.FixedSettings) == 0 && !r.protocol().replicatesFully
	return interactive && waitsOutside && isPlain && !r.hasFailures() && !r.changes("failure-detection")
}
