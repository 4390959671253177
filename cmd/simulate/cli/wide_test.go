package cli

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"
)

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
			appended = append(appended, row[released:len(row)-1]...)
		}
		if rows[0][released-1] != "command" || rows[0][len(rows[0])-1] != "outcome" || !slices.Equal(appended, want) {
			t.Errorf("%s: after the column %s come %q, want %q after command", flags, rows[0][released-1], appended, want)
		}
	}
}
