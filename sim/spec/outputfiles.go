package spec

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// separateOutputFiles gives each run of a sweep its own output paths.
func separateOutputFiles(runs []Run) {
	if len(runs) < 2 {
		return
	}
	for i := range runs {
		r := &runs[i]
		name := fmt.Sprintf("%02d-%s", i+1, Slug(r))
		if r.DataDir != "" {
			r.DataDir = filepath.Join(r.DataDir, name)
		}
		if r.History != "" {
			ext := filepath.Ext(r.History)
			if ext == filepath.Base(r.History) {
				ext = "" // the name of a hidden file, not an extension
			}
			r.History = strings.TrimSuffix(r.History, ext) + "-" + name + ext
		}
	}
}

// CheckFiles calls CheckOutputFiles for each run. The runs of a sweep write separate history files, next to the
// path that the setting history names. An existing file at that path is also an error, because it could be
// mistaken for the output of the sweep.
func (s *Spec) CheckFiles(runs []Run) error {
	if name := s.Get("history"); name != "" && len(runs) > 1 {
		if err := checkHistoryPath(name); err != nil {
			return err
		}
		if _, err := os.Lstat(name); err == nil {
			return fmt.Errorf("history: %s already exists and would not be updated, because the %d runs write separate files, starting with %s: want another name",
				name, len(runs), runs[0].History)
		}
	}
	for i := range runs {
		if err := CheckOutputFiles(&runs[i]); err != nil {
			return err
		}
	}
	return nil
}

// checkHistoryPath rejects a path that exists and is not a regular file. The finished history replaces
// whatever is there, which must not be a directory, or a device such as /dev/full.
func checkHistoryPath(name string) error {
	if name == "-" {
		return errors.New("history: - is not allowed, because results go to standard output: want a file name")
	}
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("history: %s is not a regular file: want a regular file or a new name", name)
	}
	return nil
}

// CheckOutputFiles checks that the run's output files can be written. It creates the data directory, and
// creates and removes a temporary file in each location. It returns an error, and changes nothing
// there, if the data directory has the files of another run or the history path is not a regular file.
func CheckOutputFiles(r *Run) error {
	if r.DataDir != "" {
		if err := os.MkdirAll(r.DataDir, 0o755); err != nil {
			return fmt.Errorf("data-dir: %s cannot be created: %w", r.DataDir, withoutPath(err))
		}
		if err := tryWrite(r.DataDir); err != nil {
			return fmt.Errorf("data-dir: %s cannot be written: %w", r.DataDir, withoutPath(err))
		}
		files, err := os.ReadDir(r.DataDir)
		if err != nil {
			return fmt.Errorf("data-dir: %s cannot be read: %w", r.DataDir, withoutPath(err))
		}
		for _, f := range files {
			if filepath.Ext(f.Name()) == ".db" {
				return fmt.Errorf("data-dir: %s contains %s from another run: want a directory without .db files", r.DataDir, f.Name())
			}
		}
	}
	if r.History != "" {
		if err := checkHistoryPath(r.History); err != nil {
			return err
		}
		if err := tryWrite(filepath.Dir(r.History)); err != nil {
			return fmt.Errorf("history: %s cannot be written: %w", r.History, withoutPath(err))
		}
	}
	return nil
}

// withoutPath returns the cause of a file error, without the operation and the path.
func withoutPath(err error) error {
	var p *fs.PathError
	if errors.As(err, &p) {
		return p.Err
	}
	return err
}

func tryWrite(dir string) error {
	f, err := os.CreateTemp(dir, ".simulate-*")
	if err != nil {
		return err
	}
	err = f.Close()
	return errors.Join(err, os.Remove(f.Name()))
}
