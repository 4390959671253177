package sim_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/registry"
	"interleave/internal/base/settingtable"
	"interleave/internal/kernel/fault"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// A probe changes one setting from one value to another.
type probe struct {
	setting, from, to string
	context           string // other settings, under which the change should have an effect
	effect            effect
}

// An effect is the expected consequence of a probe's change, with a function that tests for it.
type effect struct {
	name  string
	holds func(before, after *reports.Result) bool
}

func rises(name string, metric func(*reports.Result) float64) effect {
	return effect{name + " to rise", func(before, after *reports.Result) bool { return metric(after) > 1.02*metric(before) }}
}

func falls(name string, metric func(*reports.Result) float64) effect {
	return effect{name + " to fall", func(before, after *reports.Result) bool { return metric(after) < 0.98*metric(before) }}
}

// withLeaders is e for a protocol with leaders, and leaderless for any other.
func withLeaders(e, leaderless effect) effect {
	return effect{e.name + ", or without leaders " + leaderless.name, func(before, after *reports.Result) bool {
		if after.Unlogged() {
			return leaderless.holds(before, after)
		}
		return e.holds(before, after)
	}}
}

func meanLatency(r *reports.Result) float64  { return float64(r.Latency.MeanNS) }
func completions(r *reports.Result) float64  { return float64(r.Committed) }
func messageCount(r *reports.Result) float64 { return float64(r.Resources.MessageCount) }
func cpuTime(r *reports.Result) float64      { return float64(r.Costs[0].Charged) }
func leaderless(r *reports.Result) float64   { return float64(r.Resources.LeaderlessNS) }
func unavailable(r *reports.Result) float64  { return float64(r.Availability.UnavailableNS) }

var (
	slower  = rises("latency", meanLatency)
	faster  = falls("latency", meanLatency)
	changes = effect{"the events to change", func(before, after *reports.Result) bool { return before.Digest != after.Digest }}

	faultStarts = effect{"the fault to start", func(_, after *reports.Result) bool { return len(after.Availability.Faults) == 1 }}
	// The client of a leaderless protocol sends to all replicas at once.
	replicates = withLeaders(slower, rises("messages", messageCount))
	// Only leaders send heartbeats.
	sendsHeartbeats = withLeaders(rises("messages", messageCount), effect{"no further messages", func(before, after *reports.Result) bool {
		return messageCount(before) == messageCount(after)
	}})

	// Most protocols never traverse their garbage, which then costs only memory.
	changesCollection = effect{changes.name, func(before, after *reports.Result) bool {
		return before.Setting("protocol") != "ssi" || before.Digest != after.Digest
	}}
	// SQLite has one writer at a time, so no batch has a second entry.
	changesBatches = effect{changes.name, func(before, after *reports.Result) bool {
		return before.Setting("protocol") == "sqlite" || before.Digest != after.Digest
	}}
	// Few log writes overlap under SQLite, which has one writer, and under etcd, whose replicas sync at the same time.
	overlapsWrites = effect{faster.name, func(before, after *reports.Result) bool {
		if p := before.Setting("protocol"); p == "sqlite" || p == "etcd" {
			return meanLatency(after) < meanLatency(before)
		}
		return faster.holds(before, after)
	}}
	changesRetries = effect{"the events to change, if any attempt aborts", func(before, after *reports.Result) bool {
		return before.AbortedAttempts == 0 || before.Digest != after.Digest
	}}
)

const (
	// idle has the settings of a run with one client, and so without conflicts. The random think time keeps the
	// client from synchronizing with epochs and batches.
	idle       = "distribution=uniform replication=quorum clients=1 ops=4 think=exp:20ms requests=20 warmup=0s extend=none "
	busy       = "clients=8 think=0s requests=60 "
	conflicts  = busy + "keys=6 ops=2 read=0.4 rmw=0.6 "
	regions    = "network=five-regions machines=5 "
	failing    = "distribution=uniform replication=raft clients=3 ops=2 think=exp:10ms warmup=0s duration=900ms election-timeout=50ms rpc-timeout=20ms "
	faultTime  = "@200ms+400ms"
	lastMoment = "@899ms+1ms" // of a failing run; a fault at that time leaves its measurement alone
	crashing   = "fault=crash:leader0" + faultTime + " "
)

// probes returns the hand-written probes, each with its expected effect, followed by the probes that derivedProbes
// generates for other settings. A generated probe expects only that the run's digest changes.
func probes() []probe {
	all := []probe{
		{"cpu-op", "20us", "5ms", "", slower},
		{"cpu-commit", "20us", "10ms", "", slower},
		{"cpu-check", "3us", "10ms", "", slower},
		{"cpu-commit", "20us", "10ms", "shards=1 update=1", slower},
		{"cpu-check", "3us", "10ms", "shards=1 update=1", slower},
		{"cpu-check", "3us", "10ms", "shards=1 update=1 write-path=buffered", slower},
		{"cpu-op", "20us", "5ms", "update=1 write-path=buffered", rises("CPU time", cpuTime)},
		{"batch-checks", "serial", "background", "shards=1 pipeline=true cpu-check=10ms", faster},
		{"cpu-step", "100ns", "5ms", conflicts, changes},
		{"cpu-sequence", "6us", "20ms", "", slower},
		{"cpu-schedule", "5us", "20ms", "", slower},
		{"cpu-message", "5us", "1ms", "", changes},
		{"cpu-wakeup", "0s", "1ms", "", changes},
		{"cpu-apply", "3us", "20ms", "cpus=1", changes},
		{"cpu-row", "1us", "1ms", "scan=1 ops=1", slower},
		{"cpu-row", "1us", "1ms", "", slower},
		{"local-latency", "0s", "20ms", "logic=node", slower},
		{"local-latency", "0s", "20ms", "logic=node network=0s", slower},
		{"log-batch", "64", "1", busy + "shards=1 update=1 think=exp:50ms fsync=50ms", changesBatches},
		{"gc-interval", "1ms", "1s", conflicts, changesCollection},
		{"failure-detection", "false", "true", "replication=raft", sendsHeartbeats},
		{"latch", "0s", "5ms", conflicts, changes},
		{"timer-slack", "0s", "20ms", conflicts + "retry=fixed", changesRetries},
		{"backoff-factor", "2", "1.4", conflicts, effect{"the events to change, if a request retries twice", func(before, after *reports.Result) bool {
			return before.AbortedAttempts <= before.Committed+8 || before.Digest != after.Digest
		}}},
		{"attempt-timeout", "0s", "300us", "max-attempts=2", changes},
		{"admission-order", "fifo", "lifo", busy + "mpl=2", changes},
		{"admission-order", "fifo", "priority", busy + "mpl=2", changes},
		{"retry-buffer", "0", "4", conflicts + "retry=fixed backoff=20ms", changesRetries},
		{"retry-discount", "0", "0.9", conflicts + "cpu-op=1ms requests=200", changes},
		{"cpus", "1", "8", busy + "cpu-op=2ms", faster},
		{"serve", "arrived", "granted", conflicts + "cpu-op=1ms", changes},
		{"admission", "immediate", "idle-cpu", busy + "logic=node cpus=1 cpu-op=2ms", changes},
		{"initial-leaders", "elected", "preset", "replication=quorum", changes},
		{"fsync", "500us", "10ms", "", slower},
		{"cpu-log", "0s", "10ms", "", slower},
		{"log-syncs", "1", "2", "fsync=10ms", slower},
		{"disk-sync", "serial", "parallel", busy + "fsync=10ms", changes},
		{"shared-cpus", "none", "all", busy + "cpus=1 cpu-message=1ms", slower},
		{"disk-bandwidth", "500MB", "100kB", "", slower},
		{"page-io", "0s", "5ms", "read=1", slower},
		{"page-io", "0s", "5ms", "scan=1 ops=1 keys=200", slower},
		{"page-io", "0s", "5ms", "logic=node pipeline=true read=1", slower},
		{"data-disks", "1", "8", busy + "page-io=5ms", faster},
		{"buffer-hits", "0", "0.9", "page-io=5ms read=1", faster},
		{"page-writes", "later", "commit", "page-io=5ms update=1", slower},
		{"network", "lan", "5ms", "", slower},
		{"bandwidth", "0", "100kB", "", slower},
		{"loss", "0", "0.3", "", slower},
		{"loss-recovery", "fast", "timeout", busy + "loss=0.1", changes},
		{"retransmit-timeout", "200ms", "5ms", "loss=0.3", faster},

		{"logic", "client", "node", "network=5ms shards=1 machines=1 replicas=1", faster},
		{"logic", "node", "client", "network=5ms shards=1 machines=1 replicas=1", slower},
		{"pipeline", "false", "true", "network=5ms read=1", faster},
		{"pipeline", "true", "false", "network=5ms read=1", slower},
		{"write-path", "immediate", "buffered", "network=5ms update=1", faster},
		{"write-path", "buffered", "immediate", "network=5ms update=1", slower},
		{"commit", "two-phase", "coordinator-log", "fsync=10ms update=1", faster},
		{"commit", "two-phase", "parallel", "fsync=10ms update=1", faster},
		{"commit", "coordinator-log", "two-phase", "fsync=10ms update=1", slower},
		{"commit", "two-phase", "parallel", "shards=1", faster},
		{"read-path", "lease", "read-index", "network=5ms read=1", slower},
		{"read-path", "read-index", "lease", "network=5ms read=1", faster},
		{"read-path", "lease", "read-index", "network=5ms read=1 replicas=1", slower},
		{"read-path", "lease", "follower", regions + "leaders=tokyo client-zones=dallas replicas=5 read=1", faster},
		{"read-path", "lease", "follower", "rmw=1", faster},
		{"staleness", "1s", "10ms", regions + "leaders=tokyo client-zones=dallas replicas=5 read=1 read-path=follower requests=5", slower},
		{"timestamps", "counter", "oracle", "network=5ms", slower},
		{"timestamps", "oracle", "counter", "network=5ms", faster},
		{"timestamps", "oracle", "clock", "network=5ms", faster},
		{"oracle-service", "10us", "10ms", "timestamps=oracle", slower},
		{"clock-skew", "1ms", "20ms", conflicts + "timestamps=clock", changes},
		{"clock-drift", "0", "100000", conflicts + "timestamps=clock clock-skew=2ms", changes},
		{"clock-catch-up", "false", "true", conflicts + "requests=150 timestamps=clock clock-skew=20ms", changes},
		{"replication", "none", "quorum", "network=5ms update=1", replicates},
		{"replication", "quorum", "raft", "", effect{"the replicas to be compared", func(before, after *reports.Result) bool {
			if after.Setting("full-replication") != "off" { // followers have only inputs, and no rows to compare
				return before.Digest == after.Digest
			}
			return slices.ContainsFunc(after.Checks, func(c result.Check) bool { return c.Name == "replicas" })
		}}},
		{"log-writes", "blocking", "async", busy + "fsync=10ms update=1", overlapsWrites},
		{"rpcs-in-flight", "1", "0", busy + "network=10ms ops=1 update=1", overlapsWrites},
		{"leader-sync", "serial", "parallel", "fsync=10ms update=1", faster},
		{"leader-sync", "parallel", "serial", "fsync=10ms update=1", slower},

		{"shards", "1", "3", "update=1", rises("the number of messages", messageCount)},
		{"shards", "3", "1", "update=1", falls("the number of messages", messageCount)},
		{"replicas", "1", "3", "network=5ms update=1", replicates},
		{"machines", "1", "4", busy + "shards=4 replicas=1 cpus=1 cpu-op=2ms", faster},
		{"placement", "hash", "range", "scan=1 ops=1 keys=10000 workload-param=scan-length-max=5", falls("the number of messages", messageCount)},
		{"machines", "3", "15", "", changes},
		{"regions", "three-zones", "five-regions", "update=1", slower},
		{"region-delay", "0s", "10ms", "network=three-zones", slower},
		{"full-replication", "async", "sync", "regions=five-regions workload-param=multi-home=0 update=1", slower},
		{"full-replication", "sync", "async", "regions=five-regions workload-param=multi-home=0 update=1", faster},
		{"ordering-zone", "central", "tokyo", "regions=five-regions workload-param=multi-home=1 full-replication=async", slower},
		{"leaders", "tokyo", "dallas", regions + "client-zones=dallas", faster},
		{"leaders", "any", "by-node", "network=five-regions machines=15", changes},
		{"followers", "nearest", "next", regions + "leaders=washington client-zones=washington update=1", slower},
		{"client-zones", "tokyo", "dallas", regions + "leaders=dallas", faster},

		{"crash", "n1" + lastMoment, "n1" + faultTime, failing, changes},
		{"election-timeout", "50ms", "150ms", failing + crashing, rises("unavailability", unavailable)},
		{"lease", "10ms", "45ms", failing + "fault=partition:leader0/nodes" + faultTime, falls("the time without a leader", leaderless)},
		{"rpc-timeout", "20ms", "300ms", failing + crashing, slower},
		{"dedicated-clients", "false", "true", "clients=4 classes=short:1:ops=2;long:1:ops=4", changes},
		{"service-failover", "true", "false", failing + "timestamps=oracle network=three-zones fault=crash:zone=tokyo-1" + faultTime, rises("unavailability", unavailable)},
	}
	for _, k := range fault.Kinds() {
		what, _, _ := strings.Cut(k.Example, "@")
		p := probe{"fault", "pause:n1" + lastMoment, what + faultTime, failing, slower}
		switch k.Name {
		case "client-death":
			p.effect = falls("the number of commits", completions)
		case "delay":
			// Delay all nodes, because a majority need not wait for a single delayed node.
			p.to = "delay=5ms:all" + faultTime
		case "surge":
			p = probe{"fault", "none", what + faultTime, "rate=200 duration=1s warmup=0s", rises("the number of commits", completions)}
		case "duplicate":
			p.effect = changes
		// These faults leave a majority connected and the leases valid, so they need not affect the clients.
		case "bridge", "clock-jump":
			p.effect = faultStarts
		// Leaderless replicas write no log, and need no messages from each other unless they miss one from a client.
		case "slow-disk", "one-way":
			p.effect = withLeaders(slower, faultStarts)
		}
		all = append(all, p)
	}
	return append(all, derivedProbes(all)...)
}

// derivedProbes generates a probe for each setting, and for each choice of a setting, that the given probes do not
// cover. It skips the settings that shape the load, and those of the groups Protocol, Workload, Retry, Measurement
// and Files.
func derivedProbes(listed []probe) (derived []probe) {
	for _, f := range spec.Fields() {
		if slices.Contains([]string{"Protocol", "Workload", "Retry", "Measurement", "Files"}, f.Group) || f.Group == "Clients" && f.ShapesLoad() {
			continue
		}
		has := func(value string) bool {
			return slices.ContainsFunc(listed, func(p probe) bool { return p.setting == f.Name && (value == "" || p.from == value || p.to == value) })
		}
		context := conflicts
		if f.Group == "Faults" {
			context = failing + crashing
		}
		switch {
		case f.Name == "regions": // skipped, because regions has the same choices as network
		case f.Kind == spec.KindChoice:
			for _, choice := range f.Choices() {
				if _, external := registry.Extended(registry.Kind(f.Name), choice); !has(choice) && choice != f.Default && !external {
					derived = append(derived, probe{f.Name, f.Default, choice, context, changes})
				}
			}
		case !has(""):
			other := map[spec.FieldKind]string{
				spec.KindWhole: "2", spec.KindNumber: "0.5", spec.KindBool: fmt.Sprint(f.Default != "true"),
				spec.KindDuration: "7ms", spec.KindDist: "7ms", spec.KindBytes: "100kB",
			}
			derived = append(derived, probe{f.Name, f.Default, cmp.Or(other[f.Kind], "(add a probe with a value)"), context, changes})
		}
	}
	return derived
}

// expand returns the runs of the given protocols with the probe's setting at the given value, and the notes from
// expanding the spec.
func (p probe) expand(protocols []string, value string) ([]spec.Run, []string, error) {
	settings := p.context
	if !strings.Contains(settings, "duration=") {
		settings = idle + settings
	}
	s := spec.New()
	if err := s.SetCandidates(protocols); err != nil {
		return nil, nil, err
	}
	for _, kv := range append(strings.Fields(settings), p.setting+"="+value) {
		name, value, _ := strings.Cut(kv, "=")
		if err := s.Set(name, value); err != nil {
			return nil, nil, err
		}
	}
	runs, err := s.Expand()
	return runs, s.Notes(), err
}

// resultCache lets probes share the results of their baseline runs.
type resultCache map[string]*reports.Result

func (c resultCache) result(t *testing.T, run spec.Run) *reports.Result {
	settings, _ := json.Marshal(run)
	if c[string(settings)] == nil {
		r, err := sim.Run(context.Background(), run, optionsFor(run, sim.Options{}))
		if err != nil {
			t.Fatalf("%s: %v", run.Command(), err)
		}
		c[string(settings)] = r
	}
	return c[string(settings)]
}

// run is like result, but the run must pass its checks.
func (c resultCache) run(t *testing.T, run spec.Run) *reports.Result {
	r := c.result(t, run)
	if r.Verdict.Failed() && !r.Verdict.NoProgress() {
		t.Errorf("%s: %s: %s", r.Command, r.Verdict, r.Why)
	}
	return r
}

func reportsIgnored(r *reports.Result, setting string) bool {
	return slices.ContainsFunc(r.NoteDetails, func(n note.Note) bool { return n.Kind == finding.SettingIgnored && n.Args.Setting == setting })
}

// comparison holds the runs of all protocols with one value of a probe's setting.
type comparison struct {
	runs  map[string]spec.Run // indexed by protocol; omits the protocols that reject the value
	notes []string
}

func (p probe) compare(t *testing.T, protocols []string, value string) comparison {
	runs, notes, err := p.expand(protocols, value)
	if err != nil {
		t.Fatal(err)
	}
	c := comparison{map[string]spec.Run{}, notes}
	for _, r := range runs {
		// The run must not take the defaults of rivals, unless only a comparison accepts its settings.
		if alone, _, err := p.expand([]string{r.Protocol}, value); err == nil {
			r = alone[len(alone)-1]
		}
		c.runs[r.Protocol] = r
	}
	return c
}

func (c comparison) names(protocol string) bool {
	return slices.ContainsFunc(c.notes, func(n string) bool { return slices.Contains(strings.FieldsFunc(n, isPunctuation), protocol) })
}

// effective is the outcome of a probe that has its expected effect.
const effective = "effective"

// outcomeOf returns the outcome of the probe under one protocol. It fails the test if that outcome is not
// acceptable.
func (p probe) outcomeOf(t *testing.T, protocol string, old, new comparison, cache resultCache) string {
	to, runs := new.runs[protocol]
	fixed := to.Design().FixedSettings()[p.setting]
	if fixed == p.to {
		return "fixed at that value"
	}
	if !runs || !to.Uses(p.setting) {
		// A setting that the protocol fixes needs no note, because reports list the fixed settings.
		if !new.names(protocol) && fixed == "" {
			t.Errorf("%s: does not use it, but a comparison says nothing: %q", protocol, new.notes)
		}
		_, notes, err := p.expand([]string{protocol}, p.to)
		if err != nil {
			return "refused"
		}
		if p.to != settingtable.Default(p.setting) && !slices.ContainsFunc(notes, func(n string) bool {
			return strings.HasPrefix(strings.Replace(n, ", a former default,", "", 1), p.setting+" "+p.to+" has no effect")
		}) {
			t.Errorf("%s: accepts %s and does not use it; notes %q", protocol, p.to, notes)
		}
		return "reported as not applying"
	}
	from, runs := old.runs[protocol]
	if !runs {
		return "the other value is refused"
	}
	before, after := cache.run(t, from), cache.run(t, to)
	switch works := p.effect.holds(before, after); {
	case reportsIgnored(after, p.setting) || reportsIgnored(before, p.setting):
		if works && p.effect.name != changes.name {
			t.Errorf("%s: is reported as not applying, but has its effect\n%s\n%s", protocol, before.Command, after.Command)
		}
		return "reported as not applying"
	case !works:
		t.Errorf("%s: want %s (same events: %v; latency %.0f to %.0f ns)\n%s\n%s",
			protocol, p.effect.name, before.Digest == after.Digest, meanLatency(before), meanLatency(after), before.Command, after.Command)
	}
	return effective
}

// builtinProtocols omits the protocols that tests have registered.
func builtinProtocols() (names []string) {
	for _, p := range txnproto.AllProtocols() {
		if _, external := registry.Extended(registry.Protocol, p.Name); !external && !strings.HasPrefix(p.Name, "broken-") {
			names = append(names, p.Name)
		}
	}
	return names
}

func isPunctuation(c rune) bool { return strings.ContainsRune(" ,:;", c) }

// TestNoSettingIsIgnoredSilently checks every setting for costs, commit and read/write paths, placement and faults under each
// protocol. The setting must have its expected effect, be rejected, or be reported as having no effect. A new
// setting is covered automatically (see derivedProbes). The default suite skips the remaining protocols of a probe once
// one has shown its effect. The same goes for the parameters of protocols, policies and workloads; see testParams.
func TestNoSettingIsIgnoredSilently(t *testing.T) {
	t.Run("parameters", func(t *testing.T) { testParams(t, 4) })
	protocols := suite.Choose(t, []string{"2pl", "to", "occ", "calvin", "spanner"}, builtinProtocols())
	oneEffectSuffices := suite.Choose(t, true, false)
	outcomes, cache, settings := map[string]int{}, resultCache{}, map[string]bool{}
	for i, p := range probes() {
		settings[p.setting] = true
		t.Run(p.setting+"="+p.to, func(t *testing.T) {
			old, new := p.compare(t, protocols, p.from), p.compare(t, protocols, p.to)
			for j := range protocols {
				// The protocols take turns to be first.
				outcome := p.outcomeOf(t, protocols[(i+j)%len(protocols)], old, new, cache)
				outcomes[outcome]++
				if outcome == effective && oneEffectSuffices {
					break
				}
			}
		})
	}
	t.Logf("%d protocols, %d probes of %d settings, %d runs: %v", len(protocols), len(probes()), len(settings), len(cache), outcomes)
}
