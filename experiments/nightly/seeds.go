package nightly

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"interleave/experiments/builds"
	"interleave/internal/base/protofile"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// A night runs further seeds to settle a loss that is in doubt, and to confirm a gain. They are the seeds that follow those
// which the configuration has, so the same executable always gets the same verdict. They are stored with the night, apart from the
// runs of the spec, and no later night reads them.

// runProgram is a variable so that tests need no executables.
var runProgram = programs.Results

// seedsAfter returns the count seeds that follow the highest one of the runs.
func seedsAfter(runs []*reports.Result, count int) (seeds []rng.Seed) {
	var last rng.Seed
	for _, r := range runs {
		last = max(last, r.Settings().Seed)
	}
	for i := range count {
		seeds = append(seeds, last+1+rng.Seed(i))
	}
	return seeds
}

// runSeeds executes tonight's side of a configuration on further seeds.
func (n *night) runSeeds(ctx context.Context, m *regress.Match, seeds []rng.Seed) (regress.Sample, error) {
	runs := slices.Repeat([]spec.Run{n.runner.executed[runset.RequestedCommand(m.New.Runs[0])]}, len(seeds))
	for i := range runs {
		runs[i].Seed = seeds[i]
	}
	results, err := n.runner.execute(ctx, runs)
	if err != nil {
		return regress.Sample{}, err
	}
	sample, err := n.runner.sample(ctx, results, m.Old[0].Runs[0])
	n.report.failures(slices.Concat(sample.Runs, sample.AtLoad))
	n.keep(furtherFile, results)
	return sample, err
}

// keep adds results to a file of tonight.
func (n *night) keep(file string, results []*reports.Result) {
	n.further[file] = append(n.further[file], results...)
}

// settle compares the matches, and adds seeds to both sides of those with a loss in doubt, until the verdict is clear or no
// more seeds can be added. The numbers of seeds and the error rates of the repeated tests are those of package rank.
func (n *night) settle(ctx context.Context, matches []regress.Match) (*regress.Report, error) {
	const title = "Further seeds"
	stuck := map[string]bool{}
	for {
		rep := regress.CompareMatched(matches, n.job.Tolerance)
		added := false
		for i := range matches {
			m := &matches[i]
			key, have := keyOf(m.New.Runs[0]), len(m.New.Runs)
			if stuck[key] || !needsSeeds(rep, m) {
				continue
			}
			seeds := seedsAfter(m.New.Runs, rank.NextSeeds(have)-have)
			old, err := n.extendReferences(ctx, m, seeds)
			if err != nil {
				n.report.announce(title, "The baseline cannot be run on further seeds: "+err.Error())
				stuck[key] = true
				continue
			}
			new, err := n.runSeeds(ctx, m, seeds)
			if err != nil {
				return nil, err
			}
			m.Old, m.New = old, joined(m.New, new)
			m.ErrorShare = rank.LookShare(len(m.New.Runs))
			added = true
		}
		if added {
			continue
		}
		if runs := len(n.further[furtherFile]); runs > 0 {
			n.report.announce(title, "The comparison was inconclusive at first, so each side got "+units.Plural(runs, "more run")+".")
		}
		return rep, nil
	}
}

// needsSeeds reports whether m has a loss in doubt, on which the verdict depends, and has fewer than the most seeds.
func needsSeeds(rep *regress.Report, m *regress.Match) bool {
	inDoubt := slices.ContainsFunc(rep.Unconfirmed, func(f regress.Finding) bool {
		return f.Kind == regress.UnconfirmedLoss && keyOf(f.Runs[0]) == keyOf(m.New.Runs[0])
	})
	return inDoubt && !rep.Worse() && rank.NextSeeds(len(m.New.Runs)) > len(m.New.Runs)
}

func joined(a, b regress.Sample) regress.Sample {
	return regress.Sample{Runs: slices.Concat(a.Runs, b.Runs), AtLoad: slices.Concat(a.AtLoad, b.AtLoad)}
}

// extendReferences returns the references of m with further seeds. Each is executed by the executable of its own night.
func (n *night) extendReferences(ctx context.Context, m *regress.Match, seeds []rng.Seed) ([]regress.Reference, error) {
	references := slices.Clone(m.Old)
	for i := range references {
		ref, night := &references[i], n.dir.baselineID
		if i > 0 {
			night = n.dir.reference(keyOf(m.New.Runs[0]), ref.Metrics[0])
			for j := range seeds {
				ref.Counterparts = append(slices.Clip(ref.Counterparts), len(m.New.Runs)+j)
			}
		}
		runs, err := n.repeat(ctx, night, ref.Runs[0], seeds)
		more := sampleOf(runs)
		if err == nil && ref.AtLoad[0].Digest != ref.Runs[0].Digest {
			more.AtLoad, err = n.repeat(ctx, night, ref.AtLoad[0], seeds)
		}
		if err != nil {
			return nil, err
		}
		ref.Sample = joined(ref.Sample, more)
		n.keep(furtherBaselineFile, runs)
	}
	return references, nil
}

// repeat has the executable of an earlier night execute a stored run on other seeds. It first repeats the run itself, because
// the seeds of another program would dilute a loss.
func (n *night) repeat(ctx context.Context, night string, stored *reports.Result, seeds []rng.Seed) (results []*reports.Result, err error) {
	file := n.dir.path(filepath.Dir(stagingDir), "repeated.json")
	if err := os.WriteFile(file, stored.Spec, 0o666); err != nil {
		return nil, err
	}
	args := append([]string{"--spec", file}, n.dir.protocolArgs(night, stored)...)
	for i, seed := range append([]rng.Seed{stored.Settings().Seed}, seeds...) {
		// Each seed has its own process, because the default length of a run depends on the number of seeds.
		all, err := runProgram(ctx, n.dir.path(nightsDir, night, executableFile), slices.Concat(args, []string{"--seed", fmt.Sprint(seed)}))
		if err != nil {
			return nil, err
		}
		// A fault plan comes with a run without faults.
		at := slices.IndexFunc(all, func(r *reports.Result) bool { return r.Faulted() == stored.Faulted() })
		if at < 0 || i == 0 && !repeatsAll([]*reports.Result{stored}, all) {
			return nil, errors.New("its executable does not repeat the stored runs")
		}
		all[at].Peak = stored.Peak // The stored settings have the load that the search chose.
		results = append(results, all[at])
	}
	return results[1:], nil
}

// protocolArgs returns the flags that load the protocol of a run as it was in an earlier night. Earlier releases kept no copy
// of its file, and neither is there one of a compiled program, so the current file then stands in.
func (d *directory) protocolArgs(night string, r *reports.Result) []string {
	if r.ProtocolFile != nil {
		if dir := d.path(nightsDir, night, store.ProtocolsDir, r.Protocol()); store.Exists(dir, r.ProtocolFile.Name) {
			return []string{"--" + protofile.Flag, filepath.Join(dir, r.ProtocolFile.Name)}
		}
	}
	return protofile.Args(protofile.Named(r.Protocol()))
}
