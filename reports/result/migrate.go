package result

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/semver"
	"interleave/internal/base/shell"
	"interleave/reports/analysis/percentile"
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
	moves := s.Distribution == moving || slices.ContainsFunc(r.Phases, func(p Phase) bool { return p.Settings["distribution"] == moving })
	n := Note{Kind: "own-hot-sets", Category: note.Bias, Args: note.Args{Detail: detail}, Text: "bias: " + detail}
	if moves && s.Rate == 0 && s.Clients != 1 && !slices.Contains(r.Notes, n.Text) {
		r.AddNotes(n)
	}
}

// readHotSet covers release 0.11, in which a setting could still give each client its own hot set.
func readHotSet(r *Result) {
	var spec struct {
		HotSet string `json:"hot-set"`
	}
	if json.Unmarshal(r.Spec, &spec) == nil && spec.HotSet == "per-client" {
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
