package cli

import (
	"strings"
	"testing"
)

// Where 0.4.0 accepts a command, its header is the expected one up to half_width.
func TestPositionsOfCSVColumns(t *testing.T) {
	const fixed = "seed,verdict,kind,class,metric,value,half_width"
	for flags, want := range map[string]string{ // order: each is checked alone
		"--protocol 2pl,calvin,spanner --distribution zipfian --theta 0.5,0.9":    "protocol,theta," + fixed + ",logic",
		"--protocol 2pl,spanner --distribution uniform --replicas 1,3":            "protocol,replicas," + fixed,
		"--protocol 2pl,calvin --distribution uniform --logic client,node":        "protocol,logic," + fixed,
		"--protocol 2pl,slog,etcd --distribution uniform --cpu-check 1us,2us":     "protocol,cpu-check," + fixed + ",logic,full-replication",
		"--protocol spanner --distribution uniform --leader-sync serial,parallel": "protocol,leader-sync," + fixed,
		"--protocol 2pl --distribution uniform --pipeline=true,false":             "protocol,pipeline," + fixed,
		"--protocol 2pl --distribution uniform --param victim=oldest,youngest":    "protocol,2pl.victim," + fixed,
		"--protocol 2pl --workload ycsb,bank --distribution uniform":              "protocol,workload,keys," + fixed,
	} {
		want += ",outcome"
		args := words(t, "run --requests 4 --warmup 0s --clients 2 --replication quorum --jobs 1 "+flags)
		if got := splitLines(stdoutOf(t, append(args, "--format", "csv")...))[0]; got != want {
			t.Errorf("%s: columns %s, want %s", flags, got, want)
		}
		wide := splitLines(stdoutOf(t, append(args, "--format", "csv-wide")...))[0]
		if _, appended, _ := strings.Cut(want, fixed); !strings.Contains(wide, appended+",") {
			t.Errorf("%s: the wide table lacks %s before its further metrics: %s", flags, appended, wide)
		}
	}
}
