//go:build unix

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// The sides of a comparison.
const (
	baseline = iota
	current
	sides
)

// buildBoth builds commit and the working tree into dir, and returns the programs by side.
func buildBoth(ctx context.Context, commit, dir string, pgo bool) (programs [sides]string, err error) {
	if _, err := os.Stat("cmd/simulate"); err != nil {
		return programs, fmt.Errorf("run this from the root of the repository: %w", err)
	}
	archive, checkout := filepath.Join(dir, "baseline.tar"), filepath.Join(dir, "checkout")
	if err := command(ctx, ".", "git", "archive", "--prefix=checkout/", "--output", archive, "--end-of-options", commit); err != nil {
		return programs, fmt.Errorf("baseline: %q: want a commit of this repository: %w", commit, err)
	}
	if err := command(ctx, dir, "tar", "-xf", archive); err != nil {
		return programs, err
	}
	for side, source := range [sides]string{checkout, "."} {
		programs[side] = filepath.Join(dir, fmt.Sprint("simulate", side))
		profile := "off"
		if _, err := os.Stat(filepath.Join(source, releaseProfile)); pgo && err == nil {
			profile = releaseProfile
		}
		if err := command(ctx, source, "go", "build", "-pgo", profile, "-o", programs[side], "./cmd/simulate"); err != nil {
			return programs, err
		}
	}
	return programs, nil
}

func command(ctx context.Context, dir, program string, args ...string) error {
	c := exec.CommandContext(ctx, program, args...)
	c.Dir, c.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w\n%s", program, args[0], err, out)
	}
	return nil
}
