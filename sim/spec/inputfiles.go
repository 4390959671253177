package spec

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// resolve returns the path to open for an input file that a setting names. In a spec file, a
// relative name refers to the spec's directory. A file of that name in the working directory
// takes precedence, because earlier releases looked only there. A spec written on Windows may
// separate directories with backslashes.
func (s *Spec) resolve(name string) string {
	if s.loading == "" || filepath.IsAbs(name) {
		return name
	}
	beside := filepath.Join(filepath.Dir(s.loading), name)
	here, err := os.Stat(name)
	if err != nil {
		if _, err := os.Stat(beside); err != nil && strings.Contains(name, `\`) {
			return s.resolve(strings.ReplaceAll(name, `\`, "/"))
		}
		return beside
	}
	if there, err := os.Stat(beside); err == nil && !os.SameFile(here, there) {
		s.note(fmt.Sprintf("%s is read from the working directory, although %s also exists", name, beside))
	}
	return name
}

func (s *Spec) isFile(name string) bool {
	var info fs.FileInfo
	var err error
	if s.Files != nil {
		info, err = fs.Stat(s.Files, name)
	} else {
		info, err = os.Stat(s.resolve(name))
	}
	return err == nil && !info.IsDir()
}

// open opens a file that a setting names.
func (s *Spec) open(name string) (fs.File, error) {
	if s.Files != nil {
		return s.Files.Open(name)
	}
	return os.Open(s.resolve(name))
}
