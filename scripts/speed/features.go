//go:build unix

package main

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// An access is an interface through which users reach a feature.
type access string

const (
	viaCommand access = "command"
	viaLibrary access = "library" // sim.Run, in a program that has not called sim.TuneProcess
	viaServe   access = "serve"   // a worker process of simulate serve
	viaSite    access = "site"    // the WebAssembly of the static site, in Node.js
)

// growth is the size of a feature's large input, relative to its small one.
const growth = 10

// feature is one row of the survey.
type feature struct {
	name string
	via  access
	size int // of the small input
	// input returns the arguments of a command, the flags of the library's runs, or the request of a page.
	input func(size int) string
	// setup is an untimed command that prepares the input, or nil. In both, DIR stands for an empty directory.
	setup func(size int) string
}

// sized returns an input in which # stands for the size.
func sized(text string) func(int) string {
	return func(size int) string { return strings.ReplaceAll(text, "#", strconv.Itoa(size)) }
}

// repeated returns an input in which # stands for as many parts as its size. In a part, # stands for its number.
func repeated(text, part, separator string) func(int) string {
	return func(size int) string {
		var parts []string
		for i := range size {
			parts = append(parts, sized(part)(i+1))
		}
		return strings.ReplaceAll(text, "#", strings.Join(parts, separator))
	}
}

// page returns a call of the web UI with one parameter, through both of its interfaces.
func page(name string, size int, method, parameter string, value func(int) string) []feature {
	request := func(size int) string {
		text, _ := json.Marshal(map[string]any{"method": method, "params": map[string]string{parameter: value(size)}})
		return string(text)
	}
	return []feature{{name, viaServe, size, request, nil}, {name, viaSite, size, request, nil}}
}

func features() []feature {
	const (
		uniform = "--protocol 2pl --distribution uniform "
		quorum  = "run --replication quorum "
		hotRow  = quorum + "--distribution uniform --keys 1 --ops 1 --rmw 1 --requests 4000 --warmup 0s --clients # --protocol "
		sweep   = quorum + "--protocol 2pl,occ --theta 0..0.9:0.3 --requests 500 --seed 1..# --out DIR"
	)
	schedule := func(text string) func(int) string { return repeated(text, "r#(x) w#(y) c#", " ") }
	command := func(name string, size int, args string) feature {
		return feature{name, viaCommand, size, sized(args), nil}
	}
	after := func(setup string, f feature) feature {
		f.setup = sized(setup)
		return f
	}
	all := []feature{
		command("default", 1, "run --seed 1..#"),
		command("raft", 10_000, "run "+uniform+"--requests #"),
		{"raft", viaLibrary, 10_000, sized(uniform + "--requests #"), nil},
		command("quorum", 50_000, quorum+uniform+"--keys 1000000 --requests #"),
		command("clients", 100, "run --protocol 2pl,occ --distribution zipfian --clients #"),
		command("2pl-waiters", 200, hotRow+"2pl"),
		command("innodb-waiters", 200, hotRow+"innodb"),
		command("systems", 2000, quorum+"--protocol spanner,cockroach,foundationdb,calvin,janus --distribution uniform --requests #"),
		command("faults", 2, "run "+uniform+"--crash n1@1s --duration #s"),
		command("tpcc", 60, quorum+"--protocol 2pl --workload tpcc --workload-param warehouses=# --clients #"),
		command("queue", 10_000, quorum+"--protocol 2pl --workload queue --warmup 0s --keys # --requests #"),
		command("sql", 10, quorum+"--protocol postgres --sql scripts/speed/poll.sql --schema scripts/speed/schema.sql "+
			"--clients 8 --warmup 0s --scale # --requests #000"),
		{"phases", viaCommand, 50, repeated(quorum+"--protocol 2pl,occ --theta 0.5 --out DIR --phases '#'", "p#:100ms", ";"), nil},
		command("rates", 1, "run --protocol 2pl,occ --clients 24 --rate 500..3000:500 --seed 1..#"),
		command("until", 24, "run "+uniform+"--clients # --rate 500 --until 'p99 > 50ms'"),
		command("peak", 1, "run "+uniform+"--clients peak --cpus #"),
		command("tune", 40, "tune --protocol 2pl --distribution zipfian --budget #"),
		command("sensitivity", 24, "sensitivity --protocol 2pl,to --distribution zipfian --clients #"),
		command("sweep", 3, sweep),
		after(sweep, command("report", 3, "report DIR --html DIR/new.html")),
		after(sweep, command("compare", 3, "compare DIR DIR")),
		after(sweep, command("verify", 3, "verify DIR")),
		after(sweep, command("nightly", 3, "nightly --dir DIR/nightly --spec DIR/spec.yaml")),
		after(quorum+uniform+"--requests # --history DIR/h.jsonl", command("check", 10_000, "check DIR/h.jsonl")),
		command("calibrate", 200, "calibrate examples/measured.csv --spec examples/measured.yaml --fit cpu --requests #"),
		command("explain", 10, "explain --protocol 2pl,occ --ops #"),
		command("fuzz", 30, "fuzz --runs #"),
		command("test", 1000, "test ./examples/python/deadlock_detection.py --schedules #"),
		{"schedule", viaCommand, 5, schedule("schedule '#'"), nil},
	}
	all = append(all, page("watch", 2000, "watch.run", "link", sized("protocol=2pl&theta=0.9&replication=quorum&requests=#"))...)
	all = append(all, page("cluster", 4, "cluster.show", "link", sized("view=cluster&protocol=2pl&ops=#"))...)
	return append(all, page("schedule", 5, "schedule.compare", "text", schedule("#"))...)
}

func selectFeatures(only *regexp.Regexp) (selected []feature, _ error) {
	var names []string
	for _, f := range features() {
		if names = append(names, f.name); only.MatchString(f.name) {
			selected = append(selected, f)
		}
	}
	if selected == nil {
		return nil, fmt.Errorf("only: %q matches nothing: want some of %s", only, strings.Join(names, ", "))
	}
	return selected, nil
}
