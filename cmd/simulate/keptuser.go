package main

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// archiveUserFiles preserves the files that the command would replace in its --out directory, if
// this program did not write them or they were edited since.
func (a *app) archiveUserFiles(o *outputFlags) error {
	held := hold(o.out)
	defer held.Close()
	names := userFiles(o.out, o.spec.Get("figures"))
	if len(names) == 0 {
		return nil
	}
	list := strings.Join(names, ", ")
	to, err := archive(o.out, "edited", slices.DeleteFunc(names, func(name string) bool { return name == specName }))
	if err != nil && canWrite("out", filepath.Join(o.out, "probe")) != nil {
		return nil // the directory is read-only, so nothing is replaced
	}
	if err != nil {
		return badf("out: cannot preserve %s: %w: want another directory", list, err)
	}
	fmt.Fprintf(a.err, "simulate: note: backed up your %s to %s before overwriting\n", list, to)
	return nil
}

// userFiles judges by the checksums. An unfinished experiment has none, but has a printed spec.
func userFiles(dir, figureKinds string) []string {
	names := []string{specName, dataName, reportName, sumsName}
	for kind := range strings.FieldsFuncSeq(figureKinds, func(c rune) bool { return c == ',' }) {
		drawn, _ := fs.Glob(os.DirFS(dir), "figures/"+kind+"*") // the pattern is valid
		names = append(names, drawn...)
	}
	sums, _ := readStored(filepath.Join(dir, sumsName))
	finished := strings.Contains(string(sums), "  "+specName+"\n")
	if !finished {
		text, _ := readStored(filepath.Join(dir, specName))
		if s := specIn(dir); s != nil && s.YAML() == string(text) {
			names = names[1:]
		}
		if _, runs, _ := sortOut(dir, nil); len(runs) > 0 { // the other files are of an earlier, smaller sweep
			names = slices.DeleteFunc(names, func(name string) bool { return name != specName })
		}
	}
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(names))), func(name string) bool {
		text, err := readStoredBytes(filepath.Join(dir, name))
		if err != nil {
			info, err := os.Stat(filepath.Join(dir, name))
			return err != nil || !info.Mode().IsRegular()
		}
		return finished && (name == sumsName || strings.Contains(string(sums), fmt.Sprintf("%x  %s\n", sha256.Sum256(text), name)))
	})
}
