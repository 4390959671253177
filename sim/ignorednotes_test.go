package sim_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim/internal/diagnosis"
	"interleave/sim/spec"
)

const tinyRun = "distribution=uniform replication=quorum clients=3 keys=40 ops=3 requests=12 warmup=0s extend=none starvation-after=1h "

// mostlyWarmup makes the measurement window so short that some costs apply only before it.
const mostlyWarmup = "cpus=1 warmup=20ms requests=2"

// ignorable lists changes of settings, with contexts in which some protocols report that the change has no effect.
var ignorable = []struct {
	changes  string // separated by spaces, and made one at a time
	contexts []string
}{
	{"timestamps=oracle timestamps=clock", []string{"", "read=1", "commit=parallel", "logic=node"}},
	{"clock-skew=3ms clock-drift=1000 clock-catch-up=true", []string{"timestamps=clock clock-skew=1ms", "timestamps=clock clock-skew=1ms clients=1"}},
	{"oracle-service=1ms", []string{"timestamps=oracle"}},
	{"batch-checks=background", []string{"pipeline=true", "pipeline=true ops=1", "write-path=buffered"}},
	{"cpu-check=1ms cpu-step=100us cpu-row=1ms gc-interval=1ms cpu-apply=1ms latch=50us retry-discount=0.5 serve=granted local-latency=1us", []string{"", "clients=1", "read=1", mostlyWarmup}},
	{"cpu-check=0s cpu-step=0s cpu-apply=0s cpu-row=0s", []string{"", "scan=1"}},
	{"start-spread=20ms think=40ms", []string{"per-client=1"}},
	{"shared-cpus=all", []string{"machines=1 replicas=1", "cpus=0", "cpus=0 cpu-message=0s"}},
	{"cpus=1", []string{"shared-cpus=n1+n2+n3:2"}},
	{"fsync=5ms cpu-log=1ms disk-bandwidth=100kB initial-leaders=preset", []string{""}},
	{"log-syncs=3 disk-sync=parallel", []string{"fsync=0s"}},
	{"cpu-commit=1ms commit=parallel commit=coordinator-log placement=range", []string{"shards=1", "shards=1 timestamps=oracle", "shards=1 write-path=buffered", "logic=node"}},
	{"admission-order=lifo admission-order=priority attempt-timeout=1m", []string{"", "mpl=1", "rate=3000"}},
	{"admission=idle-cpu", []string{"logic=node", "logic=node clients=1"}},
	{"pipeline=true", []string{"", "ops=1", "read=1", "timestamps=oracle", "update=1 write-path=buffered", "logic=node", "workload-param=op-think=1ms", "scan=0.5 rmw=0.5", "ops=2 read=0.5 update=0.5 write-path=buffered", "workload=bank", "workload=tpcc requests=4"}},
	{"read-path=follower read-path=read-index", []string{"rmw=1", "replicas=1"}},
	{"staleness=10ms", []string{"rmw=1 read-path=follower"}},
	{"replicas=1 leader-sync=parallel log-batch=1 log-writes=async rpcs-in-flight=1 replication=none machines=12", []string{""}},
	{"leaders=by-node followers=next", []string{"network=three-zones"}},
	{"lease=30ms", []string{"replication=raft failure-detection=true requests=3"}},
	{"fault=slow-disk=5:n1@0s+1s", []string{"replication=raft requests=3"}},
	{"workload-param=wait=nowait workload-param=wait=skip-locked", []string{"keys=4"}},
	{"priority=a=1", []string{"keys=4 classes=a:1;b:1"}},
	{"workload-param=op-think=40ms", []string{"ops=1", "ops=1 pipeline=true", "ops=1 pipeline=true write-path=buffered"}},
	{"workload-param=rmw-think=40ms", []string{"update=0.5 pipeline=true"}},
	{"workload-param=write-think=40ms", []string{"update=1 workload-param=writes=last"}},
}

// claimOfNoEffect returns the note of r which says, without a reservation, that a setting has no effect. A note with a
// reservation continues with words such as "beyond the order of transfers", instead of only a reason in parentheses.
func claimOfNoEffect(r *reports.Result, setting string) (note.Note, bool) {
	settingOf := map[note.Kind]string{finding.WaitClauseIgnored: "workload-param", finding.PrioritiesIgnored: "priority"}
	for _, n := range r.NoteDetails {
		unreserved := n.Kind == finding.SettingIgnored && n.Args.Setting == setting && strings.HasPrefix(n.Args.Detail, "(")
		ofThinkTime := n.Kind == finding.SettingIgnored && n.Args.Subject != "" && setting == "workload-param"
		if unreserved || ofThinkTime || settingOf[n.Kind] == setting {
			return n, true
		}
	}
	return note.Note{}, false
}

// tinyRuns returns a short run of each of the protocols that accepts the settings.
func tinyRuns(t *testing.T, protocols []string, settings string) []spec.Run {
	base := tinyRun
	for given, excluded := range map[string]string{"per-client=": "requests=12 warmup=0s extend=none", "=bank": "ops=3", "=tpcc": "distribution=uniform keys=40 ops=3"} {
		if strings.Contains(settings, given) {
			for kv := range strings.FieldsSeq(excluded) {
				base = strings.Replace(base, kv, "", 1)
			}
		}
	}
	return specOfAccepting(t, protocols, strings.Fields(base+settings)...)
}

// checkClaims makes one change under each protocol. If a run's note says that the setting has no effect, or the spec says
// that the protocol does not use it, the run must have the same events and values as without the change.
func checkClaims(t *testing.T, cache resultCache, protocols []string, context, change string) {
	setting, _, _ := strings.Cut(change, "=")
	baselines := tinyRuns(t, protocols, context)
	for _, run := range tinyRuns(t, protocols, context+" "+change) {
		with := cache.run(t, run)
		n, noted := claimOfNoEffect(with, setting)
		b := slices.IndexFunc(baselines, func(r spec.Run) bool { return r.Protocol == run.Protocol })
		if b < 0 || !noted && run.Uses(setting) {
			continue
		}
		if without := cache.run(t, baselines[b]); with.Digest != without.Digest || with.ValueDigest != without.ValueDigest {
			t.Errorf("%s: %s is said to have no effect %s, but changes the run\n%s", run.Protocol, change, n.Args.Detail, with.Command)
		}
	}
}

// The default suite has one case of each way in which an unused setting can still change a run.
func TestIgnoredSettingsChangeNothing(t *testing.T) {
	cache := resultCache{}
	for _, c := range []struct{ protocol, context, change string }{
		{"2pl-basic", "", "pipeline=true"},
		{"calvin", "", "pipeline=true"},
		{"rc", "timestamps=oracle", "pipeline=true"},
		{"spanner", "pipeline=true ops=1", "batch-checks=background"},
		{"2pl", "mpl=1", "admission-order=priority"},
		{"2pl", "", "attempt-timeout=1m"},
		{"none", "", "serve=granted"},
		{"si", "rmw=1", "read-path=follower"},
		{"calvin", mostlyWarmup, "cpu-check=1ms"},
		{"occ", mostlyWarmup, "cpu-step=100us"},
		{"2pl-waitdie", mostlyWarmup, "latch=50us"},
		{"2pl", "ops=1", "workload-param=op-think=40ms"},
	} {
		checkClaims(t, cache, []string{c.protocol}, c.context, c.change)
	}
	for _, c := range suite.Choose(t, nil, ignorable) {
		t.Run(c.changes, func(t *testing.T) {
			for _, context := range c.contexts {
				for change := range strings.FieldsSeq(c.changes) {
					checkClaims(t, cache, builtinProtocols(), context, change)
				}
			}
		})
	}
}

func TestEveryIgnorableSettingIsChecked(t *testing.T) {
	listed := []string{"backoff", "backoff-max", "backoff-factor", "jitter", "max-attempts"} // These are watched for other notes.
	for _, c := range ignorable {
		for change := range strings.FieldsSeq(c.changes) {
			setting, _, _ := strings.Cut(change, "=")
			listed = append(listed, setting)
		}
	}
	for _, setting := range diagnosis.WatchedSettings() {
		if !slices.Contains(listed, setting) {
			t.Errorf("add %s to the list ignorable", setting)
		}
	}
}

func TestWaitClausesOfSQLAreNotIgnoredSilently(t *testing.T) {
	withFiles(t, map[string]string{
		"schema.sql":  "create table t (id int primary key, n int);\ninsert into t values (1, 0);",
		"plain.sql":   "select n from t where id = 1 for update;",
		"nowait.sql":  "select n from t where id = 1 for update nowait;",
		"skip.sql":    "select n from t limit 1 for update skip locked;",
		"timeout.sql": "set lock_timeout = '1s';\nupdate t set n = n + 1 where id = 1;",
	})
	for _, script := range []string{"plain.sql", "nowait.sql", "skip.sql", "timeout.sql"} {
		for _, run := range specOf(t, "protocol=2pl,to", "sql="+script, "schema=schema.sql", "clients=1", "warmup=0s", "requests=5") {
			if want := run.Protocol == "to" && script != "plain.sql"; hasNote(runOne(t, run), finding.WaitClauseIgnored) != want {
				t.Errorf("%s under %s: want a note: %t", script, run.Protocol, want)
			}
		}
	}
}
