package lint

import (
	"go/ast"
	"slices"
	"strconv"
	"strings"
)

// layers has the top-level folders, from the lowest to the highest. A folder may import those of lower layers, and no other
// folder of its own layer.
var layers = [][]string{
	{"internal", "."},
	{"txnproto"},
	{"nodes", "workloads"},
	{"reports"},
	{"sim"},
	{"experiments"},
	{"course"},
	{"cmd"},
	{"examples", "scripts", "tools"},
}

// commitSuite is the one exception. It tests a commit protocol on the whole cluster, so it may import what sim may, and sim.
const commitSuite = "txnproto/commit/conformance"

// layerOf returns the top-level folder of dir, and its index in layers or -1.
func layerOf(dir string) (folder string, layer int) {
	folder, _, _ = strings.Cut(dir, "/")
	return folder, slices.IndexFunc(layers, func(folders []string) bool { return slices.Contains(folders, folder) })
}

// againstLayers says why the layers forbid that from imports to, or returns "".
func againstLayers(from, to string) string {
	if from == commitSuite {
		from = "sim"
	}
	fromFolder, fromLayer := layerOf(from)
	toFolder, toLayer := layerOf(to)
	switch {
	case toLayer > fromLayer:
		return toFolder + " is in a higher layer than " + fromFolder
	case toLayer == fromLayer && toFolder != fromFolder:
		return fromFolder + " and " + toFolder + " are in the same layer and must not import each other"
	default:
		return ""
	}
}

func checkLayers(m *Module) []Finding {
	out := checkImports(m, againstLayers)
	for _, p := range m.Packages {
		if _, layer := layerOf(p.Dir); layer < 0 && len(p.Files) > 0 {
			out = append(out, m.at(p.Files[0].AST.Package, "package "+p.Dir+" has no layer", "move it, or add its folder to tools/lint/layers.go"))
		}
	}
	return out
}

// checkImports finds the imports within the module to which a rule objects.
func checkImports(m *Module, objection func(from, to string) string) (out []Finding) {
	for _, p := range m.Packages {
		for _, f := range p.Files {
			for spec, importPath := range imports(f) {
				to, own := m.within(importPath)
				if !own {
					continue
				}
				if why := objection(p.Dir, to); why != "" {
					out = append(out, m.at(spec.Pos(), "imports "+to+": "+why, "move what is shared, or let "+p.Dir+" declare the interface it needs"))
				}
			}
		}
	}
	return out
}

// imports yields a file's import specs with their unquoted paths.
func imports(f *File) func(yield func(*ast.ImportSpec, string) bool) {
	return func(yield func(*ast.ImportSpec, string) bool) {
		for _, spec := range f.AST.Imports {
			if p, err := strconv.Unquote(spec.Path.Value); err == nil && !yield(spec, p) {
				return
			}
		}
	}
}
