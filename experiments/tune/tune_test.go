package tune

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"interleave/experiments/search"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// A protocol that this package knows nothing of. It is serializable unless both of its shortcuts
// are on, or its level is lowered.
func init() {
	p := *txnproto.MustProtocol("occ")
	p.Name, p.Params = "external", []txnproto.Param{
		{Name: "batch", Kind: txnproto.ParamInt, Default: "16", Min: 1, Max: 1000},
		{Name: "level", Kind: txnproto.ParamChoice, Default: "high", Choices: []string{"high", "low"}},
		{Name: "skip-reads", Kind: txnproto.ParamBool, Default: "false"},
		{Name: "skip-writes", Kind: txnproto.ParamBool, Default: "false"},
	}
	p.PromiseWith = func(p txnproto.Params) string {
		if p.Choice("level") == "low" || p.Bool("skip-reads") && p.Bool("skip-writes") {
			return "read-committed"
		}
		return "serializable"
	}
	txnproto.Register(&p)
}

func specOf(t *testing.T, flags string) (*spec.Spec, []spec.Run) {
	t.Helper()
	s := spec.New()
	for flag := range strings.SplitSeq(strings.TrimPrefix(flags, "--"), " --") {
		at := strings.IndexAny(flag, " =")
		if err := s.Add(flag[:at], strings.Trim(flag[at+1:], "'")); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatalf("%s: %v", flags, err)
	}
	return s, runs
}

// tuned searches a model instead of the simulator. It returns the report and every run.
func tuned(t *testing.T, flags string, o Options, model func(*spec.Run, *reports.Result)) (*tunereport.Report, []spec.Run) {
	t.Helper()
	s, runs := specOf(t, flags+" --distribution uniform --keys 100")
	plan, err := New(s, runs, o)
	if err != nil {
		t.Fatal(err)
	}
	var all []spec.Run
	report, err := plan.Run(executorOf(model, &all))
	if err != nil {
		t.Fatal(err)
	}
	return report, all
}

// executorOf returns an executor of a model, which appends every run to all.
func executorOf(model func(*spec.Run, *reports.Result), all *[]spec.Run) search.Executor {
	return func(_ string, jobs []pool.Job) (results []*reports.Result, _ error) {
		for _, job := range jobs {
			r := job.Spec
			*all = append(*all, r)
			res := &reports.Result{Verdict: reports.VerdictOK, Committed: 1000, WindowNS: 1e9, Latency: result.Latency{Count: 1000, P99NS: 1e8}}
			res.RaftModel = job.Mode == pool.OnModel
			res.Spec, _ = r.MarshalJSON()
			res.Isolation.Promised = r.Design().Guarantees()[0]
			model(&r, res)
			res.Throughput = float64(res.Committed) / (float64(res.WindowNS) / 1e9)
			if res.Classes == nil {
				res.Classes = []result.Class{{Name: "all", Committed: res.Committed, GivenUp: res.GivenUp}}
			}
			results = append(results, res)
		}
		return results, nil
	}
}

func TestRegisteredProtocolIsTunedAtItsIsolationLevel(t *testing.T) {
	report, runs := tuned(t, "--protocol external", Options{Budget: 400}, func(r *spec.Run, result *reports.Result) {
		for name, best := range map[string]string{"batch": "64", "level": "low", "skip-reads": "true", "skip-writes": "true"} {
			if r.Param["external."+name] == best {
				result.Committed += 100
			}
		}
	})
	for _, r := range runs {
		if level := r.Design().Guarantees()[0]; level != "serializable" {
			t.Fatalf("%s is %s", r.Command(), level)
		}
	}
	if b := report.Best[0]; b.Status != tunereport.Improved || b.Change.Mean != 200 || !strings.HasPrefix(b.Tuned.Settings, "batch=64 skip-") {
		t.Errorf("%s with %q, change %v", b.Status, b.Tuned.Settings, b.Change)
	}
}

func TestOnlyOpenSettingsVaryAndCommandsAreValid(t *testing.T) {
	report, runs := tuned(t, "--protocol "+suite.Choose(t, "2pl,occ,si,calvin,spanner,postgres", "all")+" --backoff 5ms --param 2pl.victim=oldest", Options{Budget: 40}, func(r *spec.Run, result *reports.Result) {
		result.Committed += uint64(len(r.Command()))
	})
	open := []string{"protocol", "param", "mpl", "mpl-keep", "retry", "backoff-max", "jitter", "seed", "requests", "extend", "commit", "write-path", "read-path"}
	for _, r := range runs {
		// Some protocols have settings of their own, and each protocol's first run has its defaults.
		base := runs[0]
		if len(r.Design().FixedSettings()) > 0 || txnproto.MustProtocol(r.Protocol).Defaults != nil {
			base = runs[slices.IndexFunc(runs, func(first spec.Run) bool { return first.Protocol == r.Protocol })]
		}
		for _, name := range spec.RunSettings() {
			if r.Get(name) != base.Get(name) && r.Design().FixedSettings()[name] == "" && !slices.Contains(open, name) {
				t.Fatalf("%s varies %s", r.Command(), name)
			}
		}
		if r.Get("retry") == "immediate" || r.Protocol == "2pl" && r.Param["2pl.victim"] != "oldest" || r.Param[r.Protocol+".detect"] == "off" ||
			r.Design().Guarantees()[0] != txnproto.MustProtocol(r.Protocol).Promise {
			t.Fatalf("%s overrides a given setting or weakens the protocol", r.Command())
		}
	}
	for _, b := range report.Best {
		_, again := specOf(t, strings.TrimPrefix(b.Command, "simulate run "))
		for _, r := range again {
			if !slices.ContainsFunc(runs, func(o spec.Run) bool {
				return o.Seed == r.Seed && o.Protocol == r.Protocol && o.Identity() == r.Identity()
			}) {
				t.Errorf("%s was never measured", r.Command())
			}
		}
	}
}

func TestObjectiveCannotBeMetByDoingLess(t *testing.T) {
	for name, cheat := range map[string]func(*reports.Result){
		"giving up":      func(r *reports.Result) { r.GivenUp = 50 },
		"turning away":   func(r *reports.Result) { r.TurnedAway = 50 },
		"few commits":    func(r *reports.Result) { r.Committed = 400 },
		"livelock":       func(r *reports.Result) { r.Verdict = reports.VerdictLivelocked },
		"backlog":        func(r *reports.Result) { r.Evidence().Backlog.Grows = true },
		"overload":       func(r *reports.Result) { r.Starvation = &result.Starvation{OverThreshold: r.Requests()} },
		"transient":      func(r *reports.Result) { r.Evidence().Drifts = true },
		"a failed check": func(r *reports.Result) { r.Verdict = reports.VerdictIsolation },
	} {
		report, _ := tuned(t, "--protocol occ", Options{Minimize: "p99", Vary: []string{"mpl=1,8"}, Budget: 60}, func(r *spec.Run, result *reports.Result) {
			if r.MPL > 0 {
				result.Latency.P99NS = int64(r.MPL) * 1e6
			}
			if r.MPL == 1 {
				cheat(result)
			}
		})
		if got := report.Best[0].Tuned.Settings; got != "mpl=8" || report.Failed() != (name == "a failed check") {
			t.Errorf("%s: chose %q, failed %v", name, got, report.Failed())
		}
	}
}

func TestReplicationOfSearchAndMeasurement(t *testing.T) {
	const all = -1
	for flags, want := range map[string]struct {
		search, reported string
		libraryRuns      int
	}{
		"":                      {"quorum", "raft", 1}, // the recommended configuration is replayed
		" --replication raft":   {"raft", "raft", all},
		" --replication quorum": {"quorum", "quorum", 0},
		" --replication none":   {"none", "none", 0},
		" --crash n1@300ms+2s":  {"raft", "raft", all},
	} {
		report, runs := tuned(t, "--protocol occ"+flags, Options{Budget: 40}, func(*spec.Run, *reports.Result) {})
		b := report.Best[0]
		_, again := specOf(t, strings.TrimPrefix(b.Command, "simulate run "))
		for _, r := range append(runs, again...) {
			if r.Replication != want.reported {
				t.Errorf("%q: ran %s", flags, r.Command())
			}
		}
		if want.libraryRuns == all {
			want.libraryRuns = len(runs)
		}
		if b.SearchReplication != want.search || b.Replication != want.reported || b.LibraryRuns != want.libraryRuns || b.Status != tunereport.Unchanged {
			t.Errorf("%q: %s, searched on %s, %d runs on the library: %s", flags, b.Status, b.SearchReplication, b.LibraryRuns, b.Command)
		}
	}
}

func TestRunLengths(t *testing.T) {
	for _, c := range []struct {
		flags   string
		options Options
		want    []string // in order of first use
	}{
		{"", Options{}, []string{"300 warmup", "2000 warmup", "5000 both"}},
		{" --warmup 1s", Options{Minimize: "p50"}, []string{"300 none", "2000 none", "5000 requests"}},
		{" --extend both", Options{}, []string{"300 warmup", "2000 warmup", "2000 both"}},
		{"", Options{Minimize: "p99"}, []string{"2000 warmup", "5000 both"}},
		{"", Options{SubjectTo: []string{"p99 <= 200%"}}, []string{"2000 warmup", "5000 both"}},
		{" --classes a:9:ops=4;b:1:ops=8", Options{SubjectTo: []string{"b.p99 < 1s"}}, []string{"2000 warmup", "5000 warmup", "5000 both"}},
		{" --max-attempts 3", Options{}, []string{"2000 warmup", "5000 both"}},
		{"", Options{Minimize: "deadlocks"}, []string{"5000 warmup"}},
		{" --version 0.5.0", Options{}, []string{"300 warmup", "2000 warmup", "5000 both"}},
		{" --requests 700", Options{}, []string{"700 warmup"}},
		{" --requests 700 --extend both", Options{}, []string{"700 warmup", "700 both"}},
	} {
		var got []string
		c.options.Budget = 120
		tuned(t, "--protocol occ"+c.flags, c.options, func(r *spec.Run, result *reports.Result) {
			result.Latency.P50NS = 1e6
			if length := r.Get("requests") + " " + r.Get("extend"); !slices.Contains(got, length) {
				got = append(got, length)
			}
		})
		if !slices.Equal(got, c.want) {
			t.Errorf("%q, %+v: lengths %q, want %q", c.flags, c.options, got, c.want)
		}
	}
}

// The objective is so noisy that the measurement needs the longest window.
func TestCommandHasThePlannedWindow(t *testing.T) {
	report, runs := tuned(t, "--protocol occ", Options{Budget: 120}, func(r *spec.Run, result *reports.Result) {
		result.Committed += 1000 * uint64(r.Seed%2)
	})
	_, again := specOf(t, strings.TrimPrefix(report.Best[0].Command, "simulate run "))
	for _, r := range again {
		if r.Requests != 5000 || !slices.ContainsFunc(runs, func(o spec.Run) bool { return o.Identity() == r.Identity() }) {
			t.Errorf("%s was never measured, or lacks --requests 5000", r.Command())
		}
	}
}

func TestShortWindowsNeedNoSteadyState(t *testing.T) {
	report, _ := tuned(t, "--protocol occ", Options{Vary: []string{"mpl"}, Budget: 120}, func(r *spec.Run, result *reports.Result) {
		if r.MPL == 8 {
			if result.Committed *= 2; r.Requests < 2000 {
				result.Evidence().Drifts = true
			}
		}
	})
	if got := report.Best[0].Tuned.Settings; got != "mpl=8" {
		t.Errorf("chose %q, want mpl=8", got)
	}
}

func TestEachScenarioGetsASearchAndWiderIntervals(t *testing.T) {
	model := func(r *spec.Run, result *reports.Result) {
		result.Committed += uint64(r.MPL) * uint64(10+r.Seed%3) * uint64(len(r.Protocol))
	}
	o := Options{Vary: []string{"mpl=4"}, Budget: 40}
	one, _ := tuned(t, "--protocol occ", o, model)
	four, _ := tuned(t, "--protocol occ,to --clients 8,16", o, model)
	// Student's t with 4 degrees of freedom is 2.776 at 0.05 and 4.315 at 0.0125, two-sided.
	if ratio := four.Best[0].Change.Half / one.Best[0].Change.Half; ratio < 1.55 || ratio > 1.56 {
		t.Errorf("four searches widen the interval by %.3f, want 1.554", ratio)
	}
	var leads []string
	for _, l := range four.Leads {
		leads = append(leads, l.Scenario+": "+l.First)
	}
	if want := []string{"clients 8: occ", "clients 16: occ"}; len(four.Best) != 4 || !reflect.DeepEqual(leads, want) {
		t.Errorf("%d searches, leads %q", len(four.Best), leads)
	}
}

// TestIsolationParameterNeverVaries: under MySQL's rules, repeatable read and read committed both
// declare read committed, but only the former locks gaps.
func TestIsolationParameterNeverVaries(t *testing.T) {
	const flags = "--protocol innodb --param server=mysql"
	report, _ := tuned(t, flags, Options{Budget: 40}, func(*spec.Run, *reports.Result) {})
	if values := report.Best[0].Varied["transaction_isolation"]; values != nil {
		t.Errorf("the isolation level varies over %v", values)
	}
	s, runs := specOf(t, flags)
	if _, err := New(s, runs, Options{Budget: 40, Vary: []string{"transaction_isolation"}}); err == nil || !strings.Contains(err.Error(), "changes the isolation") {
		t.Errorf("--vary transaction_isolation: %v", err)
	}
}

func TestOnlyLikeIsComparedWithLike(t *testing.T) {
	for flags, want := range map[string]string{
		"--protocol 2pl,occ":        "occ",
		"--protocol 2pl,occ,si":     "occ", // si is fastest, but weaker
		"--protocol 2pl,2pl-nowait": "2pl", // the other loses requests
		"--protocol si,rc":          "rc",  // with a caveat, as in simulate run
	} {
		report, _ := tuned(t, flags, Options{Minimize: "p99", Budget: 40}, func(r *spec.Run, result *reports.Result) {
			result.Latency.P99NS = map[string]int64{"2pl": 4e7, "occ": 3e7, "si": 2e7, "rc": 1e7, "2pl-nowait": 1e6}[r.Protocol]
			if r.Protocol == "2pl-nowait" {
				result.GivenUp = 9000
			}
		})
		if got := report.RecommendationIn("").Protocol; got != want || (len(report.Leads) == 0) != (want == "2pl") {
			t.Errorf("%s: %q is recommended with the leads %v, want %q", flags, got, report.Leads, want)
		}
	}
}

func TestLimitsBeyondTheClientsAreNotSearched(t *testing.T) {
	report, _ := tuned(t, "--protocol occ --clients 4", Options{Budget: 40, Vary: []string{"mpl=1..1000"}}, func(*spec.Run, *reports.Result) {})
	if got, want := report.Best[0].Varied["mpl"], []string{"1", "2", "3", "0"}; !slices.Equal(got, want) {
		t.Errorf("mpl varies over %v, want %v", got, want)
	}
}

func TestStaleReadsAreTriedOnlyOnRequest(t *testing.T) {
	for _, vary := range [][]string{nil, {"read-path"}} {
		_, runs := tuned(t, "--protocol mv2pl", Options{Budget: 400, Vary: vary}, func(r *spec.Run, result *reports.Result) {
			result.Committed += uint64(r.Design().MaxStaleness().Milliseconds())
		})
		if tried := slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Design().MaxStaleness() > 0 }); tried != (vary != nil) {
			t.Errorf("--vary %v: tried stale reads: %v", vary, tried)
		}
	}
}
