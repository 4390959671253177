package spec

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/names"
)

// unknownName is the error for a name that no registry has.
func unknownName(field, name string, known []string) error {
	if known, ok := otherNames[strings.ToLower(name)]; ok && field == "protocol" {
		return fmt.Errorf("protocol: %q is unknown: want %s", name, known)
	}
	hint := names.Suggestion(name, known)
	return fmt.Errorf("%s: %q is unknown%s: want one of %s", field, name, hint, strings.Join(known, ", "))
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// otherNames are what people call the systems that protocols are named after.
var otherNames = map[string]string{
	"postgresql": "postgres", "pg": "postgres", "sqlite3": "sqlite", "mariadb": "innodb",
	"mvcc": "mvto, mv2pl, si or ssi, which all use MVCC", "no-wait": "2pl-nowait", "wait-die": "2pl-waitdie", "wound-wait": "2pl-woundwait",
	"mysql": "innodb, with --param innodb.innodb_snapshot_isolation=false",
}
