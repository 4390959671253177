package cli

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	runoutcome "interleave/reports/analysis/outcome"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/txnproto/history"
)

// A new symptom, or a new kind of caveat or of other finding, fails this test until it has an example. A new kind of note gets
// one by itself.
func TestFindingsReachEveryOutput(t *testing.T) {
	t.Run("caveats", testCaveats)
	t.Run("outcomes", testOutcomes)
	t.Run("notes", testNotes)
	t.Run("others", testOtherFindings)
	t.Run("headlines", testHeadlines)
}

// outputsOfRuns returns the main outputs that have the runs themselves. A search stores only caveats. With ranking, it leaves
// out those that rank nothing.
func outputsOfRuns(ranking bool) []caveatOutput {
	names := []string{"run --format answer", "run --format table", "run --html", "run --figures", "run --format csv", "run --format json", "webexperiment"}
	if !ranking {
		names = append(names, "compare --format text", "nightly")
	}
	return slices.DeleteFunc(caveatOutputs(), func(o caveatOutput) bool { return !slices.Contains(names, o.name) })
}

// wantAdded checks that the flaw of an example adds some words to the outputs. The default suite takes one output, which k
// selects.
func wantAdded(t *testing.T, outputs []caveatOutput, k int, e caveatExample, words string) {
	t.Helper()
	for i, o := range outputs {
		if !suite.Samples(t, len(outputs), k, i) {
			continue
		}
		count := func(text string) int { return strings.Count(strings.ToLower(oneLine(text)), words) }
		if text := o.render(t, e); count(text) == 0 || words != noteMarker && count(text) <= count(o.render(t, e.flawless())) {
			t.Errorf("%s: the flaw adds no %q to:\n%.2500s", o.name, words, text)
		}
	}
}

func testOutcomes(t *testing.T) {
	examples := map[runoutcome.Outcome]struct {
		flaw        func(*reports.Result)
		words, gate string
	}{
		runoutcome.NoProgress:     {func(r *reports.Result) { r.Verdict = reports.VerdictLivelocked }, "livelock", "unstable<1"},
		runoutcome.ShutOut:        {shutsOut, "shut out:", "starved<1%"},
		runoutcome.GrowingBacklog: {caveatExamples[finding.Unstable].flaw, "does not sustain", "unstable<1"},
		runoutcome.FailedCheck:    {caveatExamples[finding.Failed].flaw, "failed", ""}, // the command fails without a condition
		runoutcome.Collapse:       {endsIn(result.Collapsed), "collapse:", "unstable<1"},
		runoutcome.OverCapacity:   {endsIn(result.Overloaded), "overloaded:", "overloaded<1"},
		runoutcome.NoRecovery:     {endsIn(result.Draining), "no recovery:", "recovery_ns<1h"},
		runoutcome.TooShort:       {caveatExamples[finding.TooShort].flaw, "too short:", "unstable<1"},
		runoutcome.MostlyLate:     {func(r *reports.Result) { r.Starvation = lateRequests(9000) }, "overloaded:", "starved<1%"},
		runoutcome.LateClass:      {caveatExamples[finding.Overloaded].flaw, "class long, 80% late", "starved_worst<1%"},
		runoutcome.FailedRequests: {caveatExamples[finding.Errors].flaw, "failed requests:", "p99<1h"},
		runoutcome.Trend:          {transient, "not in steady state", "unsteady<1"},
		runoutcome.ShortWindow:    {caveatExamples[finding.ShortWindow].flaw, "short window:", ""}, // no metric claims the opposite
	}
	for k, name := range runoutcome.All.Symptoms() {
		t.Run(name, func(t *testing.T) {
			c, ok := examples[1<<k]
			if !ok {
				t.Fatal("add an example")
			}
			e := caveatExample{flaw: func(r *reports.Result) { r.Starvation = lateRequests(0); c.flaw(r) }}
			wantAdded(t, outputsOfRuns(false), k, e, c.words)
			stored, _ := e.run("run --format json")
			if got := resultFile(t, stored).Outcomes; got[0].Kind != "ok" || got[1].Symptoms[0] != name {
				t.Errorf("JSON has the outcomes %v", got)
			}
			want := exitFailed
			if 1<<k == runoutcome.NoRecovery { // A longer run would show when it recovers.
				want = exitInconclusive
			}
			if _, errs, code := command(nil, stored, "report", "-", "--require", c.gate); c.gate != "" && (code != want || !strings.Contains(errs, "\n  occ: ")) {
				t.Errorf("--require %s: exit %d: %s", c.gate, code, errs)
			}
		})
	}
}

func resultFile(t *testing.T, text string) (file result.File) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &file); err != nil {
		t.Fatal(err)
	}
	return file
}

const noteMarker = "ords of this note"

// noteKinds returns the kinds of the notes on runs, or else of those on a whole comparison, which have no category.
func noteKinds(onRuns bool) []note.Kind {
	return slices.DeleteFunc(finding.Kinds(), func(k note.Kind) bool {
		return !finding.HasNotes(k) || (finding.Note(k, note.Args{}).Category != "") != onRuns
	})
}

func testNotes(t *testing.T) {
	for k, kind := range noteKinds(true) {
		n := finding.Note(kind, note.Args{})
		n.Text = "w" + noteMarker
		outputs := outputsOfRuns(kind == finding.DesignDeparture)
		switch {
		case finding.Collect(nil, []note.Note{n}, finding.Context{})[0].Severity == finding.Detail, kind == finding.OwnHotSets: // testCaveats has these
			continue
		case kind == finding.LibraryRuns: // it never changes an answer
			outputs = outputsOfRuns(true)[1:]
		case kind == finding.UnevenDefault: // it needs a rival
			outputs = outputsOfRuns(true)
		}
		t.Run(string(kind), func(t *testing.T) {
			wantAdded(t, outputs, k, caveatExample{flaw: func(r *reports.Result) { r.AddNotes(n) }}, noteMarker)
		})
	}
}

func testOtherFindings(t *testing.T) {
	const tiny = "--replication quorum --keys 50 --ops 2 --distribution uniform --requests 300 "
	edited := map[note.Kind]struct {
		flaw    func(*reports.Result)
		words   string
		ranking bool
	}{
		"skipped-checks":       {func(r *reports.Result) { r.Checks = []result.Check{{Name: "progress", Status: result.CheckSkipped}} }, ": progress", false},
		"isolation-check":      {func(r *reports.Result) { r.Isolation.Note = "w" + noteMarker }, noteMarker, false},
		"no-isolation":         {func(r *reports.Result) { r.Isolation.Promised = history.NoLevel.String() }, "guarantees no isolation", true},
		"undefined-starvation": {func(r *reports.Result) { r.Starvation = lateRequests(0) }, "by different rules", true},
	}
	simulated := map[note.Kind]string{
		"no-interval":        tiny + "--protocol 2pl,occ --metric p50",
		"latency-bound":      "--replication quorum --protocol 2pl,occ --distribution uniform --clients 4 --requests 300",
		"no-effect":          tiny + "--protocol occ --max-attempts 3 --backoff-max 1s,5s",
		"open-winner":        "--protocol 2pl,occ --distribution uniform --keys 200,300 --ops 5,6 --clients 4 --replication none --shards 1 --requests 200 --warmup 20ms --seed 1..3",
		"no-deadline":        tiny + "--protocol 2pl --deadline none,1s",
		"unequal-thresholds": tiny + "--protocol occ --clients 200 --fsync 100us,10ms --metric late",
		"baseline-notes":     "--protocol occ --keys 50 --distribution uniform --duration 300ms --warmup 10ms --fault none --fault pause:n1@200ms+10ms",
		"allowed-anomaly": "--protocol postgres --replication none --requests 300 --schema " +
			saved(t, "schema.sql", "create table t (id int primary key, n int); insert into t values (1, 0);") + " --sql " +
			saved(t, "add.sql", "begin;\nselect n from t where id = 1 \\gset\nupdate t set n = :n + 1 where id = 1;\ncommit;\n"),
		"incomplete": tiny + "--protocol 2pl,occ,to,si --part 1/2",
	}
	for k, kind := range append(noteKinds(false), finding.IsolationCheck, finding.AllowedAnomaly) {
		t.Run(string(kind), func(t *testing.T) {
			if c, ok := edited[kind]; ok {
				wantAdded(t, outputsOfRuns(c.ranking), k, caveatExample{flaw: c.flaw}, c.words)
				return
			}
			if simulated[kind] == "" {
				t.Fatal("add an example")
			}
			flags, metric, _ := strings.Cut(simulated[kind], " --metric ")
			out := filepath.Join(t.TempDir(), "out")
			command(sim.Run, "", append(strings.Fields("run "+flags), "--charts", "throughput", "--out", out)...)
			o := outputsOf(t, out, metric)
			if !slices.ContainsFunc(o.file.Findings, func(f result.Finding) bool { return f.Kind == kind }) {
				t.Errorf("the findings are %v", o.file.Findings)
			}
			if problems := o.contradictions(); problems != nil {
				t.Error(problems)
			}
		})
	}
}

func TestSweepOfIdenticalRunsSaysSo(t *testing.T) {
	for flags, want := range map[string]string{
		"--protocol sqlite --param busy-sleep=1ms --param busy-sleep=10ms":                     "busy-sleep give",
		"--protocol spanner --clock-skew 0s --param epsilon-ratio=1 --param epsilon-ratio=5":   "epsilon-ratio give",
		"--protocol calvin --read 0 --rmw 1 --param locks=shared --param locks=exclusive":      "locks give",
		"--protocol occ,2pl --backoff-factor 1 --backoff-max 10ms,1s --clients 4,8 --seed 1,2": "all values of backoff-max give",
		"--protocol occ --backoff-max 2ms,1s":                                                  "",
		"--protocol 2pl,occ --clients 1 --theta 0.5,0.9":                                       "",
		"--protocol occ --starvation-after 5ms,1s":                                             "",
	} {
		got := oneLine(stdoutOf(t, strings.Fields(skewed+"--requests 100 --warmup 20ms "+flags)...))
		if strings.Contains(got, "No effect: ") != (want != "") || !strings.Contains(got, want) {
			t.Errorf("%s: want %q in %s", flags, want, got)
		}
	}
}

// A critical finding precedes the values in every output.
func testHeadlines(t *testing.T) {
	e := caveatExamples[finding.NoFault]
	before := map[string]string{
		"run --format answer": "95% CI", "run --format table": "Summary", "run --html": `<div class="tables">`, "run --figures": "Simulated with",
		"run --until": "Highest load", "tune": "tuned change", "sensitivity": "against the next", "webexperiment": `"Facts"`,
		"compare --format text": "identical to the baseline",
	}
	for _, o := range caveatOutputs() {
		if before[o.name] == "" {
			continue
		}
		text := o.render(t, e)
		if headline, _, found := strings.Cut(oneLine(text), before[o.name]); !found || !strings.Contains(headline, "No fault: ") {
			t.Errorf("%s: want the finding before %q in:\n%.2500s", o.name, before[o.name], text)
		}
	}
}

func TestBiasedRankingIsCritical(t *testing.T) {
	for _, c := range []struct {
		kind        note.Kind
		flags, want string
	}{
		{finding.GivenUp, "", "warning"},
		{finding.GivenUp, "--metric p99", "critical"},
		{finding.Overloaded, "", "warning"},
		{finding.Overloaded, "--metric starved", "critical"},
		{finding.Unstable, "", "critical"},
	} {
		e := caveatExamples[c.kind]
		e.both = true
		stored, _ := e.run("run --format json " + c.flags)
		if f := resultFile(t, stored).Findings[0]; f.Kind != c.kind || f.Severity != c.want {
			t.Errorf("%v: the first finding is %+v", c, f)
		}
	}
}
