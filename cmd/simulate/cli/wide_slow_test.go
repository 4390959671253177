//go:build slow

package cli

import (
	"math"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/sim"
)

func TestWideCSVHasEveryValueOfARun(t *testing.T) {
	for flags, example := range map[string]string{ // order: each is checked alone
		"--protocol 2pl,tapir --classes 'short:3:ops=2;long:1:ops=8'": "long.latency_p99_ns",
		"--protocol calvin --classes 'short:3:ops=2;long:1:ops=8'":    "counter_sequenced",
		"--protocol occ --phases 'calm:20ms;sale:20ms:ops=2'":         "phase:sale.throughput",
		"--protocol occ --network five-regions":                       "zone:tokyo.latency_p50_ns",
	} {
		t.Chdir(t.TempDir())
		if !strings.Contains(flags, "phases") {
			flags += " --requests 60"
		}
		printed := stdoutOf(t, words(t, "run --distribution uniform --replication quorum --clients 5 --warmup 0s --out o --format csv-wide "+flags)...)
		if fileText(t, "o/runs.csv") != printed {
			t.Errorf("%s: runs.csv is not what csv-wide prints", flags)
		}
		wide := map[string]map[string]string{}
		for _, run := range recordsOf(t, printed) {
			wide[run["protocol"]] = run
			if run[example] == "" {
				t.Errorf("%s: %s has no %s", flags, run["protocol"], example)
			}
		}
		for _, long := range recordsOf(t, fileText(t, "o/data.csv")) {
			heading := strings.TrimPrefix(long["class"]+"."+long["metric"], "all.")
			cell, present := wide[long["protocol"]][heading]
			got, _ := strconv.ParseFloat(cell, 64) // The long format has 0 for a value without data.
			want, _ := strconv.ParseFloat(long["value"], 64)
			if long["kind"] == "run" && (!present || got != want) {
				t.Errorf("%s: %s is %q, want %s", flags, heading, cell, long["value"])
			}
		}
		if _, errs, code := command(sim.Run, printed, "calibrate", "-"); code != exitOK {
			t.Errorf("%s: calibrate refuses the table: %s", flags, errs)
		}
	}
}

// The example in the guide takes plain means of the columns of runs.csv. They must be the means that the simulator reports.
func TestPandasExampleOfTheGuide(t *testing.T) {
	_, rest, _ := strings.Cut(fileText(t, "../../../docs/guides/paper.md"), "```python\n")
	program, _, _ := strings.Cut(rest, "```")
	var quoted []string
	for _, match := range regexp.MustCompile(`"(.*?)"`).FindAllStringSubmatch(program, -1) {
		quoted = append(quoted, match[1])
	}
	if len(quoted) < 4 || quoted[1] != "protocol" || quoted[2] != "theta" {
		t.Fatalf("want a file, the groups protocol and theta, and metrics in:\n%s", program)
	}
	t.Chdir(t.TempDir())
	stdoutOf(t, words(t, "run --protocol mvto,2pl-woundwait --theta 0,0.9 --seed 1..3 --clients 4 --replication none --requests 50 --warmup 0s --out artifact/peaks")...)

	runs, means := recordsOf(t, fileText(t, quoted[0])), []float64(nil)
	for _, long := range recordsOf(t, fileText(t, "artifact/peaks/data.csv")) {
		if long["kind"] != "mean" || long["class"] != "all" || !slices.Contains(quoted[3:], long["metric"]) {
			continue
		}
		var sum, n float64
		for _, run := range runs {
			if value, err := strconv.ParseFloat(run[long["metric"]], 64); err == nil && run["protocol"] == long["protocol"] && run["theta"] == long["theta"] {
				sum += value
				n++
			}
		}
		want, _ := strconv.ParseFloat(long["value"], 64)
		if n != 3 || math.Abs(sum/n/want-1) > 1e-9 {
			t.Errorf("%v: the mean of %v runs is %v", long, n, sum/n)
		}
		means = append(means, want)
	}
	if want := 4 * len(quoted[3:]); len(means) != want {
		t.Fatalf("compared %d means, want %d", len(means), want)
	}

	// The comparison above needs no pandas. Where that is installed, the example itself must print the same means.
	if exec.CommandContext(t.Context(), "python3", "-c", "import pandas").Run() != nil {
		return
	}
	out, err := exec.CommandContext(t.Context(), "python3", "-c", program).CombinedOutput()
	for _, want := range means {
		if !slices.ContainsFunc(strings.Fields(string(out)), func(word string) bool {
			got, _ := strconv.ParseFloat(word, 64)
			return math.Abs(got/want-1) < 1e-5
		}) {
			t.Errorf("the example does not print %v (%v):\n%s", want, err, out)
		}
	}
}
