//go:build unix

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// The sides of a comparison.
const (
	current = iota
	baseline
	sides
)

// A build has the programs of one side.
type build struct {
	dir       string
	library   string // this program; a baseline has none
	connector string // Go's wasm_exec.js
}

func (b build) program() string { return filepath.Join(b.dir, "simulate") }
func (b build) module() string  { return filepath.Join(b.dir, "webworker") }

// buildSides builds the working tree into dir, and the commit unless it is "".
func buildSides(ctx context.Context, commit, dir string, features []feature) (builds []build, _ error) {
	if _, err := os.Stat("cmd/simulate"); err != nil {
		return nil, fmt.Errorf("run this from the root of the repository: %w", err)
	}
	sources := []string{"."}
	if commit != "" {
		archive := filepath.Join(dir, "baseline.tar")
		if err := command(ctx, ".", nil, "git", "archive", "--prefix=checkout/", "--output", archive, "--end-of-options", commit); err != nil {
			return nil, fmt.Errorf("baseline: %q: want a commit of this repository: %w", commit, err)
		}
		if err := command(ctx, dir, nil, "tar", "-xf", archive); err != nil {
			return nil, err
		}
		sources = append(sources, filepath.Join(dir, "checkout"))
	}
	root, err := exec.CommandContext(ctx, "go", "env", "GOROOT").Output()
	needsModule := slices.ContainsFunc(features, func(f feature) bool { return f.via == viaSite })
	for side := 0; side < len(sources) && err == nil; side++ {
		b := build{dir: filepath.Join(dir, fmt.Sprint(side)), connector: filepath.Join(strings.TrimSpace(string(root)), "lib/wasm/wasm_exec.js")}
		err = command(ctx, sources[side], nil, "go", "build", "-o", b.program(), "./cmd/simulate")
		if err == nil && needsModule {
			err = command(ctx, sources[side], []string{"GOOS=js", "GOARCH=wasm"}, "go", "build", "-tags", "hashicorpmetrics", "-o", b.module(), "./cmd/webworker")
		}
		builds = append(builds, b)
	}
	if err == nil {
		builds[current].library, err = os.Executable()
	}
	return builds, err
}

func command(ctx context.Context, dir string, env []string, program string, args ...string) error {
	c := exec.CommandContext(ctx, program, args...)
	c.Dir, c.Env = dir, append(os.Environ(), env...)
	if out, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w\n%s", program, args[0], err, out)
	}
	return nil
}
