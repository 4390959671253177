package spec

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql/sqltext"
)

// setSQL assigns the names of SQL files, and embeds their contents in the spec, so that a run can be
// repeated without the files. Files that a spec file has embedded are not read again.
func (p *parser) setSQL(f *Field, value string, add bool) error {
	if err := p.packSQL(f.Name, value); err != nil {
		return fmt.Errorf("%s: %w", f.Name, err)
	}
	if g, ok := p.given["workload"]; !ok || g.source < p.source {
		// The workload is only implied, so an explicit one from the same source takes precedence.
		p.given["workload"] = assignment{values: []string{pgbench.Name}, source: p.source - 1}
	}
	return p.given.assign(f.Name, f.Name, []string{value}, p.source, add)
}

// packSQL adds the files that a setting names to those embedded in the spec.
func (p *parser) packSQL(setting, value string) error {
	texts := map[string]string{}
	if g, ok := p.given[pgbench.FilesName]; ok {
		texts = pgbench.Unpack(g.values[0])
	}
	names, err := sqlFileNames(setting, value, func(name string) bool { return texts[name] != "" || p.files.isFile(name) })
	if err != nil {
		return err
	}
	changed := false
	for _, name := range names {
		if text, stored := texts[name]; stored && p.source == fromSpecFile {
			if sqltext.EndsInComment(text) {
				return fmt.Errorf("%s: unterminated comment in the embedded SQL (version 0.2 truncated files at lines that begin with ====): remove %s to read the files again", name, pgbench.FilesName)
			}
			continue
		}
		delete(texts, name)
		remaining := int64(sqltext.MaxBytes)
		for _, text := range texts { // order: a sum does not depend on iteration order
			remaining -= int64(len(text))
		}
		if texts[name], err = p.files.readSQL(name, remaining); err != nil {
			return err
		}
		changed = true
	}
	if changed {
		p.given[pgbench.FilesName] = assignment{values: []string{pgbench.Pack(slices.Sorted(maps.Keys(texts)), texts)}, source: p.source}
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

// readSQL returns the text of a file of at most limit bytes. The line endings of a plain UTF-8 file are not
// normalized here, but later by the workload, because the names of stored runs are derived from these bytes.
func (in *inputFiles) readSQL(name string, limit int64) (string, error) {
	f, err := in.open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	var raw strings.Builder
	text, err := input.Read(name, io.TeeReader(f, &raw), limit)
	if large, ok := errors.AsType[*input.TooLargeError](err); ok {
		large.Limit = sqltext.MaxBytes
		return "", fmt.Errorf("%s: the SQL files together are %w", name, large)
	}
	if strings.ReplaceAll(raw.String(), "\r\n", "\n") == string(text) {
		return raw.String(), err
	}
	return string(text), err
}
