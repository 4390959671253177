// Package fingerprint detects that the simulator's results have changed since the published evidence was last checked.
//
// Its test simulates about 100 short runs, and compares their results with testdata/current.txt, which
// scripts/regenerate rewrites. Each part of scripts/check-all that passes records the hash of that file in passed.txt.
// While a part has another hash, the summary of the checks lists it as stale, and scripts/release refuses to build.
//
// The runs are derived from the registries, so a new protocol, workload or kind of fault adds its own. The fingerprint
// does not cover the code that compares or searches several runs.
package fingerprint

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"hash"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/fault"
	"interleave/internal/testutil/golden"
	_ "interleave/internal/testutil/tuned"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

// A run has a name in the fingerprint, and settings that are separated by spaces.
type run struct{ name, settings string }

const (
	contended = "distribution=zipfian keys=200 ops=4 "
	short     = "clients=8 requests=200 warmup=20ms "
	// The examples of the faults last from 1 to 3 seconds.
	lasting  = "duration=4s warmup=20ms "
	thinking = "clients=4 think=30ms "
)

// Further runs, for the parts of the model that the defaults leave out.
var variants = []run{
	{"defaults", "protocol=2pl distribution=zipfian replication=quorum"},
	{"open loop", "protocol=occ rate=400 " + contended + lasting},
	{"overload", "protocol=2pl rate=2000 mpl=8 deadline=100ms duration=1s warmup=20ms " + contended},
	{"regions", "protocol=spanner network=five-regions nodes=5 shards=5 " + contended + short},
	{"regions, fully replicated", "protocol=detock network=five-regions nodes=5 shards=5 " + contended + short},
	{"packet loss", "protocol=to loss=0.01 " + contended + short},
	{"no replication", "protocol=silo replication=none shards=1 cpus=1 " + contended + short},
}

func runs() []run {
	var all []run
	for _, p := range txnproto.AllProtocols() {
		if strings.HasPrefix(p.Name, "broken-") {
			continue
		}
		failure := fault.Crash.Example
		if p.Name == "detock" || p.Name == "slog" { // they cannot recover a node's memory
			failure = "pause:n1@1s+2s"
		} else if p.Leaderless { // a node cannot restart
			failure = "crash:n1@1s"
		}
		protocol := "protocol=" + p.Name + " " + contended
		all = append(all, run{p.Name, protocol + short}, run{p.Name + ", failure", protocol + lasting + thinking + "fault=" + failure})
	}
	for _, kind := range fault.Kinds() {
		load := thinking
		if kind == fault.Surge {
			load = "rate=100 "
		}
		// Timestamp ordering depends on clocks, unlike locking.
		all = append(all, run{"fault " + kind.Name, "protocol=to " + contended + lasting + load + "fault=" + kind.Example})
	}
	for _, w := range workloads.Workloads() {
		settings := "protocol=2pl workload=" + w.Name + " clients=2 requests=300 warmup=20ms"
		if w.Name == "sql" {
			settings += " sql=tpcb-like"
		}
		all = append(all, run{"workload " + w.Name, settings})
	}
	return append(all, variants...)
}

func TestFingerprint(t *testing.T) {
	var lines []string
	for _, r := range runs() {
		lines = append(lines, fmt.Sprintf("%-28s %s\n", r.name, fingerprint(t, r.simulate(t))))
	}
	slices.Sort(lines)
	golden.Check(t, "current.txt", strings.Join(lines, ""))
}

func TestFingerprintHasNumbersButNoWording(t *testing.T) {
	original := run{"2pl", "protocol=2pl " + contended + short}.simulate(t)
	for _, c := range []struct {
		name    string
		edit    func(*result.Result)
		changes bool
	}{
		{"digest", func(r *result.Result) { r.Digest = strings.Repeat("0", 64) }, true},
		{"written values", func(r *result.Result) { r.ValueDigest = "" }, true},
		{"verdict", func(r *result.Result) { r.Verdict = result.VerdictLaw }, true},
		{"percentile", func(r *result.Result) { r.Latency.P99NS++ }, true},
		{"flag", func(r *result.Result) { r.Evidence().Stalled = true }, true},
		{"version", func(r *result.Result) { r.Version = "99.0.0" }, false},
		{"wording", func(r *result.Result) { r.Notes, r.NoteDetails, r.Why = []string{"new"}, nil, "new" }, false},
		{"new setting", func(r *result.Result) { r.Spec = json.RawMessage(`{"new": 1}`) }, false},
	} {
		edited := *original
		c.edit(&edited)
		if changed := fingerprint(t, &edited) != fingerprint(t, original); changed != c.changes {
			t.Errorf("%s: the fingerprint changes: %v, want %v", c.name, changed, c.changes)
		}
	}
}

func (r run) simulate(t *testing.T) *result.Result {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq(r.settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatalf("%s: %v", r.name, err)
		}
	}
	expanded, err := s.Expand()
	if err != nil {
		t.Fatalf("%s: %v", r.name, err)
	}
	// By default, some workloads have a run for each distribution.
	res, err := sim.Run(t.Context(), expanded[0], sim.Options{})
	if err != nil {
		t.Fatalf("%s: %v", r.name, err)
	}
	// Otherwise, -rewrite would accept a failed check.
	if res.Verdict.Failed() {
		t.Errorf("%s: %s: %s\n%s", r.name, res.Verdict, res.Why, res.Command)
	}
	return res
}

// fingerprint returns a short digest of the run's events, and a hash of its outcome and measurements. A change of the
// hash alone means that the same events were measured differently.
func fingerprint(t *testing.T, r *result.Result) string {
	t.Helper()
	text, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	var fields map[string]any
	if err := json.Unmarshal(text, &fields); err != nil {
		t.Fatal(err)
	}
	delete(fields, "spec")
	delete(fields, "record")
	delete(fields, "note_details")
	h := sha256.New()
	fmt.Fprintln(h, r.Verdict, r.ValueDigest)
	addValues(h, "", fields)
	return fmt.Sprintf("%.12s %.6x", r.Digest, h.Sum(nil))
}

// addValues hashes the numbers and flags in a JSON value. It omits text and zero values, so that neither new wording nor
// a field that these runs do not use makes the evidence stale.
func addValues(h hash.Hash, path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			addValues(h, path+"."+key, value[key])
		}
	case []any:
		for i, element := range value {
			addValues(h, fmt.Sprint(path, ".", i), element)
		}
	case float64, bool:
		if value != 0.0 && value != false {
			fmt.Fprintln(h, path, value)
		}
	}
}
