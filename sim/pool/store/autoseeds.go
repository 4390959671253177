package store

import (
	"fmt"
	"path/filepath"
	"slices"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/outdir"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/sim/pool/seeds"
	"interleave/sim/spec"
)

// Expand returns the runs of a spec that is stored in a directory. If seeds may be added, they include the added runs that the
// directory has, so reading it does not depend on the rule that chose them.
func Expand(dir string, s *spec.Spec) ([]spec.Run, error) {
	runs, err := s.Expand()
	if err != nil {
		return nil, err
	}
	if !s.MayAddSeeds(runs) {
		return withoutMerged(dir, s, runs), nil
	}
	possible := seeds.Possible(runs)
	names, _, err := LocateRuns(dir, possible)
	for i := len(runs); i < len(names); i++ {
		if names[i] != "" {
			runs = append(runs, possible[i])
		}
	}
	return runs, err
}

// impliedRuns adds to the runs of Expand those that they imply, because a row with automatic seeds gets all seeds up to a look
// of the sequential test.
func impliedRuns(stored []spec.Run) []spec.Run {
	var first []spec.Run
	lastSeed := map[string]int{} // by row
	for _, r := range stored {
		if r.Seed <= settingtable.FirstSeeds {
			first = append(first, r)
		}
		row := seeds.Key(r)
		lastSeed[row] = max(lastSeed[row], rank.NextSeeds(int(r.Seed)-1))
	}
	return slices.DeleteFunc(seeds.Possible(first), func(r spec.Run) bool { return int(r.Seed) > lastSeed[seeds.Key(r)] })
}

// Settle replaces the possible runs of a sweep with automatic seeds by those that it has chosen. An earlier sweep may have stored
// others. If the directory now has this sweep's spec, they are archived, so that Expand finds the same runs.
func (s *Sweep) Settle(chosen []spec.Run) error {
	possible := s.Runs
	s.Runs = chosen
	if s.Dir == "" {
		return nil
	}
	d := outdir.Open(s.Dir, s.Log)
	defer d.Close()
	if text, err := ReadText(filepath.Join(s.Dir, SpecFile)); err != nil || string(text) != s.Spec.YAML() {
		return nil
	}
	_, others, err := SplitRuns(s.Dir, chosen)
	if err != nil {
		return err
	}
	own, _, err := SplitRuns(s.Dir, possible)
	unused := slices.DeleteFunc(others, func(name string) bool { return !slices.Contains(own, name) })
	if err != nil || len(unused) == 0 {
		return err
	}
	to, err := archive(d, ArchiveName(BuildOf(filepath.Join(s.Dir, unused[0]))), unused)
	if err != nil {
		return exit.Badf("out: cannot preserve the stored runs: %w", atomicfile.WithAdvice(err, "want another directory"))
	}
	fmt.Fprintf(s.Log, "simulate: note: moved %s to %s, because the automatic seeds do not include them\n", units.Plural(len(unused), "run"), to)
	return nil
}
