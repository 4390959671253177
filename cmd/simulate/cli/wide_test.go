package cli

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"
)

// recordsOf returns the rows of a CSV file, with their cells by heading.
func recordsOf(t *testing.T, text string) (records []map[string]string) {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range rows[1:] {
		record := map[string]string{}
		for i, heading := range rows[0] {
			record[heading] = row[i]
		}
		if len(record) != len(row) {
			t.Fatalf("a heading is repeated: %q", rows[0])
		}
		records = append(records, record)
	}
	return records
}

func TestWideCSVLeavesUndefinedValuesEmpty(t *testing.T) {
	out := stdoutOf(t, words(t, "run --protocol 2pl --distribution uniform --replication quorum --warmup 0s --duration 1us --format csv-wide")...)
	run := recordsOf(t, out)[0]
	for heading, want := range map[string]string{"committed": "0", "throughput": "0", "latency_p99_ns": "", "attempts_p50": ""} { // order: each is checked alone
		if got, present := run[heading]; !present || got != want {
			t.Errorf("%s is %q, want %q", heading, got, want)
		}
	}
}

func TestWideCSVAppendsSweptSettings(t *testing.T) {
	const released = 126
	for flags, want := range map[string][]string{
		"2pl --network five-regions --nodes 5 --leaders dallas,tokyo": {"leaders", "dallas", "tokyo"},
		"2pl --param victim=youngest,oldest":                          {"2pl.victim", "youngest", "oldest"},
		"2pl --workload-param op-think=0s,1ms":                        {"op-think", "0s", "1ms"},
		"2pl --write-path immediate,buffered":                         {"write-path", "immediate", "buffered"},
		"calvin --logic client,node":                                  {"logic", "client", "node"},
		"2pl --shards 1,2":                                            nil,
		"2pl,calvin":                                                  {"logic", "client", "node"},
		"2pl,occ":                                                     nil,
	} {
		rows, err := csv.NewReader(strings.NewReader(stdoutOf(t, words(t, briefRun+"--format csv-wide --protocol "+flags)...))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		var appended []string
		for _, row := range rows {
			appended = append(appended, row[released:slices.Index(rows[0], "outcome")]...)
		}
		if rows[0][released-1] != "command" || !slices.Equal(appended, want) {
			t.Errorf("%s: after the column %s come %q, want %q after command", flags, rows[0][released-1], appended, want)
		}
	}
}
