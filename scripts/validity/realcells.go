package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/experiment/accuracy"
	"interleave/reports"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

// The sets of measured runs.
const (
	contendedSet = "contended" // the grid, with a delay
	heldOutSet   = "held-out"  // chosen after the model was final
	otherSet     = "other"     // one client, or no delay
	failoverSet  = "failover"
)

var setNames = []string{contendedSet, heldOutSet, otherSet, failoverSet}

// Predictions are means over this many seeds, or over as many as were measured.
const predictionSeeds, failoverSeeds = 5, 40

// realCell is a combination of settings that was run on real servers, with one seed or several.
type realCell struct {
	accuracy.Cell
	runs []measuredRun
	spec spec.Run // of the first
}

// groupCells joins the runs that differ only in their seed and their calibration.
func groupCells(runs []measuredRun) ([]realCell, error) {
	var cells []realCell
	index := map[string]int{}
	for _, r := range runs {
		expanded, err := runsOf(r.flags)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", r.flags, err)
		}
		common := expanded[0]
		common.Seed, common.Network, common.CPUOp, common.CPUCommit, common.Fsync = 0, r.delay.String(), rng.Dist{}, rng.Dist{}, rng.Dist{}
		key := r.set + common.Identity()
		if _, known := index[key]; !known {
			index[key], cells = len(cells), append(cells, realCell{spec: expanded[0]})
		}
		cells[index[key]].runs = append(cells[index[key]].runs, r)
	}
	for i := range cells {
		var samples []accuracy.Sample
		for _, r := range cells[i].runs {
			samples = append(samples, r.sample)
		}
		cells[i].Measured = accuracy.Mean(samples)
	}
	slices.SortStableFunc(cells, func(a, b realCell) int {
		return cmp.Or(slices.Index(variants, a.variant())-slices.Index(variants, b.variant()), cmp.Compare(a.delay(), b.delay()), a.spec.Clients-b.spec.Clients)
	})
	return cells, nil
}

// predict simulates the cell with the calibration of its first run.
func (c *realCell) predict() error {
	runs := slices.Repeat([]spec.Run{c.spec}, max(predictionSeeds, len(c.runs)))
	if c.spec.HasFaults() {
		runs = slices.Repeat(runs[:1], failoverSeeds)
	}
	for i := range runs {
		runs[i] = runs[i].Clone()
		runs[i].Seed = rng.Seed(i + 1)
	}
	results, err := carryOut(runs, reports.VerdictLivelocked) // real servers can livelock too
	if err != nil {
		return err
	}
	var samples []accuracy.Sample
	for _, r := range results {
		samples = append(samples, accuracy.Of(r))
	}
	c.Predicted = accuracy.Mean(samples)
	return nil
}

// predictedCells returns the cells of a file by set.
func predictedCells(file string) (map[string][]realCell, error) {
	runs, err := readMeasured(file)
	if err != nil {
		return nil, err
	}
	cells, err := groupCells(runs)
	if err != nil {
		return nil, err
	}
	sets := map[string][]realCell{}
	for _, c := range cells {
		if err := c.predict(); err != nil {
			return nil, err
		}
		sets[c.runs[0].set] = append(sets[c.runs[0].set], c)
	}
	return sets, nil
}

func (c *realCell) delay() time.Duration { return c.runs[0].delay }

var variants = []string{"etcd Txn", "etcd STM", "PostgreSQL NOWAIT", "PostgreSQL lock_timeout"}

// variant names the system with its client or lock policy.
func (c *realCell) variant() string {
	switch s := &c.spec; {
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
func (c *realCell) conditions() string {
	s := &c.spec
	words := []string{c.delay().String()}
	if s.HasFaults() {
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
	if c.runs[0].set == heldOutSet {
		words = append(words, s.Get("keys")+" keys", s.Get("ops")+" ops", "read "+cmp.Or(s.Get("read"), "0"))
	}
	return strings.Join(words, ", ")
}

// errorsOf returns the absolute errors of the cells in a metric.
func errorsOf(cells []realCell, m accuracy.Metric) accuracy.Errors {
	var plain []accuracy.Cell
	for i := range cells {
		plain = append(plain, cells[i].Cell)
	}
	return accuracy.ErrorsOf(plain, m)
}
