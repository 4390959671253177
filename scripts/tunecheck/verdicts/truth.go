package verdicts

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/reports/analysis/stats"
)

// truth is an estimate of the true value of a metric. A value that grows without limit is infinite.
type truth struct {
	mean, standardError float64
	// atLeast is true if the runs were too short to show the whole value, so that mean is only a lower bound.
	atLeast bool
}

func (t truth) String() string {
	if t.atLeast {
		return fmt.Sprintf("at least %.3g ± %.2g", t.mean, t.standardError)
	}
	return fmt.Sprintf("%.3g ± %.2g", t.mean, t.standardError)
}

// above and below report whether the truth is on that side of x by at least two standard errors.
func (t truth) above(x float64) bool { return t.mean-2*t.standardError > x }
func (t truth) below(x float64) bool { return t.mean+2*t.standardError < x && !t.atLeast }

// truths has the runs from which the true values of a command are estimated.
type truths struct {
	same   []values // runs of the command's own length
	longer []values // runs of at least three times that length, if any are needed
	// keepsLength is true if the length is part of the question. The longer runs then only show whether a queue grows.
	keepsLength bool
	open        bool // whether the command is an open loop
}

const (
	ampleClients = 512 // the fewest clients of an open loop in the runs that give its truth
	queueing     = 50  // the unfinished requests above which the queue of an open loop may be growing
)

// The limits on the runs that give the truth of one command. Work is in estimated CPU seconds.
const (
	leastSeeds, mostSeeds = 3, 24
	mostWork              = 22
)

// grows reports whether the queue of an open loop grows without limit. Its backlog must have outgrown the clients, and
// doubled in the longer runs.
func (t truths) grows() bool {
	backlog := func(runs []values) float64 {
		return estimate(runs, "unfinished").mean + estimate(runs, "turned_away").mean
	}
	return t.open && backlog(t.longer) > max(ampleClients, 2*backlog(t.same))
}

// of returns the truth of a metric.
func (t truths) of(name string) truth {
	class, metric := splitClass(name)
	dependsOnQueue := isLatency(metric) || metric == "recovery"
	if dependsOnQueue && t.grows() {
		return truth{mean: math.Inf(1)}
	}
	ownLength := t.keepsLength || metric == "max"
	runs := t.longer
	if ownLength || len(t.longer) < 2 { // The budget may have covered no longer runs.
		runs = t.same
	}
	result := estimate(runs, name)
	// A percentile is biased downwards if hardly any request of a run is slower.
	percentile, err := strconv.ParseFloat(strings.TrimPrefix(metric, "p"), 64)
	sparse := err == nil && !ownLength && estimate(runs, class+"committed").mean*(1-percentile/100) < 2
	mayRise := (dependsOnQueue || metric == "starved") && t.isUnsettled()
	result.atLeast = result.atLeast || sparse || mayRise
	return result
}

// isUnsettled reports whether the runs leave it open if a queue would go on growing, as they can near capacity.
func (t truths) isUnsettled() bool {
	if len(t.longer) == 0 {
		return t.open && estimate(t.same, "unfinished").mean > queueing
	}
	return t.open && estimate(t.longer, "mean").mean > 1.5*estimate(t.same, "mean").mean
}

// estimate returns the mean of a metric over runs. If some lack the metric, the mean is only a lower bound, because they
// may have ended before a recovery, or before the first commit of a class.
func estimate(runs []values, name string) truth {
	class, metric := splitClass(name)
	var samples []float64
	for _, run := range runs {
		value, defined := run[name]
		if defined && (!isLatency(metric) || run[class+"committed"] > 0) {
			samples = append(samples, value)
		}
	}
	mean, standardError := stats.MeanAndError(samples)
	if len(samples) < 2 {
		standardError = math.Inf(1)
	}
	return truth{mean, standardError, len(samples) < len(runs)}
}

var latencies = []string{"mean", "p50", "p90", "p99", "p99.9", "max"}

func isLatency(metric string) bool { return slices.Contains(latencies, metric) }

// splitClass splits a name such as long.p99 into "long." and "p99". The class of a name such as p99.9 is empty.
func splitClass(name string) (class, metric string) {
	if class, metric, found := strings.Cut(name, "."); found && !isLatency(name) {
		return class + ".", metric
	}
	return "", name
}

// findTruths executes the runs that give the true values. It uses no seed that the program would choose by itself.
func (t *trial) findTruths() (err error) {
	c := t.command
	t.truths = truths{keepsLength: c.isTransient() || c.has("duration"), open: c.has("rate")}
	warmup := time.Duration(t.base["warmup"])
	if t.truths.open {
		// The default lengths rise with the number of clients, so they are fixed at those of the base run.
		c = c.with("clients", strconv.Itoa(max(ampleClients, 2*t.clientsUsed))).with("warmup", warmup.String())
		switch {
		case c.has("crash") && !c.has("duration"):
			c = c.with("requests", fmt.Sprintf("%.0f", t.base["committed"])) // Such a run goes on until its outage has ended.
		case !c.isTransient():
			c = c.with("duration", t.base.length().String())
		}
	}

	sameBudget, longerBudget := 2.0, 5.0
	if t.truths.keepsLength {
		sameBudget, longerBudget = 7, 0
	}
	if t.truths.same, err = t.repeat(c, 1001, leastSeeds, work(c, t.base), sameBudget); err != nil {
		return err
	}
	if len(t.truths.same) == 0 {
		return errors.New("a single run exceeds the budget")
	}
	mayGrow := t.truths.open && !c.has("phases") && estimate(t.truths.same, "unfinished").mean > queueing
	if t.truths.keepsLength && !mayGrow {
		return nil
	}

	const leastFactor, greatestFactor = 3, 40
	perRun := t.truthWork / float64(len(t.truths.same))
	factor := min(max(longerBudget/leastSeeds/perRun, leastFactor), greatestFactor)
	length := time.Duration(factor * float64(t.base.length())).Round(time.Millisecond)
	c = c.without("requests").with("duration", length.String())
	if !c.hasFault() {
		c = c.with("warmup", max(warmup, length/10).String())
	}
	least := leastSeeds
	if t.truths.keepsLength {
		least = 1 // One run shows whether the queue grows.
	}
	t.truths.longer, err = t.repeat(c, 2001, least, factor*perRun, longerBudget)
	return err
}

// repeat runs a command on successive seeds while the budget is likely to cover another run, given the work that is
// expected of the first. It exceeds the budget to reach the least number of runs, but never mostWork.
func (t *trial) repeat(c command, firstSeed, least int, expected, budget float64) (runs []values, _ error) {
	spent := 0.0
	for len(runs) < mostSeeds && t.truthWork+expected <= mostWork {
		if len(runs) >= least && spent+expected > budget {
			break
		}
		run, err := t.cached(c.with("seed", strconv.Itoa(firstSeed+len(runs))))
		if err != nil {
			return nil, err
		}
		runs = append(runs, run)
		spent += work(c, run)
		t.truthWork += work(c, run)
		expected = spent / float64(len(runs))
	}
	return runs, nil
}

// work estimates the CPU seconds of a run from what it simulated, so that the truth does not depend on the machine.
func work(c command, run values) float64 {
	const perProcess = 0.05
	perMessage, perAttempt := 2e-6, 15e-6
	if c.hasFault() {
		perMessage = 5e-6 // Raft itself is slower than its model.
	}
	perCommit := 0.0
	if slices.Contains(c, "tpcc") {
		perCommit = 250e-6
	}
	attempts := run["committed"] * (1 + run["aborts_per_commit"])
	inWindow := perMessage*run["message_count"] + perAttempt*attempts + perCommit*run["committed"]
	return perProcess + inWindow*float64(run.length())/run["window"]
}

// cached returns the values of a run. They are kept until the digest of the base run changes, which shows a new model.
func (t *trial) cached(c command) (values, error) {
	path := filepath.Join(t.cache, fmt.Sprintf("%x.csv", sha256.Sum256([]byte(t.digest+c.String()))))
	table, err := os.ReadFile(path)
	if err != nil {
		if _, table, err = t.run(c, "csv"); err != nil {
			return nil, err
		}
		if err := atomicfile.Write(path, "", string(table)); err != nil {
			return nil, err
		}
	}
	runs, err := parseRuns(table)
	if err != nil {
		return nil, err
	}
	return runs[0], nil
}
