package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/percentile"
)

const uniformKeys = "run --replication quorum --distribution uniform "

func TestBiasedValuesPassNoGate(t *testing.T) {
	const lifo = uniformKeys + "--protocol 2pl --ops 4 --clients 100 --mpl 8 --admission-order lifo"
	const shortLIFO = uniformKeys + "--protocol 2pl --clients 32 --mpl 16 --admission-order lifo --duration 400ms"
	const aboveCapacity = uniformKeys + "--protocol 2pl --clients 24 --rate 2400 --duration 2s"
	const phases = uniformKeys + "--protocol 2pl --ops 4 --clients 24 --phases "
	const phasedLIFO = uniformKeys + "--protocol 2pl --ops 4 --clients 12 --mpl 4 --admission-order lifo --phases "
	const crash = "run --protocol 2pl --distribution uniform --ops 3 --clients 4 --crash n1@500ms+60s --duration "
	for _, c := range []struct {
		line, gate string
		code       int
		words      []string
	}{
		{lifo, "starved<1%", exitFailed, []string{"Shut out: 2pl never serves 90 of its 100 clients", "newer ones go first", "0.2% 90", "2pl: 0.2%, but that is too low: 90 of 100 clients shut out"}},
		{lifo, "shut_out=0", exitFailed, nil},
		{lifo, "throughput>1000", exitInconclusive, []string{"not valid: shut out"}},
		{phasedLIFO + "a:500ms:clients=4;b:2s:clients=20", "starved<1%", exitFailed, []string{"15 of 20 clients shut out"}},
		{phasedLIFO + "a:500ms:clients=4;b:2s", "phase:a.shut_out=0", exitOK, nil},
		{phasedLIFO + "a:500ms:clients=4;b:2s", "longest_wait<1h", exitFailed, nil},
		{phasedLIFO + "a:1s;b:2s", "phase:b.p99<1s", exitFailed, nil},
		// The last phase serves the clients, so that their longest wait is known.
		{phasedLIFO + "a:500ms:clients=4;b:2s;c:1s:clients=4", "shut_out=0", exitFailed, []string{"does not serve 7 of its 12 clients in phase b"}},
		{phasedLIFO + "a:500ms:clients=4;b:2s;c:1s:clients=4", "starved<1%", exitFailed, nil},
		{phasedLIFO + "a:500ms:clients=4;b:2s;c:1s:clients=4", "starved<50%", exitOK, nil},
		{phasedLIFO + "a:500ms:clients=4;b:2s;c:1s:clients=4", "phase:c.p99<50ms", exitOK, nil},
		{phasedLIFO + "a:500ms:clients=4;b:2s;c:1s:clients=4", "longest_wait<3s", exitOK, nil},
		{skewed + "--protocol occ,si --ops 4 --theta 0.9 --phases a:1s;b:50ms;c:200ms;d:1s", "shut_out=0", exitOK, nil},
		// The capacity is about 3,530 requests per second.
		{phases + "a:500ms:rate=3700", "p99<100ms", exitInconclusive, []string{"lengthen the last phase"}},
		{phases + "a:500ms:rate=500;b:1s:rate=3700", "phase:b.p99<150ms", exitInconclusive, nil},
		{phases + "a:500ms:rate=500;b:1s:rate=3700", "phase:a.p99<150ms", exitOK, nil},
		{phases + "a:500ms:rate=3700;b:500ms:rate=500", "p99<150ms", exitOK, nil},
		{shortLIFO + " --deadline 5s", "missed<0.1%", exitInconclusive, nil},
		{uniformKeys + "--protocol 2pl --ops 3 --clients 4 --rate 2100 --max-open 20 --requests 2000", "p50<16ms", exitFailed, []string{"41% of the requests failed"}},
		// The outage lasts 1.02 s.
		{crash + "3s", "longest_outage<2s", exitOK, []string{"follow-up: mean of"}},
		{crash + "3s", "longest_outage<2100ms", exitOK, nil},
		{shortLIFO, "p99<20ms", exitFailed, []string{"leaves out unfinished requests"}},
		{aboveCapacity, "p99<200ms", exitInconclusive, []string{"INCONCLUSIVE p99 < 200ms", "run without --duration"}},
		{aboveCapacity, "p99<200ms,p50<1ms", exitFailed, nil},
		{uniformKeys + "--protocol 2pl --rate 1000 --duration 400ms", "p99<200ms,starved<1%", exitOK, nil},
		{uniformKeys + "--protocol 2pl --clients 32 --mpl 16 --duration 400ms", "p99<200ms,starved<1%,shut_out=0", exitOK, nil},
	} {
		wantOutput(t, c.line+" --require "+c.gate, c.code, c.words...)
	}
	if out, _, _ := command(shared, "", strings.Fields(lifo+" --details")...); strings.Contains(oneLine(out), "backlog keeps growing") {
		t.Errorf("a closed loop has a growing backlog:\n%s", out)
	}
}

func savedRuns(t *testing.T, line string) string {
	stored, _, _ := command(shared, "", strings.Fields(line+" --format json")...)
	return saved(t, "results.json", stored)
}

// The side that shuts clients out has the lower latency, because it leaves out their requests.
func TestBiasedValuesAreNotComparable(t *testing.T) {
	e := caveatExample{flaw: func(r *reports.Result) {
		r.Latency.MeanNS, r.Latency.P99NS, r.Latency.SumNS = r.Latency.MeanNS/2, r.Latency.P99NS/2, r.Latency.SumNS/2
		shutsOut(r)
		const waiting = 16 // of 24 clients
		r.Unfinished, r.Starvation.Unfinished, r.Classes[1].Unfinished = waiting, waiting, waiting
		r.Classes[1].UnfinishedHistogram = percentile.Of(slices.Repeat([]int64{r.WindowNS}, waiting)...).Encode()
	}}
	store := func(e caveatExample) string {
		results, _ := e.run("run --format json --seed 1..3")
		return saved(t, "results.json", results)
	}
	biased, fair := store(e), store(e.flawless())
	wantOutput(t, "compare "+biased+" "+fair, exitInconclusive, "Shut out: the baseline", "not comparable, because the better side understates its mean latency")
	wantOutput(t, "compare --details "+fair+" "+biased, exitFailed, "Shut out: the new side", "not comparable")
	for _, format := range []string{"csv", "csv-wide"} {
		out := stdoutOf(t, "report", biased, "--format", format)
		if !strings.Contains(columnOf(t, out, "outcome"), "shut-out") || !regexp.MustCompile(`(?m)^occ,.*,shut-out(,|$)`).MatchString(out) {
			t.Errorf("%s lacks the outcome:\n%.2500s", format, out)
		}
	}
}

func TestABiasedValueIsNoBaselineOfASummary(t *testing.T) {
	out := stdoutOf(t, strings.Fields(uniformKeys+"--protocol 2pl --ops 3 --clients 40 --mpl 4 --admission-order lifo,fifo --requests 3000 --metric p99")...)
	if !regexp.MustCompile(`(?m)^2pl fifo .*% +– `).MatchString(out) {
		t.Errorf("want no ratio to the latency of lifo, which leaves out 35 clients:\n%s", out)
	}
}

func TestAdviceSuitsPhasesAndAutomaticSeeds(t *testing.T) {
	const light = uniformKeys + "--protocol 2pl,occ --ops 2 --clients 2 "
	const starving = skewed + "--protocol occ --requests 1000 "
	for _, c := range []struct {
		line, advice string
		given        bool
	}{
		{light + "--duration 400ms", "try --clients peak", true},
		{light + "--phases a:200ms;b:200ms", "--clients peak", false},
		{light + "--duration 400ms --seed auto", "try --clients peak with --seed 1..5", true},
		{starving, "--follow worst", true},
		{starving + "--seed auto", "--follow worst", false},
	} {
		if out := oneLine(stdoutOf(t, strings.Fields(c.line)...)); strings.Contains(out, c.advice) != c.given {
			t.Errorf("%s: want %q to be advised: %t\n%s", c.line, c.advice, c.given, out)
		}
	}
}

func TestLackOfCapacityHasOneName(t *testing.T) {
	o := simulatedOutputs(t, strings.Fields("run --protocol 2pl --distribution zipfian --theta 0.9 --rate 800 --clients 200 --duration 4s --warmup 200ms --fault crash:n1@2s+200ms")...)
	if f := o.file.Findings[0]; o.file.Outcomes[0].Kind != "overloaded" || f.Kind != "overloaded" || f.Severity != "critical" || !strings.Contains(f.Text, "lower the load") {
		t.Errorf("the outcome is %v, and the finding %+v", o.file.Outcomes[0], f)
	}
}

func TestUnequalSettingsStandAboveTheTable(t *testing.T) {
	out := stdoutOf(t, strings.Fields(skewed+"--protocol 2pl,calvin --theta 0.9 --requests 300")...)
	if above, _, _ := strings.Cut(out, "95% CI"); !strings.Contains(oneLine(above), "unlike 2pl, calvin runs transactions on the nodes") {
		t.Error(out)
	}
}

func TestErrorsShowWhatToType(t *testing.T) {
	wantOutput(t, "tune --metric p99", exitBadInput, "--minimize p99")
	for _, classes := range []string{"a", "a:b", "a:1:ops", "a:ops=4"} {
		wantOutput(t, "run --classes "+classes, exitBadInput, "such as short:9:ops=4")
	}
}
