package reports

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/sql/sqlpack"
)

// sqlFiles maps a value of the setting sql-files, the only one that holds file contents, to its
// files by name. Keys are escaped by input.Printable, after which a value cannot be unpacked.
type sqlFiles map[string]map[string]string

func sqlFilesOf(results []*Result) sqlFiles {
	files := sqlFiles{}
	for _, r := range results {
		pack := r.Setting(sqlpack.Setting)
		if key := input.Printable(pack); files[key] == nil {
			files[key] = sqlpack.Unpack(pack)
		}
	}
	return files
}

// changes names the files that differ between two values of the setting.
func (f sqlFiles) changes(before, after string) []string {
	old, new := f[input.Printable(before)], f[input.Printable(after)]
	all := map[string]string{}
	maps.Copy(all, old)
	maps.Copy(all, new)
	var changes []string
	for _, name := range slices.Sorted(maps.Keys(all)) {
		was, inOld := old[name]
		is, inNew := new[name]
		file := "file " + input.Printable(name)
		switch {
		case !inOld:
			changes = append(changes, file+" added")
		case !inNew:
			changes = append(changes, file+" removed")
		case was != is:
			changes = append(changes, file+" changed")
		}
	}
	return changes
}

// sqlChecksum stands for the setting in the names of runs that differ only in their SQL text.
func sqlChecksum(pack string) string {
	sum := sha256.Sum256([]byte(input.Printable(pack)))
	return fmt.Sprintf("sha256:%x", sum[:4])
}
