package store

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
)

// archiveUserFiles preserves the files that the command would replace in its --out directory, if
// this program did not write them or they were edited since.
func (s *Sweep) archiveUserFiles() error {
	held := atomicfile.Lock(s.Dir)
	defer held.Close()
	var own []string
	if s.measured {
		own = []string{ResultsFile, TableFile, CalibratedFile}
	}
	names := userFiles(s.Dir, s.Spec.Figures(), own...)
	if len(names) == 0 {
		return nil
	}
	list := strings.Join(names, ", ")
	to, err := archive(s.Dir, "edited", slices.DeleteFunc(names, func(name string) bool { return name == SpecFile }))
	if err != nil && atomicfile.CheckWritable("out", filepath.Join(s.Dir, "probe")) != nil {
		return nil // the directory is read-only, so nothing is replaced
	}
	if err != nil {
		return exit.Badf("out: cannot preserve %s: %w", list, atomicfile.WithAdvice(err, "want another directory"))
	}
	fmt.Fprintf(s.Log, "simulate: note: backed up your %s to %s before overwriting\n", list, to)
	return nil
}

// userFiles judges by the checksums. An unfinished experiment has none, but has a printed spec.
// own names the files that the command writes beside those of every sweep.
func userFiles(dir string, figureKinds []string, own ...string) []string {
	names := append([]string{SpecFile, DataFile, ReportFile, SumsFile}, own...)
	for _, kind := range figureKinds {
		drawn, _ := fs.Glob(os.DirFS(dir), "figures/"+kind+"*") // the pattern is valid
		names = append(names, drawn...)
	}
	sums, _ := ReadText(filepath.Join(dir, SumsFile))
	finished := strings.Contains(string(sums), "  "+SpecFile+"\n")
	if !finished {
		text, _ := ReadText(filepath.Join(dir, SpecFile))
		if s := SpecIn(dir); s != nil && (s.YAML() == string(text) || s.ASCIIYAML() == string(text)) {
			names = names[1:]
		}
		if hasRuns(dir) { // the other files are of an earlier, smaller sweep
			names = slices.DeleteFunc(names, func(name string) bool { return name != SpecFile })
		}
	}
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(names))), func(name string) bool {
		text, err := ReadBytes(filepath.Join(dir, name))
		if err != nil {
			info, err := os.Stat(filepath.Join(dir, name))
			return err != nil || !info.Mode().IsRegular()
		}
		return finished && (name == SumsFile || strings.Contains(string(sums), fmt.Sprintf("%x  %s\n", sha256.Sum256(text), name)))
	})
}
