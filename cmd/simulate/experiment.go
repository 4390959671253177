package main

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/input"
	"interleave/reports"
	"interleave/reports/figures"
	"interleave/reports/page"
	"interleave/reports/timeline"
	"interleave/sim/spec"
)

// Files of an experiment, beside those of its runs.
const (
	specName   = "spec.yaml"
	dataName   = "data.csv"
	reportName = "report.html"
	sumsName   = "SHA256SUMS" // of all others, as sha256sum writes them
)

// experimentFiles returns the files that come of the runs of s, by name. They depend on
// the spec and the results alone: whoever makes them again, elsewhere and later, gets the
// same bytes. The files of the runs are not among them, since these name the build that
// made them.
func experimentFiles(s *spec.Spec, results []*reports.Result, clients *timeline.Clients) (map[string]string, error) {
	files := map[string]string{specName: s.YAML()}
	if wanted := s.Get("figures"); wanted != "" {
		drawn, err := figures.Files(results, strings.Split(wanted, ",")...)
		if err != nil {
			return nil, fmt.Errorf("figures: %w", err)
		}
		for _, f := range drawn {
			files["figures/"+f.Name] = f.Text
		}
	}
	for name, write := range map[string]func(*bytes.Buffer) error{ // order: into a map
		dataName:   func(b *bytes.Buffer) error { return reports.WriteCSV(b, results) },
		reportName: func(b *bytes.Buffer) error { return page.Write(b, results, clients, aboutOf(s)) },
	} {
		var text bytes.Buffer
		if err := write(&text); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		files[name] = text.String()
	}
	files[sumsName] = checksums(files)
	return files, nil
}

// aboutOf is what the page says of the comparison as a whole.
func aboutOf(s *spec.Spec) page.About {
	return page.About{Question: s.Get("question"), Source: s.Get("source")}
}

// ask puts the question above the answer, where people read it.
func (a *app) ask(o *outputFlags) {
	if q := o.spec.Get("question"); q != "" && (o.format == "answer" || o.format == "table") {
		describe(a.out, "%s", "", oneLine(q))
		fmt.Fprintln(a.out)
	}
}

// checksums writes the SHA-256 of files as sha256sum does.
func checksums(files map[string]string) string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(&b, "%x  %s\n", sha256.Sum256([]byte(files[name])), name)
	}
	return b.String()
}

// parseChecksum reads a line of checksums, whose file must be inside the directory.
func parseChecksum(line string) (sum, name string, ok bool) {
	sum, name, ok = strings.Cut(strings.TrimSuffix(line, "\n"), "  ")
	return sum, name, ok && filepath.IsLocal(name) && name == input.Printable(name)
}

// writeExperiment writes the files of a finished experiment. Who can read the directory
// alone still has the answer.
func (a *app) writeExperiment(o *outputFlags, results []*reports.Result, clients *timeline.Clients) error {
	files, err := experimentFiles(o.spec, results, clients)
	if err == nil {
		err = replaceAll(o.out, files)
	}
	if errors.Is(err, fs.ErrPermission) {
		fmt.Fprintf(a.err, "simulate: note: the files in %s were not updated: %v\n", o.out, err)
		return nil
	}
	if err != nil {
		return fmt.Errorf("out: %w", err)
	}
	return nil
}

// replaceAll makes files those of dir, unless they are. At any time the checksums there fit,
// or there are none: they go first and come last, and one command does this at a time.
func replaceAll(dir string, files map[string]string) error {
	held := hold(dir)
	defer held.Close() // nil is none, which is no fault
	var others []string
	for _, name := range slices.Sorted(maps.Keys(files)) {
		old, err := readStoredBytes(filepath.Join(dir, filepath.FromSlash(name)))
		var large *input.TooLargeError
		if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.As(err, &large) {
			return err
		}
		if name != sumsName && (err != nil || string(old) != files[name]) {
			others = append(others, name)
		}
	}
	sums := filepath.Join(dir, sumsName)
	if old, err := readStoredBytes(sums); err == nil && others == nil && string(old) == files[sumsName] {
		return nil
	}
	if err := os.Remove(sums); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, name := range append(others, sumsName) {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			return err
		}
		removeAbandoned(filepath.Dir(path))
		if err := writeFile(path, ownPart, files[name]); err != nil {
			return err
		}
	}
	return nil
}
