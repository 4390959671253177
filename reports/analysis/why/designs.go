package why

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/netsim"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Kind names a control.
type Kind string

// The kinds.
const (
	NoConflicts Kind = "no-conflicts"
	OneClient   Kind = "one-client"
	NoNetwork   Kind = "no-network"
	NoLog       Kind = "no-log"
	NoCPU       Kind = "no-cpu"
	NoSkew      Kind = "no-skew"
	NoPageIO    Kind = "no-page-io"
	ShortEpochs Kind = "short-epochs"
	Pipeline    Kind = "pipeline"
	Procedures  Kind = "procedures"
	EqualLoad   Kind = "equal-load"
	HeavyLoad   Kind = "heavy-load"
)

// A changer returns the changes that a control makes to a run, or nil if the run does not have the cost.
type changer func(*result.Result) note.Changes

func noChanges(*result.Result) note.Changes { return nil }

// design says how a control removes a cost. It sets absolute values, so that rows which differ in a setting become equal in it.
type design struct {
	kind    Kind
	cost    Cost
	changes changer
}

// These values remove a cost, whatever the default is.
const noTime, noLimit, never = "0s", "0", "0"

func designsFor(p Pair) []design {
	return []design{
		{NoConflicts, Conflicts, withoutConflicts},
		{OneClient, Conflicts, withOneClient},
		{NoNetwork, RoundTrips, withoutNetwork},
		{NoLog, Commit, withoutLog},
		{NoCPU, CPU, setTo(noTime, "cpu-op", "cpu-row", "cpu-commit", "cpu-check", "cpu-step", "cpu-message", "cpu-wakeup", "cpu-apply",
			"cpu-log", "cpu-sequence", "cpu-schedule", "latch", "oracle-service")},
		{NoSkew, Clocks, setTo(noTime, "clock-skew")},
		{NoPageIO, DataDisks, setTo(noTime, "page-io")},
		{ShortEpochs, Ordering, withShortEpochs(p)},
		{Pipeline, RoundTrips, setTo("true", "pipeline")},
		{Procedures, RoundTrips, setTo("node", "logic")},
	}
}

// obstacleIn returns the reason why the control cannot be made for a pair, or "".
func (d design) obstacleIn(p Pair) Effect {
	for _, v := range p.sides() {
		r := v.Runs[0]
		changes := d.changes(r)
		switch {
		case changes == nil && d.kind == NoConflicts:
			return Unsupported
		case changes == nil:
		case v.By.Metric().NeedsBaseline(): // A control has no run without faults.
			return Unsupported
		case slices.ContainsFunc(changes, func(c note.Change) bool { return r.FixedSettings[c.Setting] != "" }):
			return Fixed
		case d.kind == NoNetwork && isClosedLoop(r) && followsTimetable(r) && r.Latency.MeanNS > int64(slowRequest):
			return Costly
		}
	}
	return ""
}

// slowRequest is the latency above which a run without a network may complete a hundred times the requests in the same time.
const slowRequest = 50 * time.Millisecond

// setTo returns the changer that gives a value to those of the settings that a run uses with another one.
func setTo(value string, settings ...string) changer {
	return func(r *result.Result) (changes note.Changes) {
		for _, name := range settings {
			current := cmp.Or(r.FixedSettings[name], r.Settings().Text(name), settingtable.Default(name))
			if current != value && !r.Settings().Ignores(name) {
				changes = changes.Set(name, value)
			}
		}
		return changes
	}
}

// withoutConflicts spreads the requests over many rows. It returns nil if the workload has no way to do that.
func withoutConflicts(r *result.Result) note.Changes {
	const manyKeys, warehousesPerClient = "10000000", 10
	s := r.Settings()
	scansAllKeys := cmp.Or(s.WorkloadParam["audit"], never) != never && cmp.Or(s.WorkloadParam["audit-keys"], noLimit) == noLimit
	switch {
	case s.Workload == "tpcc":
		return note.Changes{}.Set("workload-param", "warehouses="+strconv.Itoa(warehousesPerClient*s.Clients))
	case s.Text("distribution") == "" || s.Text("keys") == "" || scansAllKeys:
		return nil
	default:
		return note.Changes{}.Set("distribution", "uniform").Set("keys", manyKeys)
	}
}

func withoutLog(r *result.Result) note.Changes {
	if r.Unlogged() {
		return nil
	}
	return slices.Concat(setTo(noTime, "fsync", "cpu-log")(r), setTo(noLimit, "disk-bandwidth")(r))
}

// withoutNetwork delivers every message at once.
func withoutNetwork(r *result.Result) note.Changes {
	s := r.Settings()
	changes := slices.Concat(setTo(noTime, "region-delay", "local-latency")(r), setTo(never, "loss")(r))
	needsZones := s.Regions != "" || s.Text("leaders") != "" || s.Text("client-zones") != "" || s.Text("full-replication") != ""
	if names := zonesOf(s.ExactText("network")); needsZones && len(names) > 1 {
		// The zones must remain, so they get the shortest round trip that a matrix allows.
		row := "=" + strings.Join(slices.Repeat([]string{"0.001"}, len(names)), "/")
		matrix := zones.MatrixPrefix + strings.Join(names, row+";") + row
		changes = changes.Set("network", matrix).Set("bandwidth", noLimit)
		if s.Regions != "" {
			changes = changes.Set("regions", matrix)
		}
		return changes
	}
	if s.Bandwidth > 0 && s.Text("bandwidth") != "" {
		changes = changes.Set("bandwidth", noLimit)
	}
	return append(setTo(noTime, "network")(r), changes...)
}

// zonesOf returns the names of the zones of a preset or a matrix, and nil for any other network.
func zonesOf(network string) []string {
	for _, preset := range netsim.Presets() {
		if preset.Name == network {
			return preset.Zones
		}
	}
	matrix, _ := zones.ParseMatrix(network)
	return matrix.Names
}

// withShortEpochs shortens the epochs that requests mostly wait for. It cannot remove them, because each costs messages.
func withShortEpochs(p Pair) changer {
	const epochsPerRequest = 10
	epoch := units.ThreeDigits(max(Total(CostsOf(p.Leader)), Total(CostsOf(p.Rival))) / epochsPerRequest)
	return func(r *result.Result) note.Changes {
		for _, v := range p.sides() { // The first run decides for all seeds of its row.
			if _, waits := note.Find(v.Runs[0].NoteDetails, finding.EpochBound); waits && slices.Contains(v.Runs, r) {
				return note.Changes{}.Set("param", r.Protocol()+".epoch="+units.Duration(epoch))
			}
		}
		return nil
	}
}
