package verdicts

import (
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/shell"
	"interleave/internal/kernel/rng"
)

// command has the flags of a simulate run command, each followed by its value.
type command []string

func (c command) has(name string) bool { return slices.Contains(c, "--"+name) }

// without returns a copy that lacks a flag.
func (c command) without(name string) command {
	if i := slices.Index(c, "--"+name); i >= 0 {
		return slices.Concat(c[:i], c[i+2:])
	}
	return slices.Clone(c)
}

// with returns a copy in which a flag has the value.
func (c command) with(name, value string) command { return append(c.without(name), "--"+name, value) }

// and returns a copy with further flags, which spaces separate.
func (c command) and(flags string) command { return slices.Concat(c, strings.Fields(flags)) }

func (c command) hasFault() bool { return c.has("fault") || c.has("crash") }

// isTransient reports whether the load or the cluster changes during the run, so that its length is part of the question.
func (c command) isTransient() bool { return c.hasFault() || c.has("phases") }

func (c command) String() string { return "simulate run " + shell.Join(c...) }

type drawer struct{ *rng.Stream }

func (d drawer) one[T any](choices ...T) T { return choices[d.Uint64n(uint64(len(choices)))] }

func (d drawer) chance(p float64) bool { return d.Float64() < p }

func (d drawer) between(low, high float64) float64 { return low + (high-low)*d.Float64() }

// closedLoop draws a closed loop without its faults, phases and length, which it returns separately.
func (d drawer) closedLoop() (c command, scenario string) {
	const protocols = "2pl 2pl 2pl-nowait 2pl-waitdie 2pl-woundwait to mvto occ occ silo tictoc si ssi calvin spanner cockroach postgres"
	c = command{"--protocol", d.one(strings.Fields(protocols)...)}
	keys := d.one("--distribution uniform", "--distribution uniform", "--distribution uniform --keys 2000", "--theta 0.6", "--theta 0.8", "--theta 0.9")
	ops := " --ops " + d.one("3", "4", "6")
	length := d.one("", "", "", "", "--duration 2s")

	switch kind := d.Float64(); {
	case kind < 0.25:
		return c.and(keys + ops + d.one("", "", " --network 1ms", " --cpus 1 --cpu-op 200us", " --clients 64", " --logic node")), length
	case kind < 0.40:
		classes := d.one("short:9:ops=2;long:1:ops=20", "short:100:ops=2;long:1:ops=50", "short:2000:ops=2;long:1:ops=200",
			"update:20:ops=3;report:1:ops=40,read=1")
		return c.and(d.one("--distribution uniform", "--distribution uniform --keys 10000", "--theta 0.6")).with("classes", classes), length
	case kind < 0.52:
		return c.and(d.one("--workload smallbank --distribution uniform", "--workload smallbank --theta 0.8", "--workload tpcc --clients 8", "--workload tpcc --workload-param warehouses=12")), ""
	case kind < 0.62:
		return c.and(d.one("--distribution uniform", "--theta 0.6") + ops + " --regions " + d.one("three-zones", "five-regions")), ""
	case kind < 0.72:
		phases := d.one("calm:1s;sale:1s:theta=0.9;after:1s", "calm:1s;batch:500ms:ops=12;after:1s", "calm:1s;hot:1s:theta=0.8")
		return c.and("--theta 0.5" + ops), "--phases " + phases
	default:
		// Runs with faults are long and need Raft, so they get a light load.
		load := d.one(" --clients 4", " --clients 8 --network three-zones", " --think 30ms")
		fault := d.one("--crash n1@500ms+500ms", "--crash n2@1s+2s", "--fault crash:leader0@1s+1s", "--fault pause:leader0@1s+300ms",
			"--fault pause:follower0@1s+200ms", "--fault slow-disk=10:follower0@1s+1s", "--fault partition:leader0@1s+2s")
		return c.and(d.one("--distribution uniform", "--distribution uniform", "--theta 0.7") + ops + load), fault + d.one("", "", " --duration 6s")
	}
}

// drawOrdinary draws the trial's command. It replaces one whose own run is so slow that the budget could cover no true value.
func (t *trial) drawOrdinary() error {
	const longestRun = 20 * time.Second
	t.timeout = longestRun
	defer func() { t.timeout = 0 }()
	for d := t.draw("command"); ; {
		if err := t.drawAndRun(d); !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		t.score.out.Printf("%d:   replaced, because its run takes over %v", t.number, longestRun)
	}
}

// drawAndRun draws a command, and stores its run in base.json.
func (t *trial) drawAndRun(d drawer) error {
	closed, scenario := d.closedLoop()
	t.command = closed.and(scenario)
	if !t.command.hasFault() {
		t.command = t.command.with("replication", "quorum")
	}
	if d.chance(0.45) {
		if err := t.openLoop(d, closed); err != nil {
			return err
		}
	}
	t.score.out.Printf("%d: %s", t.number, t.command)

	v, results, err := t.store("base.json", t.command)
	if err != nil {
		return err
	}
	// A failed check has the exit code of a missed bound, so no bound could be judged.
	if v != passed {
		return fmt.Errorf("the run has exit code %d without a bound", v)
	}
	var file struct {
		Runs []struct {
			Digest      string `json:"digest"`
			ClientsUsed int    `json:"clients_used"`
		} `json:"runs"`
	}
	if err := json.Unmarshal(results, &file); err != nil {
		return err
	}
	if len(file.Runs) != 1 {
		return fmt.Errorf("the command has %d runs, but only one gets true values", len(file.Runs))
	}
	runs, err := t.load("base.json")
	if err != nil {
		return err
	}
	t.base = runs[0]
	t.digest = file.Runs[0].Digest
	t.clientsUsed = file.Runs[0].ClientsUsed
	return nil
}

// openLoop gives the command an arrival rate of 30% to 130% of the throughput of a closed loop, and leaves the number
// of clients to the program.
func (t *trial) openLoop(d drawer, closed command) error {
	share := d.between(0.3, 1.3)
	// Most closed loops are far from saturating the system. Only one with ample clients gives a rate near or above its capacity.
	if !t.command.isTransient() && d.chance(0.4) {
		closed = closed.with("clients", strconv.Itoa(ampleClients))
		share = d.between(0.8, 1.3)
	}
	runs, err := t.measure(closed.and("--replication quorum --warmup 1s --requests 1000"))
	if err != nil {
		return err
	}
	rate := max(1, runs[0]["throughput"]*share)
	t.command = t.command.without("clients").without("think").with("rate", fmt.Sprintf("%.0f", rate))
	return nil
}
