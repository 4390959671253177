package cli

import (
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/sim"
)

// TestCourseTables checks cells of the printed tables against calculations: serial throughput is
// 1/duration, and 8 workers without conflicts reach 8 times that.
func TestCourseTables(t *testing.T) {
	t.Chdir(t.TempDir())
	out, errs, code := command(sim.Run, "", strings.Fields("run --spec cmsc624 --requests 400 --warmup 1ms --jobs 1 "+
		"--workload-param test=high-contention-read-only-5,low-contention-read-write-5 --workload-param txn-time=1ms,5ms --html r.html")...)
	if code != exitOK {
		t.Fatalf("exit %d: %s%s", code, out, errs)
	}
	for line := range strings.Lines(out) {
		if layout.Width(strings.TrimSpace(line)) > 80 {
			t.Errorf("wider than 80 columns: %s", line)
		}
	}
	rows := regexp.MustCompile(`(?m)^(Serial|Locking [AB]|OCC|OCC-P|MVCC) +(?:tied |best )?~?([\d,.]+) +(?:tied |best )?~?([\d,.]+)$`).FindAllStringSubmatch(out, -1)
	names := []string{"Serial", "Locking A", "Locking B", "OCC", "OCC-P", "MVCC"}
	if len(rows) != 2*len(names) || !strings.Contains(out, "\ntest low-contention-read-write-5\nprotocol ") {
		t.Fatalf("want two tables of six rows:\n%s", out)
	}
	report, _ := os.ReadFile("r.html")
	const cell = `<td[^>]*>(?:<small>(?:tied|best)</small> )?~?([\d,.]+)(?: <small>±[^<]*</small>)?</td>`
	cells := regexp.MustCompile(`<tr><td class="text">([A-Z][^<]*)</td>`+cell+cell+`</tr>`).FindAllStringSubmatch(string(report), -1)
	if !slices.EqualFunc(cells, rows, func(x, y []string) bool { return slices.Equal(x[1:], y[1:]) }) {
		t.Errorf("the HTML report has the rows %q, want %q", cells, rows)
	}
	for i, row := range rows {
		parallel, tolerance := 8.0, 0.03
		switch {
		case i%len(names) == 0:
			parallel = 1
		case i == 1: // two readers of 5 rows in 100 overlap 23% of the time, and Locking A makes one wait
			parallel, tolerance = 3, 0.2
		}
		for j, perSecond := range []float64{1000, 200} {
			got, _ := strconv.ParseFloat(strings.ReplaceAll(row[2+j], ",", ""), 64)
			if row[1] != names[i%len(names)] || math.Abs(got/(parallel*perSecond)-1) > tolerance {
				t.Errorf("row %d, %s: %v txn/s, want %s with %v", i, row[1], got, names[i%len(names)], parallel*perSecond)
			}
		}
	}
}

func TestRowsSelectVariants(t *testing.T) {
	const sweep = "protocol: [2pl, occ, to]\nretry: [immediate, fixed]\nparam: {victim: [oldest, youngest]}\n" +
		"distribution: uniform\nreplication: none\nrequests: 5\nwarmup: 0s\nrows: "
	const rows = "[Optimistic = occ retry=fixed, Blocking = 2pl victim=oldest retry=immediate]"
	out, errs, code := command(sim.Run, sweep+rows, "run", "--spec", "-", "--jobs", "1")
	want := regexp.MustCompile(`\nOptimistic .*\nBlocking .*\nto retry=immediate .*\nto retry=fixed .*\n\nOptimistic = occ retry=fixed; Blocking = 2pl victim=oldest retry=immediate\n`)
	if code != exitOK || !want.MatchString(out) {
		t.Errorf("exit %d, want the named rows and both variants of to:\n%s%s", code, out, errs)
	}
	for _, selection := range []string{rows, "[A = to]\ntogether: [keys, ops]\nkeys: [50, 60]\nops: [1, 2]"} {
		link, _, _ := command(sim.Run, sweep+selection, "run", "--spec", "-", "--jobs", "1", "--print-link")
		if _, errs, code := command(sim.Run, "", "run", "--jobs", "1", "--link", strings.TrimSpace(link)); code != exitOK || !strings.Contains(errs, "results match the link") {
			t.Errorf("%s: exit %d: %s", link, code, errs)
		}
	}
	for row, want := range map[string]string{ // order: each is checked alone
		"occ": "want NAME = PROTOCOL", "A = oc": `"oc" is unknown`, "A = 2pl victim=me": `"me" is not one of`, "A = occ retry=x": `retry: "x" is unknown`,
	} {
		if _, errs, code := command(sim.Run, sweep+row, "run", "--spec", "-"); code != exitBadInput || !strings.Contains(strings.Join(strings.Fields(errs), " "), want) {
			t.Errorf("%s: exit %d: %s", row, code, errs)
		}
	}
}

// Rows that assign different kinds of full replication are still compared in one table.
func TestRowsAssignFullReplication(t *testing.T) {
	const sweep = "rows: [A = calvin full-replication=sync, B = slog full-replication=async]\nprotocol: [calvin, slog]\n" +
		"full-replication: [sync, async]\nregions: three-zones\nreplication: quorum\ndistribution: uniform\nclients: [3, 6]\nrequests: 20\nwarmup: 0s\n"
	out, errs, code := command(sim.Run, sweep, "run", "--spec", "-")
	want := regexp.MustCompile(`(clients [36]\nA .*/s.*\nB \(async\) .*/s.*\n\n){2}(?s:.*)\nA = calvin full-replication=sync; B = slog full-replication=async\n`)
	if code != exitOK || !want.MatchString(out) {
		t.Errorf("exit %d, want one table with two full rows:\n%s%s", code, out, errs)
	}
	if words := strings.Join(strings.Fields(out), " "); !strings.Contains(words, "full-replication sync for calvin") {
		t.Errorf("the heading must not attribute calvin's replication to slog:\n%s", out)
	}
}

// Protocols that differ in a setting only by their own defaults are not a sweep of that setting.
func TestReportDoesNotSweepOwnDefaults(t *testing.T) {
	t.Chdir(t.TempDir())
	stored, _, _ := command(sim.Run, "", words(t, "run --protocol 2pl,calvin --distribution uniform --replication quorum --requests 20 --warmup 0s --format json")...)
	if err := os.WriteFile("r.json", []byte(stored), 0o600); err != nil {
		t.Fatal(err)
	}
	if out := stdoutOf(t, "report", "r.json"); !strings.Contains(out, "--protocol 2pl,calvin") || strings.Contains(out, "--logic") {
		t.Errorf("want a command for both protocols without --logic:\n%s", out)
	}
}
