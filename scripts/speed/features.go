//go:build unix

package main

import (
	"fmt"
	"regexp"
	"strings"
)

// benchmark is one command line.
type benchmark struct {
	name       string
	command    string // the subcommand; "" means run
	flags      string
	repeated   bool   // it has a speed target, so it runs -pairs times
	scaling    bool   // it may take too long, so -timeout applies
	reference  string // the benchmark that its cost is divided by, if any
	perMessage bool   // that ratio is of the CPU time per simulated message; it skips the baseline
	long       bool   // it needs -long
	noBaseline bool   // the baseline would take too long
}

const (
	uniform  = "--protocol 2pl --distribution uniform --warmup 100ms "
	quorum1M = uniform + "--replication quorum --keys 1000000 "
)

func queue(n int) string {
	return fmt.Sprintf("--protocol 2pl --replication quorum --workload queue --warmup 0s --keys %d --requests %[1]d", n)
}

// sqlQueue takes 1,000 of 1,200 jobs for each unit of scale.
func sqlQueue(scale int) string {
	return fmt.Sprintf("--protocol postgres --replication quorum --sql scripts/speed/poll.sql --schema scripts/speed/schema.sql "+
		"--clients 8 --warmup 0s --scale %d --requests %d", scale, 1000*scale)
}

// hotRow makes all clients wait for one lock. The default length of the run is 40 requests per client.
func hotRow(clients, shards int) string {
	return fmt.Sprintf("--protocol 2pl --replication quorum --distribution uniform --keys 1 --ops 1 --rmw 1 --clients %d --shards %d", clients, shards)
}

// manyClients has enough keys and CPUs that the clients rarely wait for either.
func manyClients(n int) string {
	return fmt.Sprintf("%s--replication quorum --keys 100000000 --cpus 4000 --requests 100000 --clients %d", uniform, n)
}

// system has no warm-up, so that the result counts the messages of the whole run.
func system(name string) benchmark {
	b := benchmark{
		name: name, repeated: true, perMessage: true,
		flags: "--replication quorum --distribution uniform --keys 1000000 --warmup 0s --extend none --requests 50000 --protocol " + name,
	}
	if name != "2pl" {
		b.reference = "2pl"
	}
	return b
}

var benchmarks = []benchmark{
	{name: "default", repeated: true},
	{name: "skew-sweep", flags: "--distribution zipfian --theta 0..1.2:0.3 --seed 1..5", long: true, repeated: true},
	{name: "regions-sweep", flags: "--protocol spanner,percolator,cockroach,foundationdb --network five-regions --nodes 5 " +
		"--distribution zipfian --theta 0..0.9:0.3 --seed 1..3", long: true, repeated: true},
	{name: "load-sweep", flags: "--protocol 2pl,to,occ --distribution uniform --clients 24,100,400,1600", long: true, repeated: true},
	{name: "default-peaks", flags: "--clients peak", long: true, repeated: true},
	{name: "peaks", flags: "--protocol 2pl,to,occ,calvin --distribution zipfian --theta 0,0.9 --clients peak", long: true, repeated: true},
	{name: "tune", command: "tune", flags: "--protocol 2pl,occ --distribution zipfian --subject-to p99<200ms", long: true, repeated: true},
	{name: "until", flags: "--protocol 2pl --distribution uniform --clients 24 --rate 500 --until p99>50ms", long: true, repeated: true},
	{name: "rates", flags: "--protocol 2pl,occ --clients 24 --rate 500..3000:500", long: true, repeated: true},
	{name: "sensitivity", command: "sensitivity", flags: "--protocol 2pl,to --distribution zipfian", long: true, repeated: true},
	{name: "quorum", flags: quorum1M + "--requests 200000", repeated: true},
	{name: "raft", flags: uniform + "--requests 100000", repeated: true},
	{name: "tpcc", flags: "--protocol 2pl --replication quorum --workload tpcc --clients 40 --warmup 100ms --requests 50000", repeated: true},
	{name: "tpcc-1200", flags: "--protocol 2pl --workload tpcc --workload-param warehouses=1200 --clients 600", repeated: true},
	{name: "quorum-2M", flags: quorum1M + "--requests 2000000"},
	{name: "quorum-20M", flags: quorum1M + "--requests 20000000 --max-virtual-time 10h", reference: "quorum-2M", long: true, noBaseline: true},
	{name: "clients-24", flags: manyClients(24), repeated: true},
	{name: "clients-24k", flags: manyClients(24_000), repeated: true, reference: "clients-24"},
	system("2pl"), system("spanner"), system("percolator"), system("cockroach"), system("foundationdb"), system("etcd"),
	{name: "queue-1k", flags: queue(1000), scaling: true},
	{name: "queue-10k", flags: queue(10_000), scaling: true, reference: "queue-1k"},
	{name: "queue-100k", flags: queue(100_000), scaling: true, reference: "queue-10k"},
	{name: "waiters-200", flags: hotRow(200, 3), scaling: true},
	{name: "waiters-2k", flags: hotRow(2000, 3), scaling: true, reference: "waiters-200"},
	{name: "one-shard-200", flags: hotRow(200, 1), scaling: true},
	{name: "one-shard-2k", flags: hotRow(2000, 1), scaling: true, reference: "one-shard-200"},
	{name: "sql-1k", flags: sqlQueue(1), scaling: true},
	{name: "sql-10k", flags: sqlQueue(10), scaling: true, reference: "sql-1k"},
	{name: "sql-100k", flags: sqlQueue(100), scaling: true, reference: "sql-10k"},
}

func selectBenchmarks(only *regexp.Regexp, long bool) ([]benchmark, error) {
	var selected []benchmark
	var names []string
	for _, b := range benchmarks {
		if b.long && !long {
			continue
		}
		if names = append(names, b.name); only.MatchString(b.name) {
			selected = append(selected, b)
		}
	}
	if selected == nil {
		return nil, fmt.Errorf("only: %q matches nothing: want some of %s", only, strings.Join(names, ", "))
	}
	return selected, nil
}
