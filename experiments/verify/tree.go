package verify

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/sim/pool/store"
)

// Stored verifies a file of results, an --out directory, or all --out directories below a directory that is
// not one itself.
func (v *Verifier) Stored(ctx context.Context, path string) error {
	below := v.outDirsBelow(path)
	if below == nil || v.KindOf(path) != PlainDir {
		_, err := v.verifyOne(ctx, path)
		if below != nil && err == nil {
			v.note("not verified, because they are separate experiments: " + strings.Join(below, ", "))
		}
		return err
	}
	var failed []string
	for _, dir := range below {
		v.Show(input.Printable(dir) + "\n")
		verified, err := v.verifyOne(ctx, dir)
		if _, isBad := errors.AsType[exit.InputError](err); isBad { // It must not hide the findings on the others.
			var text layout.Text
			text.Wrap(styler.Wait("NOT VERIFIED")+"  ", err.Error())
			v.Show(text.String())
		} else if err != nil {
			return err
		}
		if fmt.Fprintln(v.Out); !verified {
			failed = append(failed, input.Printable(dir))
		}
	}
	summary := fmt.Sprintf("%d of %s verified", len(below)-len(failed), units.Plural(len(below), "experiment"))
	if failed != nil {
		v.Fail()
		summary += "; not verified: " + strings.Join(failed, ", ")
	}
	fmt.Fprint(v.Out, hanging("", summary))
	return nil
}

// verifyOne verifies a file of results, or every experiment of one --out directory. It reports whether all were
// reproduced.
func (v *Verifier) verifyOne(ctx context.Context, path string) (verified bool, err error) {
	kinds := store.KindsIn(path)
	groups := [][]store.Kind{kinds} // The searches of a group share their runs, and a sweep is an empty group.
	if slices.Contains(kinds, store.Calibration) {
		groups = [][]store.Kind{{store.Calibration}}
		_, runs, _ := store.SplitRuns(path, nil)
		if others := slices.DeleteFunc(slices.Clone(kinds), func(k store.Kind) bool { return k == store.Calibration }); len(others) > 0 || runs != nil {
			groups = append(groups, others)
		}
	}
	for _, group := range groups {
		if verified, err = v.verifyExperiment(ctx, path, group); !verified {
			return false, err
		}
	}
	if len(kinds) > 0 {
		v.noteUnlisted(path, kinds)
	}
	return true, nil
}

// outDirsBelow returns the --out directories among the descendants of dir, in order. It skips hidden directories, the
// history of a nightly job and what an --out directory keeps for itself. It does not look below symbolic links.
func (v *Verifier) outDirsBelow(dir string) (found []string) {
	entries, _ := os.ReadDir(dir) // dir may be a file.
	kind, own := v.KindOf(dir), []string{}
	if kind == NightlyDir {
		return nil
	}
	if kind != PlainDir {
		own = append(own, store.PreviousDir, store.ProbesDir)
	}
	for _, k := range store.KindsIn(dir) {
		own = append(own, k.RunsDir)
	}
	for _, entry := range entries {
		if entry.Type().IsRegular() || entry.Name()[0] == '.' || slices.Contains(own, entry.Name()) {
			continue
		}
		child := filepath.Join(dir, entry.Name())
		if kind := v.KindOf(child); kind == SweepDir || kind == SearchDir {
			found = append(found, child)
		}
		if entry.IsDir() {
			found = append(found, v.outDirsBelow(child)...)
		}
	}
	return found
}
