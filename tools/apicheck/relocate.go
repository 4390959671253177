package main

import (
	"bytes"
	"go/types"
	"path"
	"strconv"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/txtar"
)

// relocate returns the snapshot with the paths that its internal packages have in current.
// Another module cannot spell such a path, so a move is compatible although exported signatures
// mention the package. A package is matched by its name, if that is unique.
func relocate(snapshot []byte, current *apidiff.Module) []byte {
	byName := map[string][]*types.Package{}
	for _, p := range current.Packages {
		if isInternal(p) {
			byName[p.Name()] = append(byName[p.Name()], p)
		}
	}
	archive := txtar.Parse(snapshot)
	for i, moved := range archive.Files {
		now := byName[path.Base(moved.Name)]
		if len(now) != 1 || !strings.Contains(moved.Name, "/internal/") {
			continue
		}
		archive.Files[i].Name = now[0].Path()
		from, to := []byte(strconv.Quote(moved.Name)), []byte(strconv.Quote(now[0].Path()))
		for j, f := range archive.Files {
			archive.Files[j].Data = bytes.ReplaceAll(f.Data, from, to)
		}
	}
	return txtar.Format(archive)
}
