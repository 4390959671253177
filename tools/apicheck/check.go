package main

import (
	"errors"
	"fmt"
	"go/types"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/mod/semver"
)

// versionChange begins the one message that every release causes.
const versionChange = "./sim.Version: value changed "

// check compares the module in dir with every snapshot in released.
func check(w io.Writer, dir, released string) error {
	snapshots := snapshotsIn(released)
	if len(snapshots) == 0 {
		return fmt.Errorf("no snapshots in %s", released)
	}
	current, err := loadModule(dir)
	if err != nil {
		return err
	}
	var failures []error
	for _, name := range snapshots {
		failures = append(failures, checkRelease(w, dir, strings.TrimSuffix(name, snapshotExt), current))
	}
	return errors.Join(failures...)
}

// snapshotsIn returns the paths of the snapshots in a directory, oldest release first.
func snapshotsIn(dir string) []string {
	paths, _ := filepath.Glob(filepath.Join(dir, "*"+snapshotExt))
	version := func(path string) string { return "v" + strings.TrimSuffix(filepath.Base(path), snapshotExt) }
	slices.SortFunc(paths, func(a, b string) int { return semver.Compare(version(a), version(b)) })
	return paths
}

// checkRelease also rejects unused exceptions: one would let a restored name vanish again.
func checkRelease(w io.Writer, dir, release string, current *apidiff.Module) error {
	data, err := os.ReadFile(release + snapshotExt)
	if err != nil {
		return err
	}
	old, err := loadSnapshot(dir, current.Path, relocate(data, current))
	if err != nil {
		return fmt.Errorf("%s: %w", release+snapshotExt, err)
	}
	moved := findMoves(current, func(alias *types.TypeName, target *types.Package) bool {
		isNew := hasPackage(current, target) && !hasPackage(old, target)
		return (isInternal(target) || isNew) && defines(old, alias)
	})
	if current, err = moved.undo(dir, current); err != nil {
		return err
	}
	used, err := readExceptions(release + ".except")
	if err != nil {
		return err
	}
	var problems []string
	for _, c := range apidiff.ModuleChanges(importable(old), importable(current)).Changes {
		if c.Compatible || strings.HasPrefix(c.Message, versionChange) {
			continue
		}
		if _, accepted := used[c.Message]; accepted {
			used[c.Message] = true
		} else {
			problems = append(problems, c.Message)
		}
	}
	for message, ok := range used { // order: sorted below
		if !ok {
			problems = append(problems, "unused exception: "+message)
		}
	}
	version := filepath.Base(release)
	if len(problems) > 0 {
		slices.Sort(problems)
		return fmt.Errorf("incompatible with %s:\n\t%s", version, strings.Join(problems, "\n\t"))
	}
	fmt.Fprintf(w, "%s: ok (packages: %d, exceptions: %d)\n", version, len(importable(old).Packages), len(used))
	return nil
}

// readExceptions returns the apidiff messages in the file, if it exists. Those that begin
// with "? " need not occur, and map to true.
func readExceptions(name string) (map[string]bool, error) {
	data, err := os.ReadFile(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	messages := map[string]bool{}
	for line := range strings.Lines(string(data)) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			message, optional := strings.CutPrefix(line, "? ")
			messages[message] = optional
		}
	}
	return messages, nil
}

// importable returns the packages of m that another module can import.
func importable(m *apidiff.Module) *apidiff.Module {
	public := &apidiff.Module{Path: m.Path}
	for _, p := range m.Packages {
		if p.Name() != "main" && !isInternal(p) {
			public.Packages = append(public.Packages, p)
		}
	}
	return public
}
