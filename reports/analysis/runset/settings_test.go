package runset

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/reports/analysis/settings"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// sweep returns a run for each list of settings; semicolons separate the lists. A setting is written as "ops=4" if it
// has a default, "--ops=4" if the user gave it, "*logic=node" if it is the protocol's own default, and "!admission" if
// the run does not use it.
func sweep(text string) (runs []*result.Result) {
	for list := range strings.SplitSeq(text, ";") {
		record := &settings.Record{Chosen: map[string]string{}}
		r := &result.Result{Verdict: result.VerdictOK, Command: "simulate run", Record: record, Execution: &result.Execution{}}
		var fields []string
		for setting := range strings.FieldsSeq(list) {
			name, value, _ := strings.Cut(strings.TrimLeft(setting, "-*!"), "=")
			switch setting[0] {
			case '-':
				record.Given = append(record.Given, name)
			case '*':
				record.Chosen[name] = value
			case '!':
				record.Unused = append(record.Unused, name)
				continue
			}
			if value[0] != '{' {
				value = strconv.Quote(value)
			}
			fields = append(fields, strconv.Quote(name)+":"+value)
		}
		r.Spec = []byte("{" + strings.Join(fields, ",") + "}")
		runs = append(runs, r)
	}
	return runs
}

// wantPrinted compares values, as fmt prints them with spaces in between, with want.
func wantPrinted(t *testing.T, want string, values ...any) {
	t.Helper()
	if got := strings.TrimSpace(fmt.Sprintln(values...)); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestVaryingSettings(t *testing.T) {
	for _, c := range [][2]string{
		{"protocol=a theta=1 ops=1; protocol=b theta=2 ops=2", "ops"},
		{"ops=1; keys=5; ops=1", ""},
		{`protocol=a param={"a.x":1} ops=1; protocol=b param={"b.x":2} ops=2`, "ops"},
		{`protocol=a param={"a.x":1}; protocol=a param={"a.x":2}`, "param"},
		// Settings in step.
		{"ops=1 keys=1 mpl=1; ops=2 keys=2 mpl=2; ops=3 keys=3 mpl=3; ops=3 keys=3 mpl=3", "ops"},
		{"ops=1 keys=1; ops=2 keys=2; ops=3 keys=3; ops=3 keys=4", "ops keys"},
		{"ops=1 keys=1; ops=2 keys=2; ops=3 keys=3; ops=4 keys=3", "ops keys"},
		{"ops=1 seed=1 commit=a; ops=2 seed=2 commit=b; ops=3 seed=3 commit=c", "ops seed commit"},
		{"seed=1 commit=a ops=1; seed=2 commit=b ops=2; seed=3 commit=c ops=3", "seed commit ops"},
		// Defaults that follow other settings.
		{"clients=1 requests=1 warmup=1 extend=a; clients=2 requests=2 warmup=2 extend=b", "clients"},
		{"--requests=1; requests=2", "requests"},
		{"regions=2 shards=2 --clients=2; regions=3 shards=3 --clients=3", "regions clients"},
		{"extend=both run-length=pooled; extend=warmup !run-length", ""},
		{"extend=both run-length=pooled; extend=requests", "run-length"},
		// Settings that a protocol chooses or ignores.
		{"protocol=a logic=client !admission; protocol=b *logic=node admission=idle-cpu", ""},
		{"protocol=a logic=client; protocol=b *logic=node admission=idle-cpu; protocol=b *logic=node", "admission"},
		{"protocol=a logic=client; protocol=b logic=node admission=idle-cpu", "logic admission"},
		{"protocol=b logic=client; protocol=b *logic=node", "logic"},
		{"workload=x logic=client; workload=y *logic=node", "workload logic"},
		{"protocol=a !ordering-zone; protocol=b full-replication=sync leaders=by-node ordering-zone=x", ""},
		{"protocol=a; protocol=a full-replication=sync leaders=by-node", "full-replication leaders"},
		{"protocol=a; protocol=b --leaders=london", "leaders"},
		{"protocol=a !log-writes; protocol=b --log-writes=async", ""},
		{"protocol=a clock-skew=0s; protocol=b *clock-skew=4ms", ""},
		{"protocol=a; protocol=a ordering-zone=x", "ordering-zone"},
		{"protocol=a ordering-zone=y; protocol=b ordering-zone=x", "ordering-zone"},
		{"protocol=a; protocol=b batch-checks=background", "batch-checks"},
		{"network=a !followers; network=b followers=any", "network"},
		{"loss=0 !loss-recovery !retransmit-timeout; loss=1 loss-recovery=timeout retransmit-timeout=1s", "loss"},
		{"loss=1; loss=1 loss-recovery=timeout", "loss-recovery"},
		{"clients=1 !shorten; clients=999 shorten=false", "clients"},
		{"fault=crash !failure-detection; fault=none failure-detection=true", "fault"},
	} {
		if got := strings.Join(New(sweep(c[0])).Varying, " "); got != c[1] {
			t.Errorf("%s: %q vary, want %q", c[0], got, c[1])
		}
	}
}

func TestCSVColumns(t *testing.T) {
	for _, c := range [][2]string{
		{"protocol=a seed=1 --mpl=1 requests=1 keys=5; protocol=b seed=2 --mpl=2 requests=2 keys=5", "[protocol mpl requests seed] []"},
		{`param={"a.x":1,"a.y":1} workload-param={"w":1}; param={"a.x":2,"a.y":1} workload-param={"w":2}`, "[protocol a.x w seed] []"},
		{"protocol=a mpl=1 leaders=by-node logic=client; protocol=b mpl=2 *logic=node", "[protocol seed] [logic leaders mpl]"},
	} {
		leading, appended := New(sweep(c[0])).CSVColumns()
		wantPrinted(t, c[1], leading, appended)
	}
}

func TestLoadOfAPeakIdentifiesNoRun(t *testing.T) {
	for _, atPeak := range []bool{false, true} {
		runs := sweep("clients=4 requests=1 ops=1 keys=1; clients=4 requests=2 ops=2 keys=1")
		want := "4 [protocol requests ops seed] [requests] simulate run"
		if atPeak {
			want = "8 [protocol ops seed] [ops] simulate run --clients peak"
			for _, r := range runs {
				r.Peak = &result.Peak{Clients: 8, Command: "simulate run --clients peak"}
			}
		}
		apart := Distinguishing([]string{"keys", "requests", "ops"}, runs, sweep("keys=2"))
		wantPrinted(t, want, Clients(runs[0]), New(runs).Columns(), apart, RequestedCommand(runs[0]))
	}
}

func TestOwnSettings(t *testing.T) {
	for _, c := range [][3]string{
		{"*logic=node", "", "map[logic:node]"},
		{"ops=1", "two-phase", "map[]"},
		{"ops=1", "parallel", "map[commit:parallel]"},
		{"commit=parallel", "parallel", "map[]"},
		{"commit=parallel", "none", "map[commit:none]"},
	} {
		r := sweep(c[0])[0]
		r.Execution.Commit = c[1]
		wantPrinted(t, c[2]+" false", OwnSettings(r), IsSystem(r))
	}
	system := &result.Result{FixedSettings: map[string]string{"shards": "1"}}
	wantPrinted(t, "map[shards:1] true", OwnSettings(system), IsSystem(system))
}

func TestQualifiersNameOnlyWhatDiffers(t *testing.T) {
	runs := sweep("protocol=a logic=client; protocol=b *logic=node full-replication=async; protocol=b *logic=node")
	runs[1].RegionLoss = &result.RegionLoss{}
	wantPrinted(t, "(stored procedures, async)", New(runs[:2]).Qualifier(runs[1]))
	wantPrinted(t, "", New(runs[:2]).Qualifier(runs[0]), New(runs[1:2]).Qualifier(runs[1]), New(runs[1:]).Qualifier(runs[1]))
}

func TestNotesOnSeveralRuns(t *testing.T) {
	runs := sweep("protocol=a replication=raft; protocol=a replication=raft; protocol=b replication=quorum; protocol=c replication=raft")
	runs[1].RaftModel, runs[3].Measured = true, &result.Measurement{}
	runs[0].RegionLoss = &result.RegionLoss{Transactions: 5, WindowNS: 1}
	runs[1].RegionLoss = &result.RegionLoss{Transactions: 2, WindowNS: 7}
	runs[2].RegionLoss = &result.RegionLoss{Transactions: 9, WindowNS: 9}
	want := []note.Note{
		finding.Note(finding.LibraryRuns, note.Args{Count: 1, Total: 2}),
		finding.Note(finding.RegionLoss, note.Args{Protocol: "a", Count: 5, Duration: 7}),
		finding.Note(finding.RegionLoss, note.Args{Protocol: "b", Count: 9, Duration: 9}),
	}
	if got := slices.Concat(LibraryShare(runs[:1]), LibraryShare(runs), RegionLossNotes(runs)); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	wantPrinted(t, "[a b]", Protocols(New(runs).Simulated()))
}

func TestAnomalousUpperBound(t *testing.T) {
	with := func(promised string, anomalies int) bool {
		return AnomalousUpperBound(&result.Result{Isolation: result.Isolation{Promised: promised, Anomalies: make([]result.Anomaly, anomalies)}})
	}
	wantPrinted(t, "true false false", with("none", 1), with("none", 0), with("read-committed", 1))
}
