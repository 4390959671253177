package measure

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"interleave/experiments/realcluster/load"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/atomicfile"
	"interleave/internal/base/names"
	"interleave/internal/base/outdir"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// A machine's speed drifts over seconds, by more than many protocols differ. The rows that are compared
// therefore form a randomized block design: each row's window is divided into slices, and each round measures one slice of
// every row, in random order. The probes take part in the first such group, because costs from an earlier moment would bias
// every prediction alike.

// The default and the limit of Study.Slices.
const (
	DefaultSlices = 4
	MaxSlices     = 32 // slices of a measured run
)

const (
	// attemptsPerSlice is how many attempts of the slowest class must fit into a slice, whose end interrupts them.
	attemptsPerSlice = 2
	// groupTime bounds the measured time that an interruption loses, unless a single table takes longer.
	groupTime = time.Minute
)

// slicedRun is a row or a probe while it is measured.
type slicedRun struct {
	plan        *transport.Plan
	config      load.Config // of the whole run
	slices      int
	whyUnsliced string // why it has fewer than were asked for

	taken    int            // the number of slices so far
	measured *result.Result // of those
}

// slice returns the configuration of one slice: a full warm-up, and a share of the window.
func (r *slicedRun) slice(number int) load.Config {
	config := r.config
	if config.Duration > 0 {
		config.Duration = config.Warmup + max((config.Duration-config.Warmup)/time.Duration(r.slices), 1)
	}
	config.Requests = (config.Requests + number) / r.slices // These shares add up to the whole.
	return config
}

// finished reports whether the run has all its slices, or has failed a check.
func (r *slicedRun) finished() bool {
	return r.taken == r.slices || r.taken > 0 && r.measured.Verdict.Failed()
}

// round measures the next slice of each unfinished run. Before each, show receives the number that are done.
func (s *Study) round(runs []*slicedRun, show func(done int)) error {
	for done, i := range rand.Perm(len(runs)) {
		r := runs[i]
		if r.finished() {
			continue
		}
		if r.taken == 0 {
			r.config.Dir, r.config.Progress = s.Dir, &load.Progress{}
		}
		show(done)
		measured, err := s.Cluster.Run(r.plan, r.slice(r.taken))
		if err != nil {
			return err
		}
		r.measured = measured
		r.taken++
	}
	return nil
}

// probeRound is a round of probes.
func (s *Study) probeRound(runs []*slicedRun) error {
	return s.round(runs, func(done int) { s.Progress("probing", pool.Progress(done, len(runs), 0)) })
}

// Measure measures the runs with the given indexes, and calls done for each when its group ends. Before the first call, it
// completes a fit of Probe in place, and repeats the predictions. REQUIRES: Predict has succeeded.
func (s *Study) Measure(missing []int, done func(i int, measured *result.Result) error) error {
	began, finished := time.Now(), 0
	for _, group := range s.groups(missing) {
		// The runs of a group end together, so only the time left shows the progress within it.
		show := func(share float64) {
			left := pool.TimeLeft(time.Since(began), (float64(finished)+float64(share*float64(len(group))))/float64(len(missing)))
			s.Progress("measuring", pool.Progress(len(s.Runs)-len(missing)+finished, len(s.Runs), left))
		}
		if err := s.measureGroup(show, group, done); err != nil {
			return err
		}
		finished += len(group)
	}
	return nil
}

// groups divides runs into those whose slices alternate. A group has whole tables, and as many as fit into groupTime.
func (s *Study) groups(runs []int) (groups [][]int) {
	if s.Slices == 1 {
		return slices.Collect(slices.Chunk(runs, 1))
	}
	var length time.Duration // of the last group
	for _, table := range s.tables(runs) {
		var own time.Duration
		for _, i := range table {
			own += time.Duration(s.Predictions[i].WindowNS)
		}
		last := len(groups) - 1
		// Seeds are repetitions, which should not share the machine's state.
		if last >= 0 && length+own <= groupTime && s.Runs[groups[last][0]].Seed == s.Runs[table[0]].Seed {
			groups[last] = append(groups[last], table...)
			length += own
		} else {
			groups, length = append(groups, table), own
		}
	}
	return groups
}

// tables divides runs into those of one table and seed, in the order of their seeds.
func (s *Study) tables(runs []int) (tables [][]int) {
	tableOf := map[string]int{}
	for table, conf := range rank.Compare(rank.By{}, s.Predictions).Configurations {
		for _, v := range conf.Variants {
			for _, r := range v.Runs {
				tableOf[r.Command] = table
			}
		}
	}
	for _, i := range runs {
		at := slices.IndexFunc(tables, func(g []int) bool {
			return s.Runs[g[0]].Seed == s.Runs[i].Seed && tableOf[s.Predictions[g[0]].Command] == tableOf[s.Predictions[i].Command]
		})
		if at < 0 {
			tables = append(tables, []int{i})
		} else {
			tables[at] = append(tables[at], i)
		}
	}
	slices.SortStableFunc(tables, func(a, b []int) int { return cmp.Compare(s.Runs[a[0]].Seed, s.Runs[b[0]].Seed) })
	return tables
}

func (s *Study) measureGroup(show func(share float64), group []int, done func(int, *result.Result) error) (err error) {
	began := time.Now().UTC().Format(time.RFC3339Nano)
	rows, histories := make([]*slicedRun, len(group)), make([]*outdir.File, len(group))
	for at, i := range group {
		if rows[at], err = s.newRow(i); err != nil {
			return err
		}
		if path := s.Runs[i].History; path != "" {
			if histories[at], err = outdir.Create(path, atomicfile.OwnPart); err != nil {
				return fmt.Errorf("history: %w", err)
			}
			defer histories[at].Discard()
			rows[at].config.History = histories[at].Writer()
		}
	}
	// The rows that have finished are kept after an error too.
	err = s.interleave(show, rows)
	s.noteLostSlices(rows)
	for at, i := range group {
		if !rows[at].finished() {
			continue
		}
		r := rows[at].measured
		r.Measured.Procedure.Began = began
		s.describe(r, i)
		// A run with a surge has no confidence intervals to warn about, so only a choice of slices needs the note.
		if why := rows[at].whyUnsliced; why != "" && (!r.Faulted() || s.slices() != DefaultSlices) {
			r.AddNotes(finding.Note(finding.Unsliced, note.Args{Detail: why}))
		}
		err = errors.Join(err, done(i, r))
		if histories[at] != nil {
			err = errors.Join(err, histories[at].Commit(nil))
		}
	}
	return err
}

// noteLostSlices says what is lost of a group that has ended early. A later command could not use these slices, because
// its own would neither continue their open requests nor share the machine's state with them.
func (s *Study) noteLostSlices(rows []*slicedRun) {
	var lost, runs int
	for _, r := range rows {
		if r.taken > 0 && !r.finished() {
			lost += r.taken
			runs++
		}
	}
	if lost > 0 {
		s.Note(fmt.Sprintf("discarding %s of %s", units.Plural(lost, "measured slice"), units.Plural(runs, "unfinished run")))
	}
}

// MayAlternate reports whether the slices of several runs may alternate, which only their predictions can settle.
func (s *Study) MayAlternate() bool {
	return s.slices() > 1 && slices.ContainsFunc(s.Runs[1:], func(r spec.Run) bool { return r.Seed == s.Runs[0].Seed && r.Rate == 0 && r.History == "" })
}

// interleave measures rows in rounds, together with the probes if those are unfinished.
func (s *Study) interleave(show func(share float64), runs []*slicedRun) error {
	p := s.prober
	if p != nil {
		runs = slices.Concat(runs, p.runs)
	}
	for slice := range s.slices() {
		showShare := func(done int) { show(float64(slice*len(runs)+done) / float64(s.slices()*len(runs))) }
		if err := s.round(runs, showShare); err != nil {
			return err
		}
	}
	if p == nil {
		return nil
	}
	s.prober = nil
	final, err := p.fit(s.Note)
	if err != nil {
		return err
	}
	provisional := s.fit
	if err := s.Predict(final); err != nil {
		return err
	}
	*provisional = *final
	return nil
}

func (s *Study) slices() int { return cmp.Or(s.Slices, DefaultSlices) }

func (s *Study) newRow(i int) (*slicedRun, error) {
	run, predicted := &s.Runs[i], s.Predictions[i]
	plan, config, err := Plan(run)
	if err != nil {
		return nil, err
	}
	plan.NoSync = s.fit.NoSync
	config.Spec = string(predicted.Spec)
	// Both sides have the same rule and thresholds, so that their starved shares can be compared. The first group
	// has the thresholds of the provisional fit.
	config.Overtaking = predicted.StarvationRule() == result.RuleOvertaken
	slowest := predicted.Latency.MaxNS
	for _, class := range predicted.Classes {
		slowest = max(slowest, class.Starvation.Threshold.UncontendedNS)
		config.Thresholds = append(config.Thresholds, *class.Starvation.Threshold)
	}
	config.StallTimeout += 3 * time.Duration(slowest)
	row := &slicedRun{plan: plan, config: config, slices: s.slices()}
	row.whyUnsliced = s.whyUnsliced(i)
	if row.whyUnsliced != "" {
		row.slices = 1
	}
	return row, nil
}

// whyUnsliced returns the reason why a run cannot have the slices that were asked for, or "".
func (s *Study) whyUnsliced(i int) string {
	run, predicted, n := &s.Runs[i], s.Predictions[i], s.slices()
	tooSlow := func(k result.Class) bool {
		return attemptsPerSlice*max(k.AttemptMean, k.Starvation.Threshold.UncontendedNS) > int64(run.Warmup)+predicted.WindowNS/int64(n)
	}
	switch {
	case n == 1:
		return ""
	case run.Rate > 0:
		// The end of a slice frees all locks, which can end a collapse, and each further warm-up would add to an overload.
		return "the backlog of an open loop depends on its whole past"
	case run.History != "":
		return "a history describes one database"
	case slices.ContainsFunc(predicted.Classes, tooSlow), run.Duration == 0 && run.Requests < n:
		return "slices would be too short for the transactions"
	default:
		return ""
	}
}

// nameOf tells a run from the others of the study.
func (s *Study) nameOf(i int) string {
	run := &s.Runs[i]
	name := run.Protocol
	if row := s.Predictions[i].Row; row != nil {
		name = row.Name
	}
	var swept []string
	for _, setting := range effective {
		if value := run.Get(setting); value != "" && setting != "protocol" && setting != "history" && len(distinct(s.Runs, setting)) > 1 {
			swept = append(swept, names.Shown(setting)+" "+value)
		}
	}
	if swept == nil {
		return name
	}
	return name + " (" + strings.Join(swept, ", ") + ")"
}
