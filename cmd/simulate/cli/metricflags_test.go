package cli

import (
	"os"
	"strings"
	"sync/atomic"
	"testing"
)

func TestRequire(t *testing.T) {
	t.Chdir(t.TempDir())
	const sweep = "--protocol 2pl,to --distribution uniform --clients 10 --seed 1 --requests 2000 --jobs 1 "
	const missed = "MISSED  p99 < 20ms in 1 of 2 runs\n  to: 30.0 ms\nmet     deadlocks = 0 in 2 runs, at worst: 0\n"
	var n atomic.Int64
	for _, format := range formats {
		args := sweep + "--out kept --format " + string(format)
		want, _, _ := command(loaded(&n), "", strings.Fields(args)...)
		for _, args := range []string{args, "report kept --format " + string(format)} {
			got, errs, code := command(loaded(&n), "", strings.Fields(args+" --require p99<20ms --require deadlocks=0")...)
			if code != exitFailed || !strings.HasSuffix(beforeListing(errs), missed) || withoutCommands(got) != withoutCommands(want) {
				t.Errorf("%s: exit %d: %s%s", args, code, errs, got)
			}
		}
	}
	if _, errs, code := command(loaded(&n), "", strings.Fields(sweep+"--require p99<=30ms")...); code != exitOK {
		t.Errorf("exit %d: %s", code, errs)
	}
}

func TestMetricsAreCheckedBeforeRunning(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range [][2]string{
		{"--metric p999", `Did you mean`},
		{"--metric window", "higher or lower is better"},
		{"--metric lnog.p99 --classes short:9:ops=4;long:1:ops=40", "want one of long, short, all"},
		{"--require long.p99<1s", "the workload has no classes"},
		{"--until long.p99>1s", "the workload has no classes"},
		{"--until", "missing value"},
		{"--require p99", "<, <=, >, >= or ="},
		{"--require throughput>90%", "want a rate"},
		{"--require unavailable<1s", "only in runs with faults"},
		{"--metric throughput_lost --fault crash:n1@1s", "--fault none"},
		{"--require throughput_lost<1 --fault none --fault crash:n1@1s --part 1/2 --out parts", "--part"},
		{"--require p99<1s --until p99>1s", "cannot be used with --until"},
	} {
		var n atomic.Int64
		if _, errs, code := command(loaded(&n), "", strings.Fields("run --jobs 1 "+c[0])...); code != exitBadInput || n.Load() != 0 || !strings.Contains(errs, c[1]) {
			t.Errorf("%s: exit %d after %d runs: %s", c[0], code, n.Load(), errs)
		}
	}
}

func TestMetricInReportAndFigures(t *testing.T) {
	t.Chdir(t.TempDir())
	const args = "--protocol 2pl,occ --replication quorum --distribution uniform --classes short:1:ops=2;long:1:ops=8 --jobs 1 " +
		"--metric long.p90 --html page.html --figures figures --charts keys"
	if out, errs, code := command(brief, "", strings.Fields(args)...); code != exitOK || !strings.Contains(out, "Ranked by p90 latency of long (lower is better)") {
		t.Fatalf("exit %d: %s%s", code, errs, out)
	}
	for _, c := range [][2]string{{"page.html", "p90 latency of long (ms)"}, {"figures/metric-long.p90.csv", "protocol,latency_p90_ns_long,"}} {
		if text, err := os.ReadFile(c[0]); err != nil || !strings.Contains(string(text), c[1]) {
			t.Errorf("%s lacks %q: %v", c[0], c[1], err)
		}
	}
}
