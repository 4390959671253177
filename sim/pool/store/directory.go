package store

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

// Files of an experiment, beside those of its runs.
const (
	SpecFile   = "spec.yaml"
	DataFile   = "data.csv"
	RunsFile   = "runs.csv" // one row for each run; releases up to 0.12 did not write it
	ReportFile = "report.html"
	SumsFile   = "SHA256SUMS" // of all others, as sha256sum writes them
)

// ProbesDir is the subdirectory with the runs of the searches for peak load. They are needed only to resume or extend
// the experiment.
const ProbesDir = "probes"

// FiguresDir is the subdirectory of an --out directory that has the figures.
const FiguresDir = "figures"

// ProtocolsDir is the subdirectory with the source of the protocols in files, each in a directory of its name.
const ProtocolsDir = "protocols"

// RequestedRun returns the run that a spec has for a stored result. If a search chose its load, the run asks for its peak.
func RequestedRun(r *result.Result) (spec.Run, error) {
	run, err := spec.StoredRun(r.Spec, r.Version)
	if err != nil || r.Peak == nil {
		return run, err
	}
	return spec.AtPeak(&run, r.Peak), nil
}

// Missing returns the commands of the runs that the comparisons in directories ask for, and that are not among results.
func Missing(paths []string, results []*result.Result) (commands []string) {
	there, ofOtherVersion := map[string]bool{}, map[string]bool{}
	for _, r := range results {
		// An older version may have written the same run's command differently.
		if run, err := RequestedRun(r); err == nil {
			there[run.Command()] = true
			if r.Version != sim.Version {
				ofOtherVersion[run.ExperimentKey()] = true
			}
		}
	}
	for _, path := range paths {
		runs := plannedIn(path)
		var lacking []string
		for i := range runs {
			if command := runs[i].Command(); !there[command] && !(len(ofOtherVersion) > 0 && ofOtherVersion[runs[i].ExperimentKey()]) {
				there[command] = true // in several directories it is one
				lacking = append(lacking, command)
			}
		}
		if len(lacking) < len(runs) { // else another version of this program wrote the commands
			commands = append(commands, lacking...)
		}
	}
	return commands
}

// SplitRuns returns the files of those runs that are in a directory, in order, and of all
// others there.
func SplitRuns(dir string, runs []spec.Run) (own, strangers []string, err error) {
	own, strangers, err = LocateRuns(dir, runs)
	return slices.DeleteFunc(own, func(name string) bool { return name == "" }), strangers, err
}

// LocateRuns returns the file of each run, "" if it has none, and the other run files in dir.
func LocateRuns(dir string, runs []spec.Run) (own, others []string, err error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, exit.Badf("%w", err)
	}
	own = make([]string, len(runs))
	byName := map[string]int{}
	for i := range runs {
		byName[FileName(&runs[i])] = i
	}
	for _, f := range files {
		if i, ok := byName[f.Name()]; ok {
			own[i] = f.Name()
		} else if strings.HasSuffix(f.Name(), RunSuffix) {
			others = append(others, f.Name())
		}
	}
	if !slices.Contains(own, "") {
		return own, others, nil
	}
	// Another version may have named a run differently, because names depend on defaults and on SQL text. Its spec may
	// also have selected rules that no longer apply.
	stored := map[string]*spec.Run{}
	for _, name := range others {
		if run, ok := runOfOtherVersion(filepath.Join(dir, name)); ok {
			stored[name] = &run
		}
	}
	if len(stored) == 0 {
		return own, others, nil
	}
	for _, keyOf := range []func(*spec.Run) string{(*spec.Run).Command, (*spec.Run).ExperimentKey} {
		lacking := map[string][]int{} // the runs without a file, by key
		for i := range runs {
			if own[i] == "" {
				key := keyOf(&runs[i])
				lacking[key] = append(lacking[key], i)
			}
		}
		others = slices.DeleteFunc(others, func(name string) bool {
			if stored[name] == nil {
				return false
			}
			key := keyOf(stored[name])
			if len(lacking[key]) == 0 {
				return false
			}
			own[lacking[key][0]], lacking[key] = name, lacking[key][1:]
			return true
		})
	}
	if len(others) == 0 {
		return own, nil, nil
	}
	return own, others, nil
}

// runOfOtherVersion returns the run that another version stored in a file.
func runOfOtherVersion(file string) (spec.Run, bool) {
	r, _, err := ReadRun(file)
	if err != nil || r.Version == sim.Version {
		return spec.Run{}, false
	}
	run, err := RequestedRun(r)
	return run, err == nil
}

// RunFiles returns the files of a directory's runs. If it has the spec of a
// comparison, they are its runs, in its order, and planned is set; others are left out.
func RunFiles(dir string, log io.Writer) (files []string, planned bool, err error) {
	own, others, err := SplitRuns(dir, plannedIn(dir))
	if len(own) == 0 || err != nil {
		return others, false, err
	}
	own, others = adoptOtherVersions(dir, own, others)
	if len(others) > 0 {
		fmt.Fprintf(log, "simulate: note: %s: ignored %s not in %s, such as %s\n", dir, units.Plural(len(others), "run"), SpecFile, input.Printable(others[0]))
	}
	return own, true, nil
}

// adoptOtherVersions moves the files that another version wrote from others to own, unless they are copies. That version
// may have expanded the spec into runs that this one refuses, or does not tell apart.
func adoptOtherVersions(dir string, own, others []string) (_, _ []string) {
	if len(others) == 0 {
		return own, nil
	}
	seen := map[string]bool{}
	isNew := func(name string) bool {
		r, _, err := ReadRun(filepath.Join(dir, name))
		if err != nil || r.Version == sim.Version || seen[string(r.Spec)] {
			return false
		}
		seen[string(r.Spec)] = true
		return true
	}
	for _, name := range own {
		isNew(name)
	}
	var ignored []string
	for _, name := range others {
		if isNew(name) {
			own = append(own, name)
		} else {
			ignored = append(ignored, name)
		}
	}
	return own, ignored
}

// plannedIn returns the runs of the comparison in a directory, those that are missing too, and
// none where its spec is not there.
func plannedIn(dir string) []spec.Run {
	s := SpecIn(dir)
	if s == nil {
		return nil
	}
	runs, err := Expand(dir, s)
	if err != nil { // of another version of this program, say
		return nil
	}
	if s.HasAutoSeeds() {
		return impliedRuns(runs)
	}
	return runs
}

// SpecIn returns the spec of the comparison in a directory, if there is one.
func SpecIn(dir string) *spec.Spec {
	name := LayoutOf(dir).SpecFile
	text, err := ReadBytes(filepath.Join(dir, name))
	s := spec.New()
	if err != nil || s.Load(name, text) != nil {
		return nil
	}
	return s
}

// Sort sorts results by the values of their settings: their files may come in any order.
func Sort(results []*result.Result) {
	runs := map[*result.Result]*spec.Run{}
	for _, r := range results {
		run, err := RequestedRun(r)
		if err != nil { // of another program: its order is as good as any
			return
		}
		runs[r] = &run
	}
	order := spec.ByValue()
	slices.SortStableFunc(results, func(x, y *result.Result) int { return order(runs[x], runs[y]) })
}

// IsSweep reports whether dir is the --out directory of a sweep, which need not have finished.
func IsSweep(dir string) bool {
	if !Exists(dir, SpecFile) {
		return false
	}
	return hasRuns(dir) || Exists(dir, SumsFile) || Exists(dir, ProbesDir)
}

func hasRuns(dir string) bool {
	_, runs, _ := SplitRuns(dir, nil)
	return runs != nil
}
