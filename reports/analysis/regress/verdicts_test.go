package regress_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/kernel/event"
	"interleave/reports/analysis/collect"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/changes"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

const milli = 1_000_000

// view presents a report as simulate compare does.
func view(report *regress.Report, width int) changes.View {
	return changes.View{Report: report, Printer: prose.Printer{Width: width, Suggest: suggest.Context{Command: suggest.Compare}}}
}

func TestCompare(t *testing.T) {
	failed := func(r *result.Result) *result.Result {
		r.Verdict, r.Why = result.VerdictIsolation, "lost update"
		return r
	}
	aborts := func(r *result.Result, ratio float64) *result.Result { r.AbortRatio = ratio; return r }
	seeds := func(digest string, rates ...float64) []*result.Result {
		var rs []*result.Result
		for i, x := range rates {
			rs = append(rs, fake.Run(digest, x, 1000, "seed", i+1))
		}
		return rs
	}
	few := func(r *result.Result, commits uint64) *result.Result { // too few for batches
		r.Committed, r.Throughput, r.Confidence = commits, float64(commits)/10, result.Confidence{}
		return r
	}
	blind := func(r *result.Result) *result.Result { // about chance
		r.Confidence.Throughput.Half, r.Confidence.LatencyNS.Half = stats.NoInterval, stats.NoInterval
		return r
	}
	overloaded := fake.Run("a", 100, 3)
	overloaded.Evidence().Backlog.Grows = true
	var many []*result.Result
	for i := range 5 {
		many = append(many, fake.Run("a", 1, 1, "protocol", fmt.Sprint("p", i)))
	}
	for name, c := range map[string]struct {
		old, new []*result.Result
		worse    bool
		want     string
	}{
		"same":                  {seeds("a", 100, 90), seeds("a", 100, 90), false, "2 runs, identical to the baseline"},
		"within one interval":   {[]*result.Result{fake.Run("a", 100, 12)}, []*result.Result{fake.Run("b", 90, 2)}, false, "not significant\n"}, // the old interval is wide
		"beyond both intervals": {[]*result.Result{fake.Run("a", 100, 3)}, []*result.Result{fake.Run("b", 90, 3)}, true, "REGRESSION  2pl: throughput\n  reproduce: simulate run --again"},
		"better":                {[]*result.Result{fake.Run("a", 100, 3)}, []*result.Result{fake.Run("b", 110, 3)}, false, "improvement"},
		"small":                 {[]*result.Result{fake.Run("a", 100, 1)}, []*result.Result{fake.Run("b", 96, 1)}, false, "within tolerance"},
		// Rates scatter by much more than what each loses.
		"by seeds in pairs":  {seeds("a", 100, 200, 300, 400), seeds("b", 80, 181, 279, 380), true, "REGRESSION  2pl: throughput"},
		"collapse":           {[]*result.Result{fake.Run("a", 100, 3)}, []*result.Result{few(fake.Run("b", 1, 0), 14)}, true, "REGRESSION  2pl: throughput\n"},
		"no commit any more": {[]*result.Result{fake.Run("a", 100, 3)}, []*result.Result{few(fake.Run("b", 1, 0), 0)}, true, "REGRESSION  2pl: throughput\n"},
		"few commits":        {[]*result.Result{few(fake.Run("a", 1, 0), 9)}, []*result.Result{few(fake.Run("b", 1, 0), 7)}, false, "INCONCLUSIVE  2pl: throughput −22%"},
		// Leaders were lost for much of the time: the run's own parts say nothing of chance.
		"no interval, worse":      {[]*result.Result{blind(fake.Run("a", 100, 3))}, []*result.Result{blind(fake.Run("b", 60, 3))}, false, "needs more seeds"},
		"interval of everything":  {[]*result.Result{fake.Run("a", 100, 40)}, []*result.Result{fake.Run("b", 60, 30)}, false, "needs more seeds"},
		"fewer seeds":             {seeds("a", 100, 200, 300), seeds("a", 100), true, "MISSING  2pl, seeds 2, 3\n  reproduce: simulate run --again --seed 2,3\n"},
		"other seeds":             {seeds("a", 100, 101), seeds("b", 1, 1, 80, 81, 82)[2:], true, "seed 1,2 → 3..5\nWithout a seed in common, the tests are unpaired.\n3 runs, none identical"},
		"identical, but unstable": {[]*result.Result{overloaded}, []*result.Result{overloaded}, false, "INCONCLUSIVE  2pl: these runs cannot rule out a regression (unstable)"},
		"aborts":                  {[]*result.Result{fake.Run("a", 100, 3)}, []*result.Result{aborts(fake.Run("b", 100, 3), 0.2)}, true, "REGRESSION  2pl: abort rate"},
		"fails":                   {[]*result.Result{fake.Run("a", 100, 3)}, []*result.Result{failed(fake.Run("b", 100, 3))}, true, "FAILED  2pl: isolation check failed: lost update"},
		"failed before":           {[]*result.Result{failed(fake.Run("a", 100, 3))}, []*result.Result{failed(fake.Run("b", 100, 3))}, false, "INCONCLUSIVE  2pl: these runs cannot rule out a regression (failed)"},
		"a changed skew":          {[]*result.Result{fake.Run("a", 100, 1, "distribution", "zipfian", "theta", 0.6)}, []*result.Result{fake.Run("b", 100, 1, "distribution", "zipfian", "theta", 0.7)}, false, "\n2pl under zipfian keys\n"},
		"changed keys":            {[]*result.Result{fake.Run("a", 100, 1, "distribution", "uniform")}, []*result.Result{fake.Run("b", 100, 1, "distribution", "zipfian", "theta", 0.7)}, false, "\n2pl\n"},
		"another protocol":        {[]*result.Result{fake.Run("a", 100, 1)}, []*result.Result{fake.Run("b", 100, 1, "protocol", "to")}, false, "\n2pl → to\n"},
		"one seed is too few":     {[]*result.Result{fake.Run("a", 100, 5)}, []*result.Result{fake.Run("b", 90, 5)}, false, "INCONCLUSIVE  2pl: throughput −10%, mean latency +11%\n"},
		"a part":                  {slices.Concat(seeds("a", 1, 1), many), seeds("a", 1, 1), true, "MISSING  5 configurations are only in the baseline: p0, seed 1; p1, seed 1; p2, seed 1; and 2 more\n"},
		"missing":                 {[]*result.Result{fake.Run("a", 1, 1), fake.Run("b", 1, 1, "protocol", "to")}, []*result.Result{fake.Run("a", 1, 1)}, true, "MISSING  to, seed 1\n"},
		"added":                   {[]*result.Result{fake.Run("a", 1, 1)}, []*result.Result{fake.Run("a", 1, 1), fake.Run("b", 1, 1, "protocol", "to")}, false, "only in the new results: 1 run\n"},
		"one setting":             {[]*result.Result{fake.Run("a", 100, 1, "fsync", "1ms")}, []*result.Result{fake.Run("b", 100, 1, "fsync", "2ms")}, false, "settings that differ: fsync 1ms → 2ms\n"},
		"a setting of later":      {[]*result.Result{fake.Run("a", 100, 1)}, []*result.Result{fake.Run("a", 100, 1, "turbo", "on")}, false, "turbo – → on\n1 run, identical"},
		"a setting of one row":    {[]*result.Result{fake.Run("a", 1, 1), fake.Run("b", 1, 1, "protocol", "to")}, []*result.Result{fake.Run("c", 1, 1, "param", map[string]string{"2pl.victim": "oldest"}), fake.Run("b", 1, 1, "protocol", "to")}, false, "param – → 2pl.victim=oldest\n1 of 2 runs identical"},
	} {
		got, err := regress.Compare(c.old, c.new, regress.Uniform(0.05))
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if text := view(got, 120).Text(); got.Worse() != c.worse || !strings.Contains(text, c.want) {
			t.Errorf("%s: worse %v, want %v and %q:\n%s", name, got.Worse(), c.worse, c.want, text)
		}
	}
	if _, err := regress.Compare([]*result.Result{fake.Run("a", 1, 1), fake.Run("b", 1, 1, "protocol", "to")}, []*result.Result{fake.Run("a", 1, 1, "protocol", "occ")}, regress.Uniform(0)); err == nil {
		t.Error("nothing in common, and no error")
	}
}

// TestCompareJudgesTogether: a change that is beyond chance alone is not among many, and the
// comparison says which losses it finds.
func TestCompareJudgesTogether(t *testing.T) {
	var old, new []*result.Result
	for i := range 20 {
		old = append(old, fake.Run("a", 100, 5, "protocol", fmt.Sprint("p", i)))
		new = append(new, fake.Run("b", 100, 5, "protocol", fmt.Sprint("p", i)))
	}
	new[3] = fake.Run("b", 87, 5, "protocol", "p3")
	alone, err := regress.Compare(old[3:4], new[3:4], regress.Uniform(0.05))
	if err != nil {
		t.Fatal(err)
	}
	among, err := regress.Compare(old, new, regress.Uniform(0.05))
	if err != nil {
		t.Fatal(err)
	}
	if !alone.Worse() || among.Worse() {
		t.Errorf("worse alone: %v, among others: %v\n%v%v", alone.Worse(), among.Worse(), view(alone, layout.ScreenWidth).Text(), view(among, layout.ScreenWidth).Text())
	}
	// By hand: the standard error is 5 √2 / 2.093 = 3.38. Student's t with 8 degrees of freedom
	// is above 3.355 with probability 0.01/2, and above 1.397 with 0.1: 3.38 (3.355 + 1.397) = 16.
	for _, want := range []string{"Holm-corrected for 2 tests.", "(90% power): 16%."} {
		if !strings.Contains(view(alone, 120).Text(), want) {
			t.Errorf("want %q:\n%s", want, view(alone, layout.ScreenWidth).Text())
		}
	}
}

// TestSeedsToTell: as many seeds as a comparison asks for are enough to find the same change.
func TestSeedsToTell(t *testing.T) {
	compared := func(seeds int) *regress.Report {
		var old, new []*result.Result
		for i := range seeds {
			rate := 100 + 15*float64(i%2)
			old, new = append(old, fake.Run("a", rate, 12, "seed", i+1)), append(new, fake.Run("b", rate-10, 12, "seed", i+1))
		}
		for _, r := range slices.Concat(old, new) {
			r.Latency.MeanNS = 1e7 // it is the throughput alone that changes
		}
		c, err := regress.Compare(old, new, regress.Uniform(0.05))
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	few := compared(4)
	_, after, found := strings.Cut(view(few, 400).Text(), "--seed 1..")
	var want int
	if n, _ := fmt.Sscan(after, &want); few.Worse() || !found || n != 1 || want <= 4 {
		t.Fatalf("4 seeds, and %d are asked for:\n%s", want, view(few, 120).Text())
	}
	if enough := compared(want); !enough.Worse() || compared(want/2).Worse() {
		t.Errorf("%d seeds: worse %v; half of them: want them to be too few\n%s", want, enough.Worse(), view(enough, 120).Text())
	}
}

// TestCompareVersions: what another version has changed is not called worse, but the loss
// does not pass.
func TestCompareVersions(t *testing.T) {
	run := func(version string, throughput float64) []*result.Result {
		return []*result.Result{{
			Spec: []byte(`{"protocol":"2pl"}`), Version: version, Digest: version, Throughput: throughput,
			Committed: 1000, WindowNS: 1e9, Verdict: result.VerdictOK,
		}}
	}
	for _, c := range []struct {
		old, new string
		worse    bool
	}{{"0.2.0", "0.2.1", true}, {"", "0.2.0", false}, {"0.2.0", "0.3.0", false}} {
		report, err := regress.Compare(run(c.old, 1000), run(c.new, 100), regress.Uniform(0.05))
		if err != nil {
			t.Fatal(err)
		}
		if report.Worse() != c.worse || report.Inconclusive() == c.worse || strings.Contains(view(report, 120).Text(), "model differs") == c.worse {
			t.Errorf("%q and %q: worse %v:\n%v", c.old, c.new, report.Worse(), view(report, layout.ScreenWidth).Text())
		}
	}
}

func TestCompareKeepsStarvationDefinitionsApart(t *testing.T) {
	for _, c := range []struct {
		spec              string
		byAttempts, worse bool
	}{{`{"protocol":"to"}`, false, true}, {`{"protocol":"to"}`, true, false}, {`{"protocol":"to","starvation-after":"1s"}`, false, false}} {
		before, after := independentRun(), independentRun()
		before.Spec, after.Spec = []byte(c.spec), []byte(`{"protocol":"to"}`)
		after.Digest, after.Starved = "other", 0.4
		if c.byAttempts {
			before.Starvation = nil
		}
		report, err := regress.Compare([]*result.Result{before}, []*result.Result{after}, regress.Uniform(0.02))
		if err != nil {
			t.Fatal(err)
		}
		if text := view(report, layout.ScreenWidth).Text(); report.Worse() != c.worse || strings.Contains(text, "definitions differ") == c.worse {
			t.Errorf("%+v:\n%s", c, text)
		}
	}
}

// independentRun has latencies with a mean of 1 ms and a threshold of 3 ms.
func independentRun() *result.Result {
	random := rand.New(rand.NewPCG(1, 1))
	c := collect.New(collect.Config{Classes: []string{"all"}, Clients: 1, StarvationAttempts: 10, Thresholds: []result.Threshold{{AfterNS: 3e6}}})
	const n = 8000
	for i := range n {
		latency := time.Duration(random.ExpFloat64() * 1e6)
		c.RequestEnded(&client.RequestRecord{Attempts: 1, Arrival: event.Time(i * milli).Add(-latency), End: event.Time(i * milli)})
	}
	return c.Finish(event.Time(n*milli), nil)
}

func TestCompareNearest(t *testing.T) {
	runs := func(protocol, fsync string, rate float64, seeds ...int) (all []*result.Result) {
		for _, seed := range seeds {
			all = append(all, fake.Run(protocol+fsync, rate, 1, "protocol", protocol, "fsync", fsync, "seed", seed))
		}
		return all
	}
	for _, c := range []struct {
		old, new []*result.Result
		settings string
		losses   []string
	}{
		{runs("2pl", "1ms", 100, 1, 2, 3), runs("2pl", "8ms", 20, 4, 5), "fsync 1ms → 8ms · seed 1,2 → 4,5", []string{"2pl: throughput −80%"}},
		{runs("2pl", "1ms", 100, 1, 2), runs("2pl", "8ms", 100, 2), "fsync 1ms → 8ms", nil},
		{
			runs("2pl", "1ms", 100, 1), slices.Concat(runs("2pl", "8ms", 20, 1), runs("2pl", "9ms", 10, 1)),
			"fsync 1ms → 8ms · fsync 1ms → 9ms",
			[]string{"2pl, fsync 8ms: throughput −80%", "2pl, fsync 9ms: throughput −90%"},
		},
		{
			slices.Concat(runs("2pl", "1ms", 100, 1), runs("2pl", "8ms", 20, 1)), slices.Concat(runs("2pl", "2ms", 100, 1), runs("2pl", "9ms", 20, 1)),
			"fsync 1ms → 2ms · fsync 8ms → 9ms", nil,
		},
		{
			slices.Concat(runs("occ", "1ms", 400, 1), runs("2pl", "1ms", 100, 1)), slices.Concat(runs("2pl", "8ms", 100, 1), runs("to", "1ms", 200, 1)),
			"fsync 1ms → 8ms · protocol occ → to",
			[]string{"to, fsync 1ms: throughput −50%"},
		},
	} {
		got := regress.CompareNearest(c.old, c.new, regress.Uniform(0.05))
		found := slices.EqualFunc(view(got, layout.ScreenWidth).FindingLines(), c.losses, func(line, loss string) bool { return strings.HasPrefix(line, "REGRESSION  "+loss) })
		if changes.Settings(got) != c.settings || !found {
			t.Errorf("want %q and %q:\n%s", c.settings, c.losses, view(got, layout.ScreenWidth).Text())
		}
	}
}

func TestCompareCounters(t *testing.T) {
	lowerIsBetter := txnproto.Counter{Name: "pings", Help: "pings", Better: txnproto.LowerIsBetter}
	higherIsBetter, diagnostic, renamed := lowerIsBetter, lowerIsBetter, lowerIsBetter
	higherIsBetter.Better, diagnostic.Diagnostic, renamed.Name = txnproto.HigherIsBetter, true, "pongs"
	undirected := txnproto.Counter{Name: "pings", Help: "pings"}
	for _, c := range []struct {
		seeds    int
		old, new txnproto.Counter
		want     string
		worse    bool
	}{
		{4, lowerIsBetter, lowerIsBetter, "regression", true},
		{4, higherIsBetter, higherIsBetter, "improvement", false},
		{4, diagnostic, diagnostic, "", false},
		{4, undirected, undirected, "pings per commit 2.00 4.00 +100% –", false},
		{4, renamed, lowerIsBetter, "pings per commit 0.00 4.00", false},
		{2, lowerIsBetter, lowerIsBetter, "inconclusive", false},
		{1, lowerIsBetter, lowerIsBetter, "needs more seeds", false},
	} {
		report, err := regress.Compare(fake.WithCounter("a", c.seeds, 2000, c.old), fake.WithCounter("b", c.seeds, 4000, c.new), regress.Uniform(0.05))
		if err != nil {
			t.Fatal(err)
		}
		text := view(report, 200).Text()
		if report.Worse() != c.worse || report.Inconclusive() != (c.seeds < 4) || strings.Contains(text, "pings") == c.new.Diagnostic ||
			!strings.Contains(strings.Join(strings.Fields(text), " "), c.want) {
			t.Errorf("%+v: worse %v, inconclusive %v:\n%s", c, report.Worse(), report.Inconclusive(), text)
		}
	}
}

// TestCompareNamesTheSlowerProgram: what happens in its runs is the same.
func TestCompareNamesTheSlowerProgram(t *testing.T) {
	seconds := func(all ...float64) (times []time.Duration) {
		for _, s := range all {
			times = append(times, time.Duration(s*1e9))
		}
		return times
	}
	for _, c := range []struct {
		old, new   []time.Duration
		version    string
		worse      bool
		text, also string
	}{
		{seconds(1.8, 1.85, 1.9), seconds(74, 74, 74), "0.2.0", true, "SLOWER  simulator speed: 40.0× the CPU time", "the simulator itself is slower"},
		{seconds(1.8, 1.85, 1.9), seconds(74, 74, 74), "0.3.0", false, "Simulator speed: 40.0×", "the simulator itself is slower"},
		{seconds(1.8), seconds(74), "0.2.0", false, "1 pair", ": too few pairs to test"},
		{seconds(1, 2, 3, 1, 2, 3, 1, 2), seconds(1, 2, 3, 1, 2, 3, 1, 2), "0.2.0", false, "1.00×", "not significant"},
		{seconds(1, 1, 1, 1, 1, 1, 1, 1), seconds(1.05, 1.05, 1.05, 1.05, 1.05, 1.05, 1.05, 1.05), "0.2.0", false, "1.05×", ": within tolerance"},
		{seconds(2, 2, 2, 2, 2, 2, 2, 2), seconds(1, 1, 1, 1, 1, 1, 1, 1), "0.2.0", false, "0.50×", ": faster"},
	} {
		old, new := fake.Run("a", 100, 3), fake.Run("a", 100, 3)
		old.Version, new.Version = "0.2.0", c.version
		report, err := regress.Compare([]*result.Result{old}, []*result.Result{new}, regress.Uniform(0.05))
		if err != nil {
			t.Fatal(err)
		}
		report.AddSpeed(regress.MeasureSpeed(c.old, c.new, []*result.Result{old}, []*result.Result{new}), "simulate compare a b")
		text := strings.Join(strings.Fields(view(report, 120).Text()), " ")
		if report.Worse() != c.worse || !strings.Contains(text, strings.Join(strings.Fields(c.text), " ")) || !strings.Contains(text, c.also) {
			t.Errorf("worse %v, want %v, %q and %q:\n%v", report.Worse(), c.worse, c.text, c.also, text)
		}
	}
}
