package nightly

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// commandKey identifies a configuration: it is the command of any of its runs, without the seed. It equals keyOf their results.
func commandKey(r spec.Run) string { return input.Printable(withoutSeed(r).Command()) }

// configurationKey is the counterpart of commandKey that pairs the configurations of different releases.
func configurationKey(r spec.Run) string { return withoutSeed(r).ExperimentKey() }

// withoutSeed returns r with the default seed, which a command omits.
func withoutSeed(r spec.Run) *spec.Run {
	r.Seed = 1
	return &r
}

// experimentKey pairs a result with the run that repeats it in this version, whose command may differ. It returns "" for
// a result whose settings this version cannot read.
func experimentKey(r *reports.Result) string {
	run, err := store.RequestedRun(r)
	if err != nil {
		return ""
	}
	return run.ExperimentKey()
}

// keyOf returns the command of a result without its seed. A job's history stores it as the key of a configuration.
func keyOf(r *reports.Result) string {
	return input.Printable(shell.ParseCommand(runset.RequestedCommand(r)).Without("seed").String())
}

// byConfiguration groups the results that differ only in their seeds, in order of appearance.
func byConfiguration(results []*reports.Result) (groups [][]*reports.Result) {
	index := map[string]int{}
	for _, r := range results {
		key := keyOf(r)
		if _, ok := index[key]; !ok {
			index[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], r)
	}
	return groups
}

// byCommand indexes results by their commands. The command of a run at peak load does not depend on the load that
// was found.
func byCommand(results []*reports.Result) map[string]*reports.Result {
	index := map[string]*reports.Result{}
	for _, r := range results {
		index[runset.RequestedCommand(r)] = r
	}
	return index
}

// split divides results by whether others has a run with the same command.
func split(results, others []*reports.Result) (only, both []*reports.Result) {
	index := byCommand(others)
	for _, r := range results {
		if index[runset.RequestedCommand(r)] != nil {
			both = append(both, r)
		} else {
			only = append(only, r)
		}
	}
	return only, both
}

// overlay returns runs, with each replaced by the run in index that has its command, if there is one.
func overlay(runs []*reports.Result, index map[string]*reports.Result) []*reports.Result {
	runs = slices.Clone(runs)
	for i, r := range runs {
		if other := index[runset.RequestedCommand(r)]; other != nil {
			runs[i] = other
		}
	}
	return runs
}

func sampleOf(runs []*reports.Result) regress.Sample { return regress.Sample{Runs: runs, AtLoad: runs} }

// match pairs the runs that old and tonight have in common.
func match(old, tonight []*reports.Result) (matches []regress.Match) {
	index := byCommand(old)
	_, common := split(tonight, old)
	for _, runs := range byConfiguration(common) {
		matches = append(matches, regress.Match{Old: []regress.Reference{{Sample: sampleOf(overlay(runs, index))}}, New: sampleOf(runs)})
	}
	return matches
}

// baseline holds the results that a night is held to.
type baseline struct {
	own, added []*reports.Result       // of the baseline's night, and of runs that the spec has gained since
	gains      map[string][]storedGain // by configuration, oldest first
}

// storedGain is a gain with its sample.
type storedGain struct {
	gain
	regress.Sample
}

// reference pairs the gain's runs with tonight's. Seeds that the gain lacks are left out: if another night stood in
// for them, the difference between the two nights would count as noise.
func (g *storedGain) reference(tonight []*reports.Result) regress.Reference {
	ref := regress.Reference{Metrics: g.metrics}
	pair := func(old, new int) {
		ref.Runs = append(ref.Runs, g.Runs[old])
		ref.AtLoad = append(ref.AtLoad, g.AtLoad[old])
		ref.Counterparts = append(ref.Counterparts, new)
	}
	index := byCommand(g.Runs)
	for i, r := range tonight {
		if old := index[runset.RequestedCommand(r)]; old != nil {
			pair(slices.Index(g.Runs, old), i)
		}
	}
	if ref.Runs == nil { // Without a common seed, the samples are independent, and any pairing is valid.
		for i := range min(len(g.Runs), len(tonight)) {
			pair(i, i)
		}
	}
	return ref
}

// gainFiles names the files with the two parts of a gain's sample. They are kept with the baseline, because users
// may delete the other nights.
func gainFiles(baselineID, night, key string) (runs, atLoad string) {
	sum := sha256.Sum256([]byte(key))
	stem := filepath.Join(nightsDir, baselineID, fmt.Sprintf("improved-%s-%x", night, sum[:6]))
	return stem + ".json", stem + "-at-load.json"
}

func (d *directory) readBaseline() (*baseline, error) {
	own, added, err := d.results(d.baselineID)
	if err != nil {
		return nil, err
	}
	b := &baseline{own, added, map[string][]storedGain{}}
	for _, runs := range byConfiguration(b.original()) {
		key := keyOf(runs[0])
		for _, g := range d.gains[key] {
			stored, err := d.readGain(key, g)
			if err != nil {
				return nil, err
			}
			b.gains[key] = append(b.gains[key], stored)
		}
	}
	return b, nil
}

func (d *directory) readGain(key string, g gain) (storedGain, error) {
	runsFile, atLoadFile := gainFiles(d.baselineID, g.night, key)
	runs, err := readResults(d.path(runsFile))
	stored := storedGain{g, sampleOf(runs)}
	if err != nil || runs[0].Peak == nil {
		return stored, err
	}
	atLoad, err := readResults(d.path(atLoadFile))
	if err != nil {
		return stored, err
	}
	if len(atLoad) != len(runs) {
		return stored, fmt.Errorf("%s: the number of runs is %d: want %d", d.path(atLoadFile), len(atLoad), len(runs))
	}
	stored.AtLoad = atLoad
	return stored, nil
}

// original returns the results without any gain.
func (b *baseline) original() []*reports.Result { return slices.Concat(b.own, b.added) }

// current returns the results of each configuration's latest reference.
func (b *baseline) current() []*reports.Result {
	all := b.original()
	for _, gains := range b.gains { // order: configurations have no run in common
		all = overlay(all, byCommand(gains[len(gains)-1].Runs))
	}
	return all
}

// match pairs tonight's runs with all their references.
func (b *baseline) match(tonight []*reports.Result) []regress.Match {
	matches := match(b.original(), tonight)
	dropped, _ := split(b.original(), tonight)
	for i := range matches {
		m := &matches[i]
		key := keyOf(m.New.Runs[0])
		m.FewerSeeds = slices.ContainsFunc(dropped, func(r *reports.Result) bool { return keyOf(r) == key })
		for _, g := range b.gains[key] {
			m.Old = append(m.Old, g.reference(m.New.Runs))
		}
	}
	return matches
}

// admissible returns the added runs that may join the baseline. Further seeds of a configuration may do so only while
// it performs as it did on the baseline's night, or the difference between the two nights would count as noise.
func admissible(added []*reports.Result, matches []regress.Match, tolerance regress.Tolerance) []*reports.Result {
	unchanged := []regress.Assessment{regress.NotAssessed, regress.NotSignificant, regress.WithinTolerance}
	differs := func(c regress.Change) bool {
		return c.Size() > tolerance.Of(c.Metric) && !slices.Contains(unchanged, c.Assessment)
	}
	moved := map[string]bool{}
	for _, m := range matches {
		for _, changed := range regress.CompareMatched([]regress.Match{{Old: m.Old[:1], New: m.New}}, tolerance).Changed {
			moved[keyOf(m.New.Runs[0])] = slices.ContainsFunc(changed.Changes, differs)
		}
	}
	return slices.DeleteFunc(slices.Clone(added), func(r *reports.Result) bool { return moved[keyOf(r)] })
}
