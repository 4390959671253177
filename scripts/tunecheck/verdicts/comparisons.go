package verdicts

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"

	"interleave/reports/analysis/stats"
)

// loss is a change of one setting that slows a system down.
type loss struct{ setting, value string }

// losses returns ever larger losses of one kind.
func (d drawer) losses(c command) (losses []loss) {
	type cost struct {
		setting, format string
		usual           float64
	}
	chosen := cost{"fsync", "lognormal:%.0fus,0.3", 500}
	if d.chance(0.3) {
		chosen = cost{"cpu-message", "%.0fus", 30}
	}
	// A slow network hides the other costs, so it takes larger ones to lose as much.
	if c.has("network") || c.has("regions") {
		chosen.usual *= 4
	}
	for _, factor := range []float64{1.5, 2, 3, 6, 20} {
		losses = append(losses, loss{chosen.setting, fmt.Sprintf(chosen.format, factor*chosen.usual)})
	}
	return losses
}

// lossBetween estimates the loss between runs on the same seeds. That is the share of throughput that a closed loop has
// lost, or the rise of the mean latency in an open loop, whose throughput is given.
func lossBetween(old, slower []values, open bool) truth {
	var losses []float64
	for i := range slower {
		lost := 1 - slower[i]["throughput"]/old[i]["throughput"]
		if open {
			lost = slower[i]["mean"]/old[i]["mean"] - 1
		}
		losses = append(losses, lost)
	}
	mean, standardError := stats.MeanAndError(losses)
	return truth{mean: mean, standardError: standardError}
}

// leastLoss is the smallest loss that must not pass.
const leastLoss = 0.2

// screen returns the losses from the first that is clearly large enough on one seed, which no comparison uses. If none
// is, it returns the largest.
func (t *trial) screen(losses []loss) ([]loss, error) {
	probe := t.command.with("seed", "3001")
	old, err := t.cached(probe)
	if err != nil {
		return nil, err
	}
	for ; len(losses) > 1; losses = losses[1:] {
		slower, err := t.cached(probe.with(losses[0].setting, losses[0].value))
		if err != nil {
			return nil, err
		}
		if lossBetween([]values{old}, []values{slower}, t.truths.open).above(1.2 * leastLoss) {
			break
		}
	}
	return losses, nil
}

// plant chooses a loss, and measures its size on the five seeds that it stores in slower5.json. If they do not confirm
// the screening, it tries the next larger loss.
func (t *trial) plant(old []values) (l loss, size truth, _ error) {
	losses, err := t.screen(t.draw("loss").losses(t.command))
	if err != nil {
		return l, size, err
	}
	for _, l = range losses[:min(2, len(losses))] {
		_, _, errStore := t.store("slower5.json", t.command.with(l.setting, l.value).with("seed", "1..5"))
		slower, errLoad := t.load("slower5.json")
		if err := cmp.Or(errStore, errLoad); err != nil {
			return l, size, err
		}
		size = lossBetween(old, slower, t.truths.open)
		if size.above(leastLoss) {
			break
		}
	}
	return l, size, nil
}

// tryComparisons judges compare, nightly or both on a planted loss, and on runs without one.
func (t *trial) tryComparisons(compares, runsNightly bool) error {
	// An unstable system has no values that could be compared.
	if t.truths.grows() {
		t.score.out.Printf("%d:   not compared, because its queue grows", t.number)
		return nil
	}
	const mostWorkPerRun = 2 // A comparison takes some twenty runs.
	if work(t.command, t.base) > mostWorkPerRun {
		t.score.out.Printf("%d:   not compared, because its runs are too long", t.number)
		return nil
	}
	_, pool, errStore := t.store("pool.json", t.command.with("seed", "1..10"))
	old, errLoad := t.load("pool.json")
	if err := cmp.Or(errStore, errLoad); err != nil {
		return err
	}
	l, lost, err := t.plant(old)
	if err != nil {
		return err
	}
	kindOfLoss := func(k *kind) *kind {
		if lost.above(leastLoss) {
			return k
		}
		return uncertainLoss
	}
	change := fmt.Sprintf("--%s %s, a loss of %v", l.setting, l.value, lost)

	if runsNightly {
		if err := t.tryNightly(l, kindOfLoss(nightlyLoss), change); err != nil || !compares {
			return err
		}
	}
	_, _, err = t.store("slower1.json", t.command.with(l.setting, l.value))
	err = cmp.Or(err, t.selectRuns("old5.json", pool, []int{1, 2, 3, 4, 5}))
	if err != nil {
		return err
	}
	return cmp.Or(
		t.compare(kindOfLoss(comparedLoss), "base.json", "slower1.json", "one seed, with "+change),
		t.compare(kindOfLoss(comparedLoss), "old5.json", "slower5.json", "--seed 1..5, with "+change),
		t.compare(identicalRuns, "base.json", "base.json", "one seed"),
		t.compare(identicalRuns, "old5.json", "old5.json", "--seed 1..5"),
		t.compareSeeds(pool))
}

// compareSeeds compares the two halves of a pool of ten seeds, for several ways to divide it.
func (t *trial) compareSeeds(pool []byte) error {
	for _, seeds := range [][]int{
		{1, 2, 3, 4, 5, 6, 7, 8, 9, 10},
		{2, 4, 6, 8, 10, 1, 3, 5, 7, 9},
		{1, 2, 6, 7, 8, 3, 4, 5, 9, 10},
		{2, 3, 7, 9, 10, 1, 4, 5, 6, 8},
		{1, 3, 4, 7, 10, 2, 5, 6, 8, 9},
		{4, 5, 7, 8, 9, 1, 2, 3, 6, 10},
	} {
		left, right := seeds[:5], seeds[5:]
		if err := cmp.Or(t.selectRuns("left.json", pool, left), t.selectRuns("right.json", pool, right)); err != nil {
			return err
		}
		if err := t.compare(otherSeeds, "left.json", "right.json", fmt.Sprint("seeds ", left, " and ", right)); err != nil {
			return err
		}
	}
	return nil
}

// selectRuns writes a file with some of the runs of a pool, whose seeds begin with 1.
func (p *program) selectRuns(file string, pool []byte, seeds []int) error {
	var results struct {
		Version int              `json:"version"`
		Runs    []jsontext.Value `json:"runs"`
	}
	if err := json.Unmarshal(pool, &results); err != nil {
		return err
	}
	all := results.Runs
	results.Runs = nil
	for _, seed := range seeds {
		results.Runs = append(results.Runs, all[seed-1])
	}
	selected, err := json.Marshal(results)
	return cmp.Or(err, p.write(file, selected))
}

func (t *trial) compare(k *kind, oldFile, newFile, sides string) error {
	v, _, err := t.execute("compare", oldFile, newFile)
	if err == nil {
		t.score.add(t.number, k, v, fmt.Sprintf("%s  # compared on %s", t.command, sides))
	}
	return err
}

// tryNightly runs three nights with the command as their spec. The first sets the baseline, the second repeats it, and
// the third has the slower executable. The small budget and the single timing save CPU time.
func (t *trial) tryNightly(l loss, k *kind, change string) error {
	c := t.command.with("seed", t.draw("nightly").one("1", "1", "1..3"))
	_, spec, err := t.execute(slices.Concat([]string{"run", "--print-spec"}, c)...)
	if err = cmp.Or(err, t.write("spec.yaml", spec)); err != nil {
		return err
	}
	night := command{"nightly"}.and("--spec spec.yaml --jobs 1 --budget 1 --pairs 1")
	slower := program{path: t.slower, dir: t.dir, env: []string{"PLANTED_LOSS=" + l.setting + "=" + l.value}}
	_, _, errFirst := t.execute(night...)
	repeated, _, errSecond := t.execute(night...)
	slowed, _, errThird := slower.execute(night...)
	t.cpu += slower.cpu
	if err := cmp.Or(errFirst, errSecond, errThird); err != nil {
		return err
	}
	t.score.add(t.number, identicalRuns, repeated, fmt.Sprintf("%s  # as the spec of nightly", c))
	t.score.add(t.number, k, slowed, fmt.Sprintf("%s  # as the spec of nightly, in a build with %s", c, change))
	return nil
}
