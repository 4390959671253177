package sensitivity

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/experiments/search"
	"interleave/internal/base/layout"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/senstext"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// specOf reads flags, each followed by its value, with one after =, or without one if it is true.
func specOf(t *testing.T, flags string) *spec.Spec {
	t.Helper()
	s := spec.New()
	for _, flag := range strings.Split(" "+flags, " --")[1:] {
		if !strings.ContainsAny(flag, " =") {
			flag += "=true"
		}
		at := strings.IndexAny(flag, " =")
		if err := s.Add(flag[:at], strings.Trim(flag[at+1:], "'")); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func planOf(t *testing.T, flags string, o Options) (*Plan, error) {
	t.Helper()
	s := specOf(t, flags)
	runs, err := Expand(s)
	if err != nil {
		t.Fatal(err)
	}
	return New(s, runs, o)
}

// model stands in for the simulator: it changes a result whose throughput is 1,000/s.
type model func(r *spec.Run, out *reports.Result)

// noisy executes jobs with a model, and independent noise of about 3%.
func noisy(m model) search.Executor {
	return func(_ string, jobs []pool.Job) (results []*reports.Result, err error) {
		for _, j := range jobs {
			r := &j.Spec
			out := &reports.Result{Command: r.Command(), Verdict: reports.VerdictOK, Throughput: 1000, Committed: 1000}
			out.Classes, out.Isolation.Promised = []result.Class{{Name: "all", Committed: 1000}}, r.Design().Guarantees()[0]
			if out.Spec, err = json.Marshal(r); err != nil {
				return nil, err
			}
			m(r, out)
			out.Throughput *= 0.95 + 0.1*r.Seed.Stream(out.Command).Float64()
			out.Latency.P99NS, out.Latency.MeanNS = int64(1e9/out.Throughput), int64(1e9*float64(r.Clients)/out.Throughput)
			results = append(results, out)
		}
		return results, nil
	}
}

func analyze(t *testing.T, flags string, o Options, execute search.Executor) *sensreport.Report {
	t.Helper()
	p, err := planOf(t, flags, o)
	if err != nil {
		t.Fatal(err)
	}
	report, err := p.Run(execute)
	if err != nil {
		t.Fatal(err)
	}
	return report
}

const twoProtocols = "--protocol 2pl,occ --distribution zipfian"

// occGets gives occ a multiple of the others' throughput.
func occGets(factor func(*spec.Run) float64) search.Executor {
	return noisy(func(r *spec.Run, out *reports.Result) {
		if r.Protocol == "occ" {
			out.Throughput *= factor(r)
		}
	})
}

func varying(texts ...string) Options { return Options{Vary: texts} }

func reversalsOf(r *sensreport.Report) string {
	var all []string
	for _, x := range r.Reversals {
		all = append(all, x.Winner+" "+x.Flags)
	}
	return strings.Join(all, "; ")
}

func wantText(t *testing.T, r *sensreport.Report, detail senstext.Detail, parts ...string) {
	t.Helper()
	text := senstext.Text(r, layout.Styler{}, layout.ScreenWidth, detail)
	for _, part := range parts {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), part) {
			t.Errorf("want %q in:\n%s", part, text)
		}
	}
	for line := range strings.Lines(text) {
		if layout.Width(strings.TrimSuffix(line, "\n")) > layout.ScreenWidth {
			t.Errorf("too wide: %s", line)
		}
	}
}

func TestFindsAReversalAndItsThreshold(t *testing.T) {
	// The two are equal at 48 clients.
	execute := occGets(func(r *spec.Run) float64 { return math.Sqrt(float64(r.Clients) / 48) })
	for metric, vary := range map[string][]string{"": nil, "p99": {"fsync"}} { // order: each is checked alone
		r := analyze(t, twoProtocols, Options{Metric: metric, Vary: vary}, execute)
		if got := reversalsOf(r); got != "occ --clients 96" {
			t.Fatalf("metric %q: got %s", metric, got)
		}
		x := r.Reversals[0]
		estimate, _ := strconv.Atoi(x.Threshold.Estimate)
		if x.Setting != "clients" || x.Value != "96" || !x.FirstPlace || x.Lead.Low > math.Sqrt2 || x.Lead.High < math.Sqrt2 || estimate < 43 || estimate > 53 {
			t.Errorf("metric %q: got %+v, %+v", metric, x, x.Threshold)
		}
		wantText(t, r, senstext.Brief, "occ overtakes 2pl", "first place under 1")
		wantText(t, r, senstext.Full, "Margin 2pl/occ (1.41×)", "--clients 1 (")
		if vary == nil {
			wantText(t, r, senstext.Brief, "design choices (add --design-choices)")
		}
	}
	// The values of --vary replace the search over load.
	if r := analyze(t, twoProtocols+" --clients 96", varying("clients=12,200"), execute); reversalsOf(r) != "2pl --clients 12" || r.Questions[0].Load != nil {
		t.Errorf("got %s, and the load %+v", reversalsOf(r), r.Questions[0].Load)
	}
}

func TestGivenSettingsAreFixedAndListed(t *testing.T) {
	execute := occGets(func(r *spec.Run) float64 { return map[bool]float64{true: 0.5, false: 2}[r.Get("ops") == "8"] })
	const given = twoProtocols + " --ops 8 --nodes 4 --clients 10 --param victim=oldest --workload-param order=by-key --retry fixed,exponential"
	wantText(t, analyze(t, given, varying("fsync"), execute), senstext.Brief,
		"Fixed as given distribution, ops, nodes, order, 2pl.victim To reproduce")
	r := analyze(t, twoProtocols+" --ops 8 --nodes 4", varying("ops"), execute)
	if got := r.Questions[0].Fixed; !slices.Equal(got, []string{"distribution", "nodes"}) || len(r.Reversals) != 2 {
		t.Errorf("got %q, and %s", got, reversalsOf(r))
	}
}

func TestAFindingOfClockSkewHasAThreshold(t *testing.T) {
	r := analyze(t, twoProtocols, varying("clock-skew"), occGets(func(r *spec.Run) float64 { return 0.5 + r.ClockSkew.Seconds()/0.016 }))
	if got := reversalsOf(r); got != "occ --clock-skew 20ms --timestamps clock" || r.Reversals[0].Threshold == nil {
		t.Fatalf("got %+v", r.Reversals)
	}
	if at, err := time.ParseDuration(r.Reversals[0].Threshold.Estimate); err != nil || at < 7*time.Millisecond || at > 9*time.Millisecond {
		t.Errorf("got %+v, want 8ms", r.Reversals[0].Threshold)
	}
}

func TestDesignChoicesAreSeparate(t *testing.T) {
	execute := noisy(func(r *spec.Run, out *reports.Result) {
		if r.Protocol == "occ" || r.Param["2pl.granularity"] == "table" {
			out.Throughput /= map[string]float64{"occ": 2, "2pl": 10}[r.Protocol]
		}
	})
	for _, o := range []Options{varying("granularity"), {Vary: []string{"fsync"}, DesignChoices: true}} {
		r := analyze(t, twoProtocols, o, execute)
		if reversalsOf(r) != "occ --param 2pl.granularity=table" || !r.Reversals[0].DesignChoice {
			t.Errorf("%+v: got %+v", o, r.Reversals)
		}
		wantText(t, r, senstext.Brief, "The ranking holds under all", "Design choices, counted separately The ranking changes under 1 of")
	}
}

// Another commit protocol is an assumption for 2pl and occ, but replaces that of aria.
func TestAnAlternativeCanBeADesignChoiceForOneRow(t *testing.T) {
	r := analyze(t, "--protocol aria,2pl,occ --distribution zipfian", varying("commit=parallel"), noisy(func(r *spec.Run, out *reports.Result) {
		out.Throughput *= map[string]float64{"aria": 4, "2pl": 2, "occ": 1, "ariaparallel": 2.5, "2plparallel": 2, "occparallel": 4}[r.Protocol+strings.TrimPrefix(r.Commit, "default")]
	}))
	var got []string
	for _, x := range r.Reversals {
		got = append(got, fmt.Sprint(x.Winner, " over ", x.Loser, " ", x.DesignChoice))
	}
	if want := []string{"occ over aria true", "occ over 2pl false"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	wantText(t, r, senstext.Brief, "is never overtaken", "Not possible --commit parallel with aria")
}

func TestFindsAReversalThatNeedsTwoChanges(t *testing.T) {
	r := analyze(t, twoProtocols, suite.Choose(t, varying("pipeline,cpus,fsync"), Options{}), occGets(func(r *spec.Run) float64 {
		factor := 0.6
		if r.Pipeline {
			factor *= 1.45
		}
		if r.CPUs == 0 {
			factor *= 1.45
		}
		return factor
	}))
	if got := reversalsOf(r); got != "occ --pipeline --cpus 0" || r.Reversals[0].Setting != "pipeline + cpus" {
		t.Errorf("got %s", got)
	}
}

func TestWhatCannotWin(t *testing.T) {
	for reason, with := range map[string]func(*reports.Result){
		"Undecided (weaker)":                                  func(r *reports.Result) { r.Isolation.Promised = "snapshot" },
		"Undecided (gave up)":                                 func(r *reports.Result) { r.GivenUp, r.Classes[0].GivenUp = 100, 100 },
		"Untested (not in steady state)":                      func(r *reports.Result) { r.Evidence().Drifts = true },
		"Untested (failed)":                                   func(r *reports.Result) { r.Verdict = reports.VerdictDurability },
		"Undecided (2pl and occ do not differ significantly)": func(r *reports.Result) { r.Throughput = 1020 },
	} {
		r := analyze(t, twoProtocols, varying("pipeline"), noisy(func(r *spec.Run, out *reports.Result) {
			if r.Protocol == "occ" {
				if out.Throughput = 500; r.Pipeline {
					out.Throughput = 2000
					with(out)
				}
			}
		}))
		if len(r.Reversals) > 0 || (r.Failures != nil) != strings.Contains(reason, "failed") {
			t.Errorf("%s: got %+v", reason, r)
		}
		wantText(t, r, senstext.Full, "No reversal", reason+" --pipeline")
	}
}

func TestCollapse(t *testing.T) {
	for winnerCollapsesLater, want := range map[bool]string{false: "occ --retry immediate", true: ""} {
		r := analyze(t, twoProtocols, varying("retry"), noisy(func(r *spec.Run, out *reports.Result) {
			if r.Protocol == "occ" {
				out.Throughput = 500
			}
			if r.Get("retry") == "immediate" && (r.Protocol == "2pl" || winnerCollapsesLater && r.Length().ExtendsRequests()) {
				out.Verdict = reports.VerdictLivelocked
			}
		}))
		if got := reversalsOf(r); got != want || r.Failures != nil || want != "" && r.Reversals[0].Collapse != "livelocked" {
			t.Errorf("got %+v, want %q", r, want)
		}
	}
}

// The first seed of the screening shows a clear lead, and a later one contradicts it.
func TestLaterSeedsCanContradictALead(t *testing.T) {
	for want, contradict := range map[string]func(*reports.Result){
		"2pl does not make steady progress on every seed": func(r *reports.Result) { r.Verdict = reports.VerdictLivelocked },
		"the seeds disagree on the order of 2pl and occ":  func(r *reports.Result) { r.Throughput = 100 },
	} {
		runs := 0
		r := analyze(t, twoProtocols, varying("ops=25"), noisy(func(r *spec.Run, out *reports.Result) {
			if r.Protocol == "occ" {
				out.Throughput = 500
			} else if r.Get("ops") == "25" {
				if runs++; runs > 1 {
					contradict(out)
				}
			}
		}))
		if a := r.Questions[0].Alternatives[0]; a.Status != sensreport.Undecided || a.Reason != want {
			t.Errorf("got %+v, want undecided because %s", a, want)
		}
	}
}

func TestAsynchronousReplicationCannotWin(t *testing.T) {
	r := analyze(t, twoProtocols, varying("clients=96"), noisy(func(r *spec.Run, out *reports.Result) {
		if r.Protocol == "occ" {
			out.Throughput, out.RegionLoss = 20*float64(r.Clients), &result.RegionLoss{}
		}
	}))
	wantText(t, r, senstext.Full, "No reversal", "occ (async)", "Undecided (async)", "async: the loss of a region")
}

func TestAnUndefinedMetricIsNeitherBetterNorWorse(t *testing.T) {
	r := analyze(t, twoProtocols, Options{Metric: "region_loss", Vary: []string{"clients"}}, noisy(func(r *spec.Run, out *reports.Result) {
		if r.Protocol == "occ" {
			out.RegionLoss = &result.RegionLoss{Transactions: 5}
		}
	}))
	if q := r.Questions[0]; q.Leads > 0 || len(q.LargestEffects()) > 0 {
		t.Errorf("got %+v", q)
	}
}

// The lead is that of the printed command, even if the short runs of the screening collapse.
func TestACollapseInShortRunsIsNotReported(t *testing.T) {
	r := analyze(t, twoProtocols, varying("ops=25"), noisy(func(r *spec.Run, out *reports.Result) {
		switch long := r.Get("ops") == "25"; {
		case r.Protocol == "occ" && !long:
			out.Throughput /= 2
		case r.Protocol == "occ":
			out.Throughput *= 1.2
		case long && !r.Length().ExtendsRequests():
			out.Verdict = reports.VerdictLivelocked
		}
	}))
	if len(r.Reversals) != 1 || r.Reversals[0].Collapse != "" || math.Abs(r.Reversals[0].Lead.Value-1.2) > 0.05 {
		t.Errorf("got %+v, want a lead of 1.2", r.Reversals)
	}
}

// An alternative that decides a tie reverses nothing.
func TestATieIsNoRanking(t *testing.T) {
	r := analyze(t, twoProtocols, varying("clients"), occGets(func(r *spec.Run) float64 { return float64(r.Clients) / 24 }))
	wantText(t, r, senstext.Brief, "/s level", "for first place is broken under 2 of 2 alternatives.",
		"2pl leads --clients 6 ", "occ leads --clients 96 ")
	if len(r.Reversals) > 0 || r.Questions[0].Leads > 0 {
		t.Errorf("got %+v", r)
	}
	for _, a := range r.Questions[0].Alternatives {
		if a.Status != sensreport.NoLead {
			t.Errorf("%s has the status %s", a.Flags, a.Status)
		}
	}
}

func TestATieForFirstPlaceAboveOtherRows(t *testing.T) {
	r := analyze(t, "--protocol 2pl,occ,silo,to --distribution zipfian", varying("pipeline,fsync"), noisy(func(r *spec.Run, out *reports.Result) {
		if r.Protocol == "to" {
			out.Throughput /= 2
		} else if r.Protocol == "occ" && r.Pipeline {
			out.Throughput *= 1.5
		}
	}))
	if tie := r.Questions[0].Tie; tie == nil || len(tie.Protocols) != 3 || len(tie.Leads) != 2 || len(r.Reversals) > 0 {
		t.Errorf("got %+v", tie)
	}
	wantText(t, r, senstext.Brief, "The ranking holds", "for first place is broken under 1 of", "occ leads --pipeline", "2pl leads under no alternative")
}

func TestSingleProtocol(t *testing.T) {
	r := analyze(t, "--protocol occ --distribution zipfian", varying("clients,fsync"), occGets(func(r *spec.Run) float64 { return float64(r.Clients) / 24 }))
	movers := r.Questions[0].LargestEffects()
	if len(movers) < 2 || movers[0].Setting != "clients" || movers[1].Setting != "clients" || math.Abs(r.Questions[0].Shift(&movers[0])-4) > 0.3 {
		t.Errorf("got %+v", movers)
	}
	if got := movers[0].Result / r.Questions[0].Ranking[0].Value.Mean; math.Abs(got-movers[0].Margin.Value) > 1e-9 {
		t.Errorf("the values differ by a factor of %v, but the change is %v", got, movers[0].Margin.Value)
	}
	wantText(t, r, senstext.Brief, "moves the throughput of occ most", "× better", "× worse")
	r = analyze(t, "--protocol occ --distribution zipfian", varying("fsync"), occGets(func(*spec.Run) float64 { return 1 }))
	wantText(t, r, senstext.Brief, "None of 2 alternatives moves the throughput significantly")
}

func TestListsMakeQuestionsAndRows(t *testing.T) {
	r := analyze(t, "--protocol 2pl --param detect=immediate,probe --ops 4,8 --seed 1..3", varying("clients=12"), noisy(func(*spec.Run, *reports.Result) {}))
	var got []string
	for _, q := range r.Questions {
		got = append(got, q.Scenario)
		if len(q.Ranking) != 2 || !strings.HasPrefix(q.First, "2pl detect=") {
			t.Errorf("%s: got %+v", q.Scenario, q.Ranking)
		}
	}
	if want := "distribution uniform, ops 4"; len(got) != 4 || got[0] != want {
		t.Errorf("got %q, want four, starting with %q", got, want)
	}
}

func TestBadOptions(t *testing.T) {
	for _, c := range []struct {
		flags string
		o     Options
		want  string
	}{
		{"", varying("clinets"), `"clinets" is unknown (did you mean`},
		{"", varying("clients=0"), "clients"},
		{"", varying("clients=24"), "changes no run"},
		{"", varying("clients="), "want NAME,NAME or NAME=VALUES"},
		{"", varying("clients,ops=3"), "want NAME,NAME or NAME=VALUES"},
		{"", varying("seed=1,2"), "seed is not an assumption"},
		{"", varying("protocol"), "protocol is not an assumption"},
		{"", varying("per-client"), "no usual alternative"},
		{"", varying("replicas=1,7"), "replicas: 7 exceeds"},
		{"", varying("detect=sometimes"), "sometimes"},
		{"", Options{Metric: "speed"}, "metric:"},
		{"", Options{Metric: "long.p99"}, `class "long"`},
		{"", Options{Metric: "unavailable"}, "want --fault"},
		{" --clients 1..21", Options{}, "21 separate analyses"},
		{" --clients peak", Options{}, "want --vary with the settings to try"},
		{" --clients peak", varying("mpl"), "no usual alternative"},
		{" --history h.jsonl", Options{}, "cannot be used with sensitivity"},
	} {
		if _, err := planOf(t, twoProtocols+c.flags, c.o); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s %+v: got %v, want %q", c.flags, c.o, err, c.want)
		}
	}
}

func TestReportIsReadBack(t *testing.T) {
	r := analyze(t, twoProtocols, varying("read-path,victim"), occGets(func(r *spec.Run) float64 { return float64(r.Clients) / 48 }))
	var stored bytes.Buffer
	if err := r.WriteJSON(&stored); err != nil {
		t.Fatal(err)
	}
	again, err := sensreport.Read(stored.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	if a, b := senstext.Text(r, layout.Styler{}, 80, senstext.Full), senstext.Text(again, layout.Styler{}, 80, senstext.Full); a != b {
		t.Errorf("%s\nbecame\n%s", a, b)
	}
	for _, c := range [][3]string{
		{`"format_version": 1`, `"format_version": 2`, "upgrade Interleave"},
		{`"metric": "throughput"`, `"metric": 3`, "metric: unexpected number"},
		{`"status": "holds"`, `"status": "fine"`, `status "fine" is unknown`},
		{`"low": `, `"low": -`, "are not allowed"},
		{`"losers"`, `"others"`, "load: winner, losers and lead are incomplete"},
		{`"questions"`, `"answers"`, "questions is empty"},
	} {
		if _, err := sensreport.Read([]byte(strings.Replace(stored.String(), c[0], c[1], 1))); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s: got %v, want %q", c[1], err, c[2])
		}
	}
}

// wantAlternatives checks flags that the alternatives must have and lack. Each list is separated by |.
func wantAlternatives(t *testing.T, flags, has, lacks string) {
	t.Helper()
	p, err := planOf(t, flags, Options{DesignChoices: !strings.Contains(lacks, "--param")})
	if err != nil {
		t.Fatal(err)
	}
	var all string
	for _, trial := range p.questions[0].trials {
		all += trial.flags() + "\n"
	}
	for want, list := range map[bool]string{true: has, false: lacks} {
		for flag := range strings.SplitSeq(list, "|") {
			if strings.Contains(all, flag) != want {
				t.Errorf("%s: want %s: %t", flags, flag, want)
			}
		}
	}
}

func TestAlternativesFollowTheGivenSettings(t *testing.T) {
	wantAlternatives(t, "--protocol 2pl --distribution zipfian --network three-zones --page-io 1ms --machines 3 --update 0.5 --param detect=probe",
		"--commit parallel|--client-zones tokyo-1 --leaders tokyo-1|--workload-param txn-shards=1|--cpus 0 --data-disks 0",
		"--network|--page-io|--replicas|--machines|--rmw|2pl.detect=")
}
