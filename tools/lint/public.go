package lint

import (
	"slices"
	"strings"
)

// compatibilityPhrase marks the comment of a public package that new programs should not import.
const compatibilityPhrase = "kept for compatibility"

// checkPublicPackages requires every importable package to be in exactly one of two groups: those
// that the root package's comment links to, and those whose own comment has compatibilityPhrase.
func checkPublicPackages(m *Module) []Finding {
	root := slices.IndexFunc(m.Packages, func(p *Package) bool { return p.Dir == "." })
	if root < 0 {
		return nil
	}
	overview := packageComment(m.Packages[root])
	var out []Finding
	for _, p := range m.Packages {
		if !importable(p) {
			continue
		}
		listed := strings.Contains(overview, "["+m.Path+"/"+p.Dir+"]")
		kept := strings.Contains(packageComment(p), compatibilityPhrase)
		switch at := p.Files[0].AST.Package; {
		case listed && kept:
			out = append(out, m.at(at, "the root package lists "+p.Dir+", which is "+compatibilityPhrase, "remove one of the two statements"))
		case !listed && !kept:
			out = append(out, m.at(at, "the root package does not list "+p.Dir,
				"list it there, move it under internal, or say that it is "+compatibilityPhrase+" and what to use instead"))
		}
	}
	return out
}

// otherModules are not part of the simulator's API.
var otherModules = zone{"examples", "tools"}

// importable reports whether p is a package below the root that another module can import.
func importable(p *Package) bool {
	return p.Dir != "." && len(p.Files) > 0 && p.Files[0].AST.Name.Name != "main" &&
		!otherModules.holds(p.Dir) && !slices.Contains(strings.Split(p.Dir, "/"), "internal")
}

// packageComment returns the comment of p on one line.
func packageComment(p *Package) string {
	var words []string
	for _, f := range p.Files {
		words = append(words, strings.Fields(text(f.AST.Doc))...)
	}
	return strings.Join(words, " ")
}
