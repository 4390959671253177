package lint

import (
	"go/types"
	"regexp"
	"slices"
)

// narrated are the packages whose comments lead a reader through the code by name.
var narrated = []string{"nodes", "nodes/internal/host", "sim", clients, isolationChecker, "txnproto/engine/wire"}

// memberName matches a name such as attempt.advance that is not the end of a path or of a longer name.
var memberName = regexp.MustCompile(`(?:^|[^\w./])(\w+)\.(\w+)`)

// checkCommentNames finds comments that name a field or method that a type of their package does not have.
func checkCommentNames(m *Module) []Finding {
	var out []Finding
	for _, p := range m.Packages {
		if !slices.Contains(narrated, p.Dir) {
			continue
		}
		declared, packages := typesOf(p)
		for _, f := range p.Files {
			for _, group := range f.AST.Comments {
				for _, comment := range group.List {
					for _, match := range memberName.FindAllStringSubmatch(comment.Text, -1) {
						t, member := declared[match[1]], match[2]
						if t == nil || member == "go" || member == "md" || packages[match[1]] {
							continue
						}
						if found, _, _ := types.LookupFieldOrMethod(t.Type(), true, t.Pkg(), member); found == nil {
							out = append(out, m.at(comment.Pos(), t.Name()+" has no field or method "+member, "use the current name"))
						}
					}
				}
			}
		}
	}
	return out
}

// typesOf returns the top-level types of p, and the names of the packages that it imports.
func typesOf(p *Package) (declared map[string]*types.TypeName, packages map[string]bool) {
	declared, packages = map[string]*types.TypeName{}, map[string]bool{}
	for _, object := range p.Info.Defs { // order: fills maps
		if t, ok := object.(*types.TypeName); ok && t.Parent() == t.Pkg().Scope() {
			declared[t.Name()] = t
			for _, imported := range t.Pkg().Imports() {
				packages[imported.Name()] = true
			}
		}
	}
	return declared, packages
}
