package lint

import (
	"slices"
	"strings"
)

// checkPublicPackages requires the root package's comment to link to every package of the module that the examples
// import. That comment lists the packages on which a program can rely.
func checkPublicPackages(m *Module) []Finding {
	root := slices.IndexFunc(m.Packages, func(p *Package) bool { return p.Dir == "." })
	if root < 0 {
		return nil
	}
	var overview string
	for _, f := range m.Packages[root].Files {
		overview += text(f.AST.Doc)
	}
	var out []Finding
	for _, p := range m.Packages {
		if !under(p.Dir, "examples") {
			continue
		}
		for _, f := range p.Files {
			for spec, importPath := range imports(f) {
				dir, own := m.within(importPath)
				if own && !under(dir, "examples") && !strings.Contains(overview, "["+importPath+"]") {
					out = append(out, m.at(spec.Pos(), "imports "+dir+", which the root package does not list", "list it there, or use a package that is listed"))
				}
			}
		}
	}
	return out
}
