package lint

import (
	"bytes"
	"path"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
)

// checkDependencies requires CONTRIBUTING.md to name each direct dependency in go.mod, by the last element of its path.
func checkDependencies(m *Module) (out []Finding) {
	texts := map[string][]byte{}
	for _, t := range m.Texts {
		texts[t.Name] = t.Data
	}
	file, err := modfile.Parse("go.mod", texts["go.mod"], nil)
	if err != nil {
		return []Finding{{File: "go.mod", Line: 1, What: err.Error(), Instead: "correct it"}}
	}
	_, table, _ := bytes.Cut(texts["CONTRIBUTING.md"], []byte("| Module | Purpose |"))
	for _, r := range file.Require {
		unversioned, _, _ := module.SplitPathVersion(r.Mod.Path)
		if !r.Indirect && !bytes.Contains(table, []byte(path.Base(unversioned))) {
			out = append(out, Finding{
				File: "go.mod", Line: r.Syntax.Start.Line,
				What: r.Mod.Path + " is not in the table of dependencies", Instead: "give its purpose in CONTRIBUTING.md",
			})
		}
	}
	return out
}
