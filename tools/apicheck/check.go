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
)

// versionChange begins the one message that every release causes.
const versionChange = "./sim.Version: value changed "

// check compares the module in dir with every release in the directory released.
func check(w io.Writer, dir, released string) error {
	h, err := readHistory(released)
	if err != nil {
		return err
	}
	current, err := loadModule(dir)
	if err != nil {
		return err
	}
	return checkReleases(w, dir, released, h, current)
}

func checkReleases(w io.Writer, dir, released string, h *history, current *apidiff.Module) error {
	var failures []error
	for _, version := range h.releases {
		snapshot, err := h.snapshot(version)
		if err != nil {
			return err
		}
		failures = append(failures, checkRelease(w, dir, released, version, snapshot, current))
	}
	return errors.Join(failures...)
}

// checkRelease also rejects unused exceptions: one would let a restored name vanish again.
func checkRelease(w io.Writer, dir, released, version string, snapshot []byte, current *apidiff.Module) error {
	old, err := loadSnapshot(dir, current.Path, relocate(snapshot, current))
	if err != nil {
		return fmt.Errorf("release %s: %w", version, err)
	}
	moved := findMoves(current, func(alias *types.TypeName, target *types.Package) bool {
		isNew := hasPackage(current, target) && !hasPackage(old, target)
		return (isInternal(target) || isNew) && defines(old, alias)
	})
	if current, err = moved.undo(dir, current); err != nil {
		return err
	}
	used, err := readExceptions(filepath.Join(released, version+".except"))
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
