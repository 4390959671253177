package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"interleave/experiments/search"
	"interleave/reports"
)

// The sets of measured runs.
const (
	contendedSet = "contended" // the grid, with a delay
	heldOutSet   = "held-out"  // chosen after the model was final
	otherSet     = "other"     // one client, or no delay
	failoverSet  = "failover"
)

var setNames = []string{contendedSet, heldOutSet, otherSet, failoverSet}

// simulateReal accepts a livelock, since real servers can livelock too.
var simulateReal = tolerating(reports.VerdictLivelocked)

// realCells predicts the runs in a file, and returns their cells by set.
func realCells(file string, execute search.Executor) (map[string][]measuredCell, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	cells, err := compare(file, string(text), "", descriptiveColumns, execute)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(cells, func(a, b measuredCell) int {
		return cmp.Or(slices.Index(variants, a.variant())-slices.Index(variants, b.variant()), cmp.Compare(a.delay(), b.delay()), a.spec.Clients-b.spec.Clients)
	})
	sets := map[string][]measuredCell{}
	for _, c := range cells {
		sets[c.set()] = append(sets[c.set()], c)
	}
	return sets, nil
}

func (c *measuredCell) set() string { return c.columns[setColumn] }

func (c *measuredCell) delay() time.Duration {
	d, _ := time.ParseDuration(c.columns[delayColumn]) // importMeasured wrote it
	return d
}

var variants = []string{"etcd Txn", "etcd STM", "PostgreSQL NOWAIT", "PostgreSQL lock_timeout"}

// variant names the system with its client or lock policy.
func (c *measuredCell) variant() string {
	switch s := c.spec; {
	case s.Protocol == "etcd" && s.Param["etcd.client"] == "stm":
		return variants[1]
	case s.Protocol == "etcd":
		return variants[0]
	case s.Protocol == "2pl-nowait" || s.WorkloadParam["wait"] == "nowait":
		return variants[2]
	default:
		return variants[3]
	}
}

// conditions describes the settings that vary within the cell's set.
func (c *measuredCell) conditions() string {
	s := c.spec
	words := []string{c.delay().String()}
	if s.Faults().Any() {
		kind, _, _ := strings.Cut(s.Fault, ":")
		return fmt.Sprintf("`%s`, timeout %v", kind, s.RPCTimeout)
	}
	if words = append(words, fmt.Sprint(s.Clients)); s.Get("theta") != "" {
		words = append(words, "θ "+s.Get("theta"))
	} else {
		words = append(words, s.Get("distribution"))
	}
	if s.Clients > 1 {
		words = append(words, strings.Replace(s.Get("retry"), "exponential", "backoff", 1))
	}
	if c.set() == heldOutSet {
		words = append(words, s.Get("keys")+" keys", s.Get("ops")+" ops", "read "+cmp.Or(s.Get("read"), "0"))
	}
	return strings.Join(words, ", ")
}
