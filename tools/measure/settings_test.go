package main

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"unicode/utf8"

	"interleave/internal/base/exit"
)

// TestRefusals: what real clients would not follow is refused before a server starts.
func TestRefusals(t *testing.T) {
	for args, want := range map[string]string{
		"":                                        "system: missing: want etcd or postgres",
		"etcd --network wan":                      "network: wan cannot be measured: want a constant one-way delay",
		"etcd --fault kill:leader0@30s":           "duration: 30s ends the run before the fault kill:leader0@30s: want 35s",
		"postgres --fault kill:n1@5s":             "fault: kill:n1@5s cannot be measured on postgres",
		"mysql":                                   `system: "mysql" is not allowed`,
		"etcd --jobs 0":                           "jobs: 0 is not allowed: want 1 to 64",
		"etcd --protocol occ":                     "protocol: occ cannot be measured on etcd: want etcd",
		"etcd --replicas 5":                       "replicas: 5 cannot be measured on etcd: want 3",
		"etcd --fsync 1ms":                        "fsync: 1ms cannot be measured",
		"postgres --pipeline":                     "pipeline: true cannot be measured",
		"etcd --saturate --pipeline":              "pipeline: true cannot be measured",
		"etcd --saturate --network 5ms":           "network: 5ms cannot be measured on etcd: want 0s",
		"etcd --saturate --jobs 2":                "jobs: not allowed with --saturate",
		"etcd --saturate --fault kill:leader0@1s": "fault: kill:leader0@1s cannot be measured on etcd: want none",
		"etcd --rate 100":                         "rate: 100 cannot be measured",
		"etcd --mpl 2":                            "mpl: 2 cannot be measured",
		"etcd --deadline 1s":                      "deadline: 1s cannot be measured",
		"etcd --fault surge:clients@5s":           "open loop",
		"etcd --network lan":                      "network: lan cannot be measured: want a constant one-way delay",
		"etcd --network exp:5ms":                  "network: exp:5ms cannot be measured",
		"etcd --clients 257":                      "clients: 257 cannot be measured: want at most 256",
		"etcd --keys 10000000":                    "keys: 10000000 rows of 1000 bytes cannot be measured",
		"etcd --workload tpcc":                    "workload: tpcc cannot be measured on etcd: want ycsb or bank",
		"etcd --mix e":                            "cannot be measured: want only read, update and rmw",
		"etcd --fault crash:leader0@5s":           "fault: crash:leader0@5s cannot be measured: want one kill or pause",
		"etcd --fault kill:leader0@5s --param client=stm":                                            "want etcd.client=txn",
		"postgres --protocol postgres":                                                               "lock_timeout=0s cannot be measured",
		"postgres --protocol 2pl-timeout --param lock-timeout=1500us":                                "want whole milliseconds",
		"postgres --protocol postgres --param lock_timeout=2s":                                       "want at least lock_timeout (2s), or --shards 1",
		"postgres --shards 2":                                                                        "shards: 2 cannot be measured on postgres: want 1 or 3",
		"postgres --protocol postgres --shards 1 --param default_transaction_isolation=serializable": "or repeatable read with --shards 1",
		"postgres --param granularity=table":                                                         "granularity=table cannot be measured: want its default, row",
	} {
		var stderr bytes.Buffer
		if code := command(t.Context(), strings.Fields(args), io.Discard, &stderr); code != exit.BadInput || !says(&stderr, want) {
			t.Errorf("%s: exit code %d and %q, want 2 and %q", args, code, &stderr, want)
		}
	}
}

func TestMissingServer(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	var stderr bytes.Buffer
	if code := command(t.Context(), []string{"etcd"}, io.Discard, &stderr); code != exit.BadInput || !says(&stderr, "apt-get install etcd-server") {
		t.Errorf("exit code %d and %q, want 2 and how to install it", code, &stderr)
	}
}

// says reports whether out has the words of want, in lines that fit a terminal.
func says(out *bytes.Buffer, want string) bool {
	for line := range strings.Lines(out.String()) {
		if utf8.RuneCountInString(line) > 81 {
			return false
		}
	}
	return strings.Contains(strings.Join(strings.Fields(out.String()), " "), want)
}
