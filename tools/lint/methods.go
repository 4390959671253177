package lint

import (
	"fmt"
	"go/ast"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// maxMethods is how many methods a type may declare. Promoted methods do not count, nor do released
// ones, which cannot be removed.
const maxMethods = 50

// parsers are exempt: recursive descent has a method for each rule of the grammar.
var parsers = []string{"internal/sql/sqlgrammar.parser", "internal/course/schedule.parser"}

func checkMethods(m *Module) []Finding {
	var out []Finding
	released := releasedMethods(m)
	for _, p := range m.Packages {
		for _, f := range p.Files {
			for node := range ast.Preorder(f.AST) {
				spec, ok := node.(*ast.TypeSpec)
				if !ok || p.Info.Defs[spec.Name] == nil || slices.Contains(parsers, p.Dir+"."+spec.Name.Name) {
					continue
				}
				t, ok := p.Info.Defs[spec.Name].Type().(*types.Named)
				if !ok {
					continue
				}
				count := 0
				for method := range t.Methods() {
					if !released[spec.Name.Name+"."+method.Name()] {
						count++
					}
				}
				if count > maxMethods {
					out = append(out, m.at(spec.Pos(), fmt.Sprintf("%s has %d methods, more than %d", spec.Name.Name, count, maxMethods),
						"split it into types that each have one job and their own state"))
				}
			}
		}
	}
	return out
}

var (
	snapshotPackage = regexp.MustCompile(`(?m)^-- \S+ --$`)
	snapshotMethod  = regexp.MustCompile(`(?m)^func \(\*?([A-Z]\w*)\) (\w+)\(`)
)

// releasedMethods returns "Type.Method" for the importable packages of apicheck's snapshots. It omits
// the package, since a released type may have moved behind an alias.
func releasedMethods(m *Module) map[string]bool {
	released := map[string]bool{}
	snapshots, _ := filepath.Glob(filepath.Join(m.Root, "tools/apicheck/released/*.txtar"))
	for _, name := range snapshots {
		text, _ := os.ReadFile(name) // the methods of an unreadable snapshot count
		packages := snapshotPackage.Split(string(text), -1)[1:]
		for i, header := range snapshotPackage.FindAllString(string(text), -1) {
			if strings.Contains(header, "/internal/") {
				continue
			}
			for _, match := range snapshotMethod.FindAllStringSubmatch(packages[i], -1) {
				released[match[1]+"."+match[2]] = true
			}
		}
	}
	return released
}
