package spec

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// placeFiles gives each of several runs files of its own.
func placeFiles(runs []Run) {
	if len(runs) < 2 {
		return
	}
	for i := range runs {
		r := &runs[i]
		name := fmt.Sprintf("%02d-%s", i+1, r.Slug())
		if r.DataDir != "" {
			r.DataDir = filepath.Join(r.DataDir, name)
		}
		if r.History != "" {
			ext := filepath.Ext(r.History)
			if ext == filepath.Base(r.History) {
				ext = "" // a hidden file's name
			}
			r.History = strings.TrimSuffix(r.History, ext) + "-" + name + ext
		}
	}
}

// CheckFiles reports whether the places where the runs of s leave files can be written,
// as each run's CheckFiles does. Of several runs, none writes the file that the history
// was to go to, but one beside it: what is there would be taken for one of theirs, and is
// refused.
func (s *Spec) CheckFiles(runs []Run) error {
	if name := s.Get("history"); name != "" && len(runs) > 1 {
		if err := mustBeFile(name); err != nil {
			return err
		}
		if _, err := os.Lstat(name); err == nil {
			return fmt.Errorf("history: %s already exists and would not be updated, because the %d runs write separate files, starting with %s: want another name",
				name, len(runs), runs[0].History)
		}
	}
	for i := range runs {
		if err := runs[i].CheckFiles(); err != nil {
			return err
		}
	}
	return nil
}

// mustBeFile refuses a history's name that is taken by something else than a file: the
// complete history takes the place of what is there, and that must not be a directory,
// nor a device such as /dev/full.
func mustBeFile(name string) error {
	if name == "-" {
		return errors.New("history: - is not allowed, because results go to standard output: want a file name")
	}
	if at, err := os.Stat(name); err == nil && !at.Mode().IsRegular() {
		return fmt.Errorf("history: %s is not a regular file: want a regular file or a new name", name)
	}
	return nil
}

// CheckFiles reports whether the places where the run leaves files can be
// written, by doing so: it makes the data directory and a file in each place,
// which it removes. What another run has left in the data directory is not
// touched, and neither is what is no file where the history shall be.
func (r *Run) CheckFiles() error {
	if r.DataDir != "" {
		if err := os.MkdirAll(r.DataDir, 0o755); err != nil {
			return fmt.Errorf("data-dir: %s cannot be created: %w", r.DataDir, cause(err))
		}
		if err := tryWrite(r.DataDir); err != nil {
			return fmt.Errorf("data-dir: %s cannot be written: %w", r.DataDir, cause(err))
		}
		files, err := os.ReadDir(r.DataDir)
		if err != nil {
			return fmt.Errorf("data-dir: %s cannot be read: %w", r.DataDir, cause(err))
		}
		for _, f := range files {
			if filepath.Ext(f.Name()) == ".db" {
				return fmt.Errorf("data-dir: %s contains %s from another run: want a directory without .db files", r.DataDir, f.Name())
			}
		}
	}
	if r.History != "" {
		if err := mustBeFile(r.History); err != nil {
			return err
		}
		if err := tryWrite(filepath.Dir(r.History)); err != nil {
			return fmt.Errorf("history: %s cannot be written: %w", r.History, cause(err))
		}
	}
	return nil
}

// cause is what went wrong with a file, without the name that was tried.
func cause(err error) error {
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
