package export

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/testutil/golden"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// TestWriteBenchmark: seeds are samples of one benchmark, and whoever reads the format
// finds a name without blanks, a count, and pairs of value and unit.
func TestWriteBenchmark(t *testing.T) {
	var b strings.Builder
	none := fake.Run("a", 0, 3, "theta", 0.9, "seed", 2, "workload-param", map[string]string{"a": "1/2", "b": "x"})
	none.Committed = 0
	err := WriteBenchmark(&b, []*result.Result{
		fake.Run("a", 100, 3, "theta", 0.5, "seed", 1), fake.Run("a", 101, 3, "theta", 0.5, "seed", 2), fake.Run("a", 90, 3, "theta", 0.9, "seed", 1),
		none,
	})
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]int{}
	for _, line := range strings.Split(strings.TrimSpace(b.String()), "\n") {
		fields := strings.Fields(line)
		if fields[0] == "Unit" {
			continue
		}
		names[fields[0]]++
		if len(fields)%2 != 0 || len(fields) < 4 || !strings.HasPrefix(fields[0], "BenchmarkRun/protocol=2pl/") || strings.Count(fields[0], "/") != strings.Count(fields[0], "=") {
			t.Errorf("not a line of a benchmark: %s", line)
		}
	}
	if names["BenchmarkRun/protocol=2pl/theta=0.5"]+names["BenchmarkRun/protocol=2pl/theta=0.5/workload-param=–"] != 2 {
		t.Errorf("want two samples of one benchmark:\n%s", &b)
	}
}

func TestJSONGolden(t *testing.T) {
	var b bytes.Buffer
	if err := WriteJSON(&b, rank.ByThroughput, fake.ThreeRuns()[2:], "c0ffee"); err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "run.json", b.String())
}

func TestJSONIsWrittenAgainAsItWasRead(t *testing.T) {
	runs := fake.ThreeRuns()
	for _, r := range runs {
		r.Version = "1.0.0" // A result without a version is one of the first release, and is converted.
	}
	var b bytes.Buffer
	if err := WriteJSON(&b, rank.ByThroughput, runs, "c0ffee"); err != nil {
		t.Fatal(err)
	}
	var back struct{ Runs []*result.Result }
	if err := json.Unmarshal(b.Bytes(), &back); err != nil {
		t.Fatal(err)
	}
	var again bytes.Buffer
	if err := WriteJSON(&again, rank.ByThroughput, back.Runs, "c0ffee"); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(b.String(), again.String()); d != "" {
		t.Errorf("read back and written again:\n%s", d)
	}
}

func TestNoRunsIsAnEmptyList(t *testing.T) {
	var b bytes.Buffer
	if err := WriteJSON(&b, rank.ByThroughput, nil, ""); err != nil || b.String() != "{\n  \"version\": 1,\n  \"commit\": \"\",\n  \"runs\": []\n}\n" {
		t.Errorf("%q, %v", b.String(), err)
	}
}

func TestCSV(t *testing.T) {
	var b bytes.Buffer
	if err := WriteCSV(&b, fake.ThreeRuns()); err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "runs.csv", b.String())
}

// TestMeansOverSeeds: three seeds under two protocols, with figures that a reader can add up.
func TestMeansOverSeeds(t *testing.T) {
	run := func(protocol, seed string, throughput float64) *result.Result {
		spec := `{"protocol":"` + protocol + `","param":{"` + protocol + `.victim":"oldest"},"seed":` + seed + `}`
		return &result.Result{Spec: json.RawMessage(spec), Verdict: result.VerdictOK, Committed: uint64(throughput), WindowNS: 1e9, Throughput: throughput}
	}
	results := []*result.Result{
		run("2pl", "1", 100), run("occ", "1", 90), run("2pl", "2", 200), run("occ", "2", 190), run("2pl", "3", 300), run("occ", "3", 260),
	}
	means := runset.MeansOverSeeds(results)
	if len(means) != 2 || means[0].Base != "" || means[1].Base != "2pl" || len(means[1].Seeds) != 3 {
		t.Fatalf("%+v", means)
	}
	first, second := means[0].Figures[0], means[1].Figures[0]
	if first.Metric != "throughput" || first.Mean.Mean != 200 || first.Difference != nil || second.Mean.Mean != 180 || second.Difference.Mean != -20 {
		t.Errorf("%+v, %+v", first, second)
	}
	// The differences are -10, -10 and -40: a standard deviation of 17.32, and t is 4.303.
	if half := second.Difference.Half; half < 43.0 || half > 43.1 {
		t.Errorf("half width of the difference: %v", half)
	}
	var b bytes.Buffer
	if err := WriteCSV(&b, results); err != nil {
		t.Fatal(err)
	}
	for _, row := range []string{"protocol,seed,verdict,kind,class,metric,value,half_width,outcome\n", "occ,3,ok,run,all,throughput,260,,ok\n", "occ,,,mean,all,throughput,180,", "occ,,,difference,all,throughput,-20,"} {
		if !strings.Contains(b.String(), row) {
			t.Errorf("no %q in\n%s", row, b.String())
		}
	}
}
