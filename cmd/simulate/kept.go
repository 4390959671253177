package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/input"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// A directory of kept runs holds one experiment: what one command asks for, all its parts
// together.

// refuseStrangers keeps a command from adding its runs to those of another experiment. So a
// command can ask for more seeds or values than are there.
func (o *outputFlags) refuseStrangers() error {
	if o.asked == nil {
		if _, err := os.Stat(filepath.Join(o.out, specName)); err == nil {
			return badf("out: %s already contains a different experiment: want another directory", o.out)
		}
		return nil
	}
	_, strangers, err := sortOut(o.out, o.asked)
	if err != nil || strangers == nil {
		return err
	}
	hint := ""
	if stored := plannedIn(o.out); len(stored) > 0 && len(o.asked) > 0 && stored[0].Get("extend") != o.asked[0].Get("extend") {
		hint = " (the stored runs use --extend " + stored[0].Get("extend") + ")"
	}
	return badf("out: %s contains %s outside this sweep, such as %s: want another directory, or a sweep that includes all stored runs%s",
		o.out, plural(len(strangers), "run"), strangers[0], hint)
}

// plan writes the spec of what the command asks for, unless it is there: whoever finds the
// directory unfinished can tell what is missing. The checksums of a smaller comparison, which
// this one goes on with, do not fit any more.
func (o *outputFlags) plan() error {
	if o.asked == nil || o.cures { // what is carried out is not what the spec says
		return nil
	}
	held := hold(o.out) // see replaceAll
	defer held.Close()
	name, text := filepath.Join(o.out, specName), o.spec.YAML()
	if old, err := readStored(name); err == nil && string(old) == text {
		return nil
	}
	if err := os.Remove(filepath.Join(o.out, sumsName)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return badf("out: %w", err)
	}
	return writeFile(name, ownPart, text)
}

// missing returns how many runs the comparisons in directories ask for that are not among results.
func missing(paths []string, results []*reports.Result) int {
	there := map[string]bool{}
	for _, r := range results {
		var run spec.Run // an older version may have written the same run's command differently
		if json.Unmarshal(r.Spec, &run) == nil {
			there[run.Command()] = true
		}
	}
	n := 0
	for _, path := range paths {
		runs, lacking := plannedIn(path), 0
		for i := range runs {
			if command := runs[i].Command(); !there[command] {
				there[command] = true // in several directories it is one
				lacking++
			}
		}
		if lacking < len(runs) { // else another version of this program wrote the commands
			n += lacking
		}
	}
	return n
}

// whole reports whether out has no runs but those that the command asks for. Else the files
// of the experiment stay as they are: they would be of some of its runs only.
func (a *app) whole(o *outputFlags) bool {
	_, strangers, err := sortOut(o.out, o.asked)
	if err == nil && len(strangers) > 0 {
		fmt.Fprintf(a.err, "simulate: note: %s contains %s outside this sweep: its HTML report and CSV data were not updated\n", o.out, plural(len(strangers), "run"))
	}
	return err == nil && len(strangers) == 0
}

// sortOut returns the files of those runs that are in a directory, in order, and of all
// others there.
func sortOut(dir string, runs []spec.Run) (own, strangers []string, err error) {
	own, strangers, err = locateRuns(dir, runs)
	return slices.DeleteFunc(own, func(name string) bool { return name == "" }), strangers, err
}

// locateRuns returns the file of each run, "" if it has none, and the other run files in dir.
func locateRuns(dir string, runs []spec.Run) (own, others []string, err error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, badf("%w", err)
	}
	own = make([]string, len(runs))
	byName, byCommand := map[string]int{}, map[string]int{}
	for i := range runs {
		byName[keptName(&runs[i])] = i
	}
	for _, f := range files {
		if i, ok := byName[f.Name()]; ok {
			own[i] = f.Name()
		} else if strings.HasSuffix(f.Name(), keptEnding) {
			others = append(others, f.Name())
		}
	}
	for i := range runs {
		if own[i] == "" && others != nil {
			byCommand[runs[i].Command()] = i
		}
	}
	// Another version may have named a run differently: names depend on defaults and on SQL text.
	var unmatched []string
	for _, name := range others {
		if len(byCommand) > 0 {
			command := commandOfOtherVersion(filepath.Join(dir, name))
			if i, ok := byCommand[command]; ok && own[i] == "" {
				own[i] = name
				continue
			}
		}
		unmatched = append(unmatched, name)
	}
	return own, unmatched, nil
}

// commandOfOtherVersion returns today's command for a run that another version stored, or "".
func commandOfOtherVersion(file string) string {
	var run spec.Run
	if r, _, err := readKept(file); err != nil || r.Version == sim.Version || json.Unmarshal(r.Spec, &run) != nil {
		return ""
	}
	return run.Command()
}

// runFiles returns the files of a directory's runs. If it has the spec of a
// comparison, they are its runs, in its order, and planned is set; others are left out.
func (a *app) runFiles(dir string) (files []string, planned bool, err error) {
	own, others, err := sortOut(dir, plannedIn(dir))
	if len(own) == 0 || err != nil {
		return others, false, err
	}
	if len(others) > 0 {
		fmt.Fprintf(a.err, "simulate: note: %s: ignored %s not in %s, such as %s\n", dir, plural(len(others), "run"), specName, input.Printable(others[0]))
	}
	return own, true, nil
}

// plannedIn returns the runs of the comparison in a directory, those that are missing too, and
// none where its spec is not there.
func plannedIn(dir string) []spec.Run {
	s := specIn(dir)
	if s == nil {
		return nil
	}
	runs, err := s.Expand()
	if err != nil { // of another version of this program, say
		return nil
	}
	return runs
}

// specIn returns the spec of the comparison in a directory, if there is one.
func specIn(dir string) *spec.Spec {
	text, err := readStoredBytes(filepath.Join(dir, specName))
	s := spec.New()
	if err != nil || s.Load(specName, text) != nil {
		return nil
	}
	return s
}

// inOrder sorts results by the values of their settings: their files may come in any order.
func inOrder(results []*reports.Result) {
	runs := map[*reports.Result]*spec.Run{}
	for _, r := range results {
		run := &spec.Run{}
		if json.Unmarshal(r.Spec, run) != nil { // of another program: its order is as good as any
			return
		}
		runs[r] = run
	}
	order := spec.ByValue()
	slices.SortStableFunc(results, func(x, y *reports.Result) int { return order(runs[x], runs[y]) })
}
