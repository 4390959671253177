package reports

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/sim/event"
	"interleave/txnproto/client"
)

// figured is a result with the figures that two of them are compared by.
func figured(digest string, rate, half float64, settings ...any) *Result {
	spec := map[string]any{"protocol": "2pl", "seed": 1}
	for i := 0; i < len(settings); i += 2 {
		spec[settings[i].(string)] = settings[i+1]
	}
	text, err := json.Marshal(spec)
	if err != nil {
		panic(err)
	}
	r := &Result{Spec: text, Digest: digest, ValueDigest: digest, Verdict: VerdictOK, Throughput: rate, Command: "simulate run --again", AbortRatio: 0.1, Committed: uint64(10 * rate), WindowNS: 1e10}
	r.Latency.MeanNS = int64(1e9 / rate)
	r.Confidence = Confidence{Batches: 20, Throughput: Interval{Mean: rate, Half: half}, LatencyNS: Interval{Half: 1e12}, AbortRatio: Interval{Half: 0.01}}
	return r
}

func TestCompare(t *testing.T) {
	failed := func(r *Result) *Result { r.Verdict, r.Why = VerdictIsolation, "lost update"; return r }
	aborts := func(r *Result, ratio float64) *Result { r.AbortRatio = ratio; return r }
	seeds := func(digest string, rates ...float64) []*Result {
		var rs []*Result
		for i, x := range rates {
			rs = append(rs, figured(digest, x, 1000, "seed", i+1))
		}
		return rs
	}
	few := func(r *Result, commits uint64) *Result { // too few for batches
		r.Committed, r.Throughput, r.Confidence = commits, float64(commits)/10, Confidence{}
		return r
	}
	blind := func(r *Result) *Result { // about chance
		r.Confidence.Throughput.Half, r.Confidence.LatencyNS.Half = stats.NoInterval, stats.NoInterval
		return r
	}
	var many []*Result
	for i := range 5 {
		many = append(many, figured("a", 1, 1, "protocol", fmt.Sprint("p", i)))
	}
	for name, c := range map[string]struct {
		old, new []*Result
		worse    bool
		want     string
	}{
		"same":                  {seeds("a", 100, 90), seeds("a", 100, 90), false, "2 runs, identical to the baseline"},
		"within one interval":   {[]*Result{figured("a", 100, 12)}, []*Result{figured("b", 90, 2)}, false, "not significant\n"}, // the old interval is wide
		"beyond both intervals": {[]*Result{figured("a", 100, 3)}, []*Result{figured("b", 90, 3)}, true, "REGRESSION  2pl: throughput\n  reproduce: simulate run --again"},
		"better":                {[]*Result{figured("a", 100, 3)}, []*Result{figured("b", 110, 3)}, false, "improvement"},
		"small":                 {[]*Result{figured("a", 100, 1)}, []*Result{figured("b", 96, 1)}, false, "within tolerance"},
		// Rates scatter by much more than what each loses.
		"by seeds in pairs":  {seeds("a", 100, 200, 300, 400), seeds("b", 80, 181, 279, 380), true, "REGRESSION  2pl: throughput"},
		"collapse":           {[]*Result{figured("a", 100, 3)}, []*Result{few(figured("b", 1, 0), 14)}, true, "REGRESSION  2pl: throughput\n"},
		"no commit any more": {[]*Result{figured("a", 100, 3)}, []*Result{few(figured("b", 1, 0), 0)}, true, "REGRESSION  2pl: throughput\n"},
		"few commits":        {[]*Result{few(figured("a", 1, 0), 9)}, []*Result{few(figured("b", 1, 0), 7)}, false, "not significant"},
		// Leaders were lost for much of the time: the run's own parts say nothing of chance.
		"no interval, worse":     {[]*Result{blind(figured("a", 100, 3))}, []*Result{blind(figured("b", 60, 3))}, false, "needs more seeds"},
		"interval of everything": {[]*Result{figured("a", 100, 40)}, []*Result{figured("b", 60, 30)}, false, "needs more seeds"},
		"fewer seeds":            {seeds("a", 100, 200, 300), seeds("a", 100), true, "MISSING  2pl, seeds 2, 3\n  reproduce: simulate run --again --seed 2,3\n"},
		"aborts":                 {[]*Result{figured("a", 100, 3)}, []*Result{aborts(figured("b", 100, 3), 0.2)}, true, "REGRESSION  2pl: abort rate"},
		"fails":                  {[]*Result{figured("a", 100, 3)}, []*Result{failed(figured("b", 100, 3))}, true, "FAILED  2pl: isolation check failed: lost update"},
		"failed before":          {[]*Result{failed(figured("a", 100, 3))}, []*Result{failed(figured("b", 100, 3))}, false, "No statistically significant regression"},
		"a changed skew":         {[]*Result{figured("a", 100, 1, "distribution", "zipfian", "theta", 0.6)}, []*Result{figured("b", 100, 1, "distribution", "zipfian", "theta", 0.7)}, false, "\n2pl under zipfian keys\n"},
		"changed keys":           {[]*Result{figured("a", 100, 1, "distribution", "uniform")}, []*Result{figured("b", 100, 1, "distribution", "zipfian", "theta", 0.7)}, false, "\n2pl\n"},
		"another protocol":       {[]*Result{figured("a", 100, 1)}, []*Result{figured("b", 100, 1, "protocol", "to")}, false, "\n2pl → to\n"},
		"one seed is too few":    {[]*Result{figured("a", 100, 5)}, []*Result{figured("b", 90, 5)}, false, "POSSIBLE REGRESSION  2pl: throughput −10%, mean latency +11%. "},
		"a part":                 {slices.Concat(seeds("a", 1, 1), many), seeds("a", 1, 1), true, "MISSING  5 configurations are only in the baseline: p0, seed 1; p1, seed 1; p2, seed 1; and 2 more\n"},
		"missing":                {[]*Result{figured("a", 1, 1), figured("b", 1, 1, "protocol", "to")}, []*Result{figured("a", 1, 1)}, true, "MISSING  to, seed 1\n"},
		"added":                  {[]*Result{figured("a", 1, 1)}, []*Result{figured("a", 1, 1), figured("b", 1, 1, "protocol", "to")}, false, "only in the new results: 1 run\n"},
		"one setting":            {[]*Result{figured("a", 100, 1, "fsync", "1ms")}, []*Result{figured("b", 100, 1, "fsync", "2ms")}, false, "settings that differ: fsync 1ms → 2ms\n"},
		"a setting of later":     {[]*Result{figured("a", 100, 1)}, []*Result{figured("a", 100, 1, "turbo", "on")}, false, "turbo – → on\n1 run, identical"},
		"a setting of one row":   {[]*Result{figured("a", 1, 1), figured("b", 1, 1, "protocol", "to")}, []*Result{figured("c", 1, 1, "param", map[string]string{"2pl.victim": "oldest"}), figured("b", 1, 1, "protocol", "to")}, false, "param – → 2pl.victim=oldest\n1 of 2 runs identical"},
	} {
		got, err := Compare(c.old, c.new, 0.05)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if text := got.Text(120); got.Worse != c.worse || !strings.Contains(text, c.want) {
			t.Errorf("%s: worse %v, want %v and %q:\n%s", name, got.Worse, c.worse, c.want, text)
		}
	}
	if _, err := Compare([]*Result{figured("a", 1, 1), figured("b", 1, 1, "protocol", "to")}, []*Result{figured("a", 1, 1, "protocol", "occ")}, 0); err == nil {
		t.Error("nothing in common, and no error")
	}
	if _, err := Compare(seeds("a", 1, 2), seeds("a", 1, 2, 3, 4)[2:], 0); err == nil || !strings.Contains(err.Error(), "seed 1, 2 and the new results have seed 3, 4") {
		t.Errorf("no seed in common: %v", err)
	}
}

func TestReadJSONRefuses(t *testing.T) {
	for _, text := range []string{"", "x", "{}", `{"runs":[]}`, `{"runs":[null]}`, `{"runs":[{}]}`, `{"runs":[{"digest":"a","spec":3}]}`, "[]", `{"runs":[{"digest":"a","spec":{"seed":1}}]} {}`} {
		if r, err := ReadJSON(strings.NewReader(text)); err == nil {
			t.Errorf("%s: %v", text, r)
		}
	}
	if _, err := ReadJSON(strings.NewReader(`{"version":2,"runs":{"of":"another shape"}}`)); !errors.Is(err, ErrNewerFormat) {
		t.Errorf("a newer format: %v", err)
	}
	if _, err := ReadJSON(strings.NewReader(`{"runs":[{"digest":"a","spec":{"seed":1}}]}`)); err != nil {
		t.Errorf("results of 0.1.0, which name no version: %v", err)
	}
	if _, err := ReadJSON(iotest.ErrReader(io.ErrNoProgress)); !errors.Is(err, io.ErrNoProgress) {
		t.Errorf("a file that cannot be read: %v", err)
	}
	var b strings.Builder
	if err := WriteJSON(&b, testResults(), "c0ffee"); err != nil {
		t.Fatal(err)
	}
	back, err := ReadJSON(strings.NewReader(b.String()))
	if err != nil || len(back) != len(testResults()) {
		t.Fatal(len(back), err)
	}
	if c, err := Compare(testResults(), back, 0); err != nil || c.Different > 0 || c.Worse {
		t.Error(c.Text(Width), err)
	}
}

// TestCompareJudgesTogether: a change that is beyond chance alone is not among many, and the
// comparison says which losses it finds.
func TestCompareJudgesTogether(t *testing.T) {
	var old, new []*Result
	for i := range 20 {
		old = append(old, figured("a", 100, 5, "protocol", fmt.Sprint("p", i)))
		new = append(new, figured("b", 100, 5, "protocol", fmt.Sprint("p", i)))
	}
	new[3] = figured("b", 87, 5, "protocol", "p3")
	alone, err := Compare(old[3:4], new[3:4], 0.05)
	if err != nil {
		t.Fatal(err)
	}
	among, err := Compare(old, new, 0.05)
	if err != nil {
		t.Fatal(err)
	}
	if !alone.Worse || among.Worse {
		t.Errorf("worse alone: %v, among others: %v\n%v%v", alone.Worse, among.Worse, alone.Text(Width), among.Text(Width))
	}
	// By hand: the standard error is 5 √2 / 2.093 = 3.38. Student's t with 8 degrees of freedom
	// is above 3.355 with probability 0.01/2, and above 1.397 with 0.1: 3.38 (3.355 + 1.397) = 16.
	for _, want := range []string{"Holm-corrected for 2 tests.", "(90% power): 16%."} {
		if !strings.Contains(alone.Text(120), want) {
			t.Errorf("want %q:\n%s", want, alone.Text(Width))
		}
	}
}

// TestSeedsToTell: as many seeds as a comparison asks for are enough to find the same change.
func TestSeedsToTell(t *testing.T) {
	compared := func(seeds int) *Changes {
		var old, new []*Result
		for i := range seeds {
			rate := 100 + 15*float64(i%2)
			old, new = append(old, figured("a", rate, 12, "seed", i+1)), append(new, figured("b", rate-10, 12, "seed", i+1))
		}
		for _, r := range slices.Concat(old, new) {
			r.Latency.MeanNS = 1e7 // it is the throughput alone that changes
		}
		c, err := Compare(old, new, 0.05)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	few := compared(4)
	_, after, found := strings.Cut(few.Text(400), "--seed 1..")
	var want int
	if n, _ := fmt.Sscan(after, &want); few.Worse || !found || n != 1 || want <= 4 {
		t.Fatalf("4 seeds, and %d are asked for:\n%s", want, few.Text(120))
	}
	if enough := compared(want); !enough.Worse || compared(want/2).Worse {
		t.Errorf("%d seeds: worse %v; half of them: want them to be too few\n%s", want, enough.Worse, enough.Text(120))
	}
}

func TestSeedsOf(t *testing.T) {
	for want, seeds := range map[string][]int{"1..5": {2, 5, 1, 4, 3}, "1,2": {2, 1}, "3": {3}, "1,2,4..6,10": {10, 4, 6, 5, 2, 1}} {
		var runs []*Result
		for _, s := range seeds {
			runs = append(runs, figured("a", 1, 1, "seed", s))
		}
		if got := runset.Seeds(runs, ","); got != want {
			t.Errorf("%v: %s, want %s", seeds, got, want)
		}
	}
}

// TestCompareVersions: what another version has changed is not called worse, but a large loss
// does not pass.
func TestCompareVersions(t *testing.T) {
	result := func(version string, throughput float64) []*Result {
		return []*Result{{
			Spec: []byte(`{"protocol":"2pl"}`), Version: version, Digest: version, Throughput: throughput,
			Committed: 1000, WindowNS: 1e9, Verdict: VerdictOK,
		}}
	}
	for _, c := range []struct {
		old, new string
		worse    bool
	}{{"0.2.0", "0.2.1", true}, {"", "0.2.0", false}, {"0.2.0", "0.3.0", false}} {
		changes, err := Compare(result(c.old, 1000), result(c.new, 100), 0.05)
		if err != nil {
			t.Fatal(err)
		}
		if changes.Worse != c.worse || changes.Inconclusive == c.worse || strings.Contains(changes.Text(120), "versions differ") == c.worse {
			t.Errorf("%q and %q: worse %v:\n%v", c.old, c.new, changes.Worse, changes.Text(Width))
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
		changes, err := Compare([]*Result{before}, []*Result{after}, 0.02)
		if err != nil {
			t.Fatal(err)
		}
		if text := changes.Text(Width); changes.Worse != c.worse || strings.Contains(text, "definitions differ") == c.worse {
			t.Errorf("%+v:\n%s", c, text)
		}
	}
}

// independentRun has latencies with a mean of 1 ms and a threshold of 3 ms.
func independentRun() *Result {
	random := rand.New(rand.NewPCG(1, 1))
	c := NewCollector(Config{Classes: []string{"all"}, Clients: 1, StarvationAttempts: 10, Thresholds: []Threshold{{AfterNS: 3e6}}})
	const n = 8000
	for i := range n {
		latency := time.Duration(random.ExpFloat64() * 1e6)
		c.RequestEnded(&client.RequestRecord{Attempts: 1, Arrival: event.Time(i * milli).Add(-latency), End: event.Time(i * milli)})
	}
	return c.Finish(event.Time(n*milli), nil)
}
