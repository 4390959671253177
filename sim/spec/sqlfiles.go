package spec

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/sql/sqltext"
	"interleave/workloads/pgbench"
)

// setSQL names files of SQL, and takes their texts into the spec: a run depends on them, and is the
// same where the files are not. Those that came with a spec file are not read again.
func (s *Spec) setSQL(f *Field, value string, by source, more bool) error {
	if err := s.packSQL(f.Name, value, by); err != nil {
		return fmt.Errorf("%s: %w", f.Name, err)
	}
	if g, ok := s.given["workload"]; !ok || g.by < by { // by nobody in so many words: who names another goes before
		s.given["workload"] = given{values: []string{pgbench.Name}, by: by - 1}
	}
	return s.give(f.Name, f.Name, []string{value}, by, more)
}

// packSQL adds the files that a setting names to those that the spec carries.
func (s *Spec) packSQL(setting, value string, by source) error {
	texts := map[string]string{}
	if g, ok := s.given[pgbench.FilesName]; ok {
		texts = pgbench.Unpack(g.values[0])
	}
	names, err := sqlFileNames(setting, value, func(name string) bool { return texts[name] != "" || s.isFile(name) })
	if err != nil {
		return err
	}
	changed := false
	for _, name := range names {
		if text, stored := texts[name]; stored && by == byFile {
			if sqltext.EndsInComment(text) {
				return fmt.Errorf("%s: unterminated comment in the embedded SQL (version 0.2 truncated files at lines that begin with ====): remove %s to read the files again", name, pgbench.FilesName)
			}
			continue
		}
		delete(texts, name)
		room := int64(sqltext.MaxBytes)
		for _, text := range texts { // order: a sum
			room -= int64(len(text))
		}
		if texts[name], err = s.readSQL(name, room); err != nil {
			return err
		}
		changed = true
	}
	if changed {
		s.given[pgbench.FilesName] = given{values: []string{pgbench.Pack(slices.Sorted(maps.Keys(texts)), texts)}, by: by}
	}
	return nil
}

// sqlFileNames lists the files that a setting names, without the built-in ones.
func sqlFileNames(setting, value string, exists func(string) bool) ([]string, error) {
	if setting == pgbench.SchemaName {
		return pgbench.Files(setting, value)
	}
	files, err := pgbench.FindFiles(value, exists)
	var names []string
	for _, f := range files {
		if _, builtin := pgbench.Builtin(f.Name); !builtin {
			names = append(names, f.Name)
		}
	}
	return names, err
}

// readSQL returns the text of a file of at most room bytes. Plain UTF-8 keeps its line endings until
// the workload reads it, because stored runs are named after these bytes.
func (s *Spec) readSQL(name string, room int64) (string, error) {
	f, err := s.open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	var raw strings.Builder
	text, err := input.Read(name, io.TeeReader(f, &raw), room)
	if large, ok := errors.AsType[*input.TooLargeError](err); ok {
		large.Limit = sqltext.MaxBytes
		return "", fmt.Errorf("%s: the SQL files together are %w", name, large)
	}
	if strings.ReplaceAll(raw.String(), "\r\n", "\n") == string(text) {
		return raw.String(), err
	}
	return string(text), err
}
