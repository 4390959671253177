package result

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/note"
	"interleave/internal/base/semver"
	"interleave/internal/base/shell"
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
	{"0.7", func(r *Result) { r.deviations.NearestRank = true }},
	{"0.9", countLate},
	{"0.10", deriveRecovery},
	{"0.11", func(r *Result) { r.deviations.OwnHotSets = true }},
	{"0.12", readHotSet},
}

// Deviations are the ways in which a stored run was modelled or measured differently from any run of this release, and
// which its other fields do not show.
type Deviations struct {
	NearestRank bool // the rank of a percentile was rounded to the nearest integer, and not up
	OwnHotSets  bool // each client moved a hot set of its own, if the distribution has a moving one
}

// Deviations returns the zero value unless the result was read.
func (r *Result) Deviations() Deviations { return r.deviations }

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
}

// decodeNotes completes NoteDetails with the notes that have only their text, as all had before release 0.5.
func (r *Result) decodeNotes() {
	if slices.EqualFunc(r.Notes, r.NoteDetails, func(text string, n Note) bool { return text == n.Text }) {
		return
	}
	r.NoteDetails = note.Match(r.Notes, r.NoteDetails, r.Settings().ProtocolLabel)
	if i := slices.Index(r.Notes, r.Unsteady()); i >= 0 {
		r.NoteDetails[i].Kind = note.Unsteady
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

// readHotSet covers release 0.11, in which a setting could still give each client its own hot set.
func readHotSet(r *Result) {
	var spec struct {
		HotSet string `json:"hot-set"`
	}
	if json.Unmarshal(r.Spec, &spec) == nil && spec.HotSet == "per-client" {
		r.deviations.OwnHotSets = true
	}
}

// missingCommands returns the commands of the runs that a file lacks. Releases 0.10 and 0.11 give only their number, in the
// text of a finding.
func (f *File) missingCommands() []string {
	if commands := slices.Concat(f.Missing, f.Unmeasured); commands != nil {
		return commands
	}
	for _, finding := range f.Findings {
		var n uint
		if _, err := fmt.Sscanf(finding.Text, "Incomplete: %d of", &n); err == nil {
			return make([]string, min(n, maxFileRuns))
		}
	}
	return nil
}
