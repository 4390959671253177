package cli

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/sim"
)

// recordedResults returns the results of a command, whose runs are brief.
func recordedResults(t *testing.T, line string) []*reports.Result {
	t.Helper()
	out, errs, _ := command(brief, "", words(t, line+" --format json")...)
	results, err := reports.ReadJSON(strings.NewReader(out))
	if err != nil {
		t.Fatalf("%s: %v\n%s", line, err, errs)
	}
	return results
}

func TestUnusedSettingSeparatesNoRows(t *testing.T) {
	for flags, want := range map[string]string{
		"--protocol 2pl,janus --log-writes async":                     ": 2",
		"--protocol 2pl,janus --log-writes async,blocking":            "async: 2; blocking: 2",
		"--protocol 2pl,janus --log-writes async --ops 2,4":           "2: 2; 4: 2",
		"--protocol 2pl,calvin --cpu-sequence 1us,6us":                "1µs: 2; 6µs: 2",
		"--protocol 2pl,calvin --admission immediate,idle-cpu":        "immediate: 2; idle-cpu: 2",
		"--protocol 2pl,spanner --retry-buffer 0,2":                   "0: 2; 2: 2",
		"--protocol 2pl --retry immediate,fixed --timer-slack 0s,1ms": "0s: 2; 1ms: 2",
		"--protocol 2pl --retry immediate,fixed --backoff 1ms,2ms":    "1ms: 2; 2ms: 2",
		"--protocol to,spanner --timestamps clock":                    ": 2", // Only spanner chooses a clock skew.
	} {
		results := recordedResults(t, "run --replication quorum --distribution uniform "+flags)
		for _, hasRecord := range []bool{true, false} {
			var groups []string
			for _, conf := range rank.Compare(rank.ByThroughput, results).Configurations {
				groups = append(groups, strings.Join(conf.Texts(), " ")+": "+strconv.Itoa(len(conf.Variants)))
			}
			if got := strings.Join(groups, "; "); got != want {
				t.Errorf("%s, with records %v: the rows by group are %q, want %q", flags, hasRecord, got, want)
			}
			for _, r := range results { // The second pass reads them as results of an earlier release.
				r.Record = nil
			}
		}
	}
}

// A directory reuses a run for a command that gives one of its defaults. What was given belongs to the latest command.
func TestGivenSettingsFollowTheExperimentOfADirectory(t *testing.T) {
	t.Chdir(t.TempDir())
	const run = "run --replication quorum --protocol occ --distribution uniform --charts throughput --out o"
	for _, flags := range []string{"", " --clients 24", ""} {
		for _, line := range []string{run + flags, "report o"} {
			if got := recordedResults(t, line)[0].Settings().WasGiven("clients"); got != (flags != "") {
				t.Errorf("%s, after the flags %q: clients counts as given: %v", line, flags, got)
			}
		}
	}
}

func TestSummaryShowsTheSkewThatAProtocolChose(t *testing.T) {
	for flags, want := range map[string]string{
		"tapir":                  "clock-skew 4ms · ",
		"tapir,2pl":              "clock-skew 4ms for tapir · ",
		"tapir --clock-skew 1ms": "clock-skew 1ms · ",
	} {
		out, _, _ := command(sim.Run, "", words(t, "run --replication quorum --distribution uniform --requests 50 --warmup 10ms --protocol "+flags)...)
		if text := oneLine(out); !strings.Contains(text, want) || strings.Count(text, "clock-skew") != 1 {
			t.Errorf("%s: want %q once in\n%s", flags, want, out)
		}
	}
}

func TestJSONJudgesStoredResponseTimesAgain(t *testing.T) {
	results := recordedResults(t, "run --replication quorum --protocol 2pl --workload tpcc")
	r := results[0]
	late := slices.IndexFunc(r.Standard.Responses, func(x result.Response) bool { return x.P90NS > 0 })
	r.Standard.Responses[late].LimitNS, r.Standard.Responses[late].OK = 1, true
	var out strings.Builder
	var file result.File
	if err := reports.WriteJSON(&out, results, ""); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(out.String()), &file); err != nil {
		t.Fatal(err)
	}
	if file.Runs[0].Standard.Responses[late].OK {
		t.Error("a response time over its limit is ok")
	}
	if !r.Standard.Responses[late].OK {
		t.Error("writing has changed the result")
	}
}
