package figures

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"interleave/internal/base/settingtable"
	_ "interleave/internal/testutil/ballast"
	"interleave/reports"
	"interleave/reports/analysis/percentile"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func results(t *testing.T) []*reports.Result {
	t.Helper()
	var all []*reports.Result
	for i, theta := range []float64{0, 0.5, 0.9} {
		for j, protocol := range []string{"2pl", "si"} {
			spec, err := json.Marshal(map[string]any{"protocol": protocol, "workload": "ycsb", "distribution": "zipfian", "theta": theta, "seed": 1})
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, &reports.Result{
				Spec: spec, Command: "simulate run --protocol " + protocol, Digest: fmt.Sprintf("d%d%d", i, j), Verdict: reports.VerdictOK,
				Isolation: result.Isolation{Promised: []string{"serializable", "snapshot isolation"}[j]},
				Committed: 100, Throughput: float64(1000 - 300*i + 50*j), AbortRatio: 0.25, Aborts: map[string]uint64{"deadlock": 25},
				Latency: result.Latency{Count: 100, P99NS: int64(1+i) * 2e6, SumNS: 5e8}, Breakdown: result.Breakdown{1e8, 0, 0, 4e8},
				Classes:     []result.Class{{AttemptsDone: 100, LatencyHistogram: percentile.Of(1e6, 2e6).Encode()}},
				HottestKeys: []result.HotKey{{Key: 7, Waits: 5, Aborts: 25}},
				OverTime:    result.OverTime{StepNS: 1e7, Commits: []uint64{40, 60}, Aborts: []uint64{20, 5}},
			})
		}
	}
	return all
}

// TestFiles: every chart is there as SVG, PDF and CSV, and the same results make the same
// bytes.
func TestFiles(t *testing.T) {
	files, err := Files(results(t))
	if err != nil {
		t.Fatal(err)
	}
	again, err := Files(results(t))
	if err != nil || len(files) != len(again) {
		t.Fatalf("%d files, then %d: %v", len(files), len(again), err)
	}
	seen := map[string]string{}
	for i, f := range files {
		if f != again[i] {
			t.Errorf("%s differs the second time", f.Name)
		}
		if seen[f.Name] != "" {
			t.Errorf("two files are %s", f.Name)
		}
		seen[f.Name] = f.Text
	}
	peaks := results(t)
	for i, r := range peaks {
		peaks[i] = r.AtPeak(result.Peak{Clients: 8, Shape: result.PeakRising, Curve: []result.LoadPoint{{Clients: 8, Throughput: 900, MeanNS: 1e6, P99NS: 2e6}}})
		peaks[i].Latency.MeanNS = 1e6
	}
	if missing := MissingGlyphs(peaks, "load-curve"); missing != "" {
		t.Errorf("the font lacks %q", missing)
	}
	for _, kind := range settingtable.FigureKinds {
		runs := peaks
		if kind == "map" {
			runs = fake.Map("t=", "2?")
		}
		one, err := Files(runs, kind)
		if err != nil || len(one) == 0 || len(one) == len(files) {
			t.Errorf("%s alone: %d files, %v", kind, len(one), err)
		}
	}
	for _, name := range []string{"throughput-zipfian-keys", "latency-zipfian-keys", "time-zipfian-0.9-keys", "keys-2pl-zipfian-0-keys"} {
		svg, pdf, csv := seen[name+".svg"], seen[name+".pdf"], seen[name+".csv"]
		for d := xml.NewDecoder(strings.NewReader(svg)); ; {
			if _, err := d.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatalf("%s.svg: %v", name, err)
			}
		}
		// What programs that set papers do not know.
		if !strings.HasPrefix(svg, "<svg") || strings.Contains(svg, "class=") || strings.Contains(svg, "var(") {
			t.Errorf("%s.svg: %s", name, svg)
		}
		if !strings.HasPrefix(pdf, "%PDF") || !strings.Contains(pdf, "/FontFile2") || !strings.Contains(pdf, "(D:19700101000000") {
			t.Errorf("%s.pdf has no font in it, or another date", name)
		}
		if !strings.Contains(csv, "protocol") || !strings.Contains(csv, "simulate run --protocol 2pl") {
			t.Errorf("%s.csv: %s", name, csv)
		}
	}
	if got := strings.Split(seen["throughput-zipfian-keys.csv"], "\n")[6]; got != "zipfian 0.9,si,0.9,450,,d21,simulate run --protocol si" {
		t.Errorf("last row: %s", got)
	}
}

// TestFilesByClass: with several classes of transactions, latency and starvation have a figure
// for each, and long names are whole in it.
func TestFilesByClass(t *testing.T) {
	var all []*reports.Result
	for i, victim := range []string{"fewest-locks", "most-often-spared"} {
		for _, r := range results(t)[:1] {
			r.Spec = fmt.Appendf(nil, `{"protocol":"2pl","param":{"2pl.victim":%q,"2pl.detect":"interval"},"seed":1}`, victim)
			r.Classes = []result.Class{{Name: "short", Committed: 90}, {Name: "long", Committed: 10, Starved: uint64(i), Latency: result.Latency{P99NS: 5e9}}}
			all = append(all, r)
		}
	}
	files, err := Files(all, "latency", "starvation")
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, f := range files {
		if name, ok := strings.CutSuffix(f.Name, ".svg"); ok {
			names = append(names, name)
			if strings.Contains(f.Text, "…") || !strings.Contains(f.Text, "victim=most-often-spared") {
				t.Errorf("%s cuts names off: %s", f.Name, f.Text)
			}
		}
	}
	if got := strings.Join(names, " "); got != "latency-short latency-long starvation-short starvation-long" {
		t.Errorf("figures are %s", got)
	}
}
