package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	messagePackage = "interleave/internal/base/message"
	webEntryPoint  = "cmd/webworker"
)

// commandLineText are the packages and files that the web UI links, but whose flags it either never shows or shows
// as part of a command.
var commandLineText = zone{
	// These write commands.
	"cmd/internal/weblink", "reports/analysis/runset/command.go", "experiments/tune/report.go", "sim/spec/command.go",
	// These write the terminal's reports. The web UI shows the document of a page instead, and a schedule's report verbatim.
	"course/exercise", "reports/render/changes", "reports/internal/details", "reports/render/suggest", "reports/timeline",
	"reports/render/summary/budget.go", "reports/render/summary/fixes.go", "reports/render/summary/hints.go", "reports/render/summary/limits.go",
	"reports/render/summary/sentences.go", "reports/render/summary/starvation.go",
	// These answer simulate schedule. The web UI calls course.Input.Run instead.
	"course/request.go", "course/solve.go", "course/solvesql.go",
	"course/render/diagrams.go", "course/render/render.go", "course/render/sessions.go",
	// These document flags, metrics and columns for the command line's help.
	"reports/result/fields.go", "reports/result/metrics.go",
	// These concern files that the web UI cannot read or write.
	"reports/result/note/stored.go", "sim/pool/pool.go", "sim/pool/store", "workloads/ycsbfile.go", "workloads/ycsbignored.go",
}

// literalFlag matches a flag in a sentence. A flag in a quoted command does not count.
var (
	literalFlag   = regexp.MustCompile(`(^|[ (])--[a-z%][a-z-]*|(\w |\()--$`)
	quotedCommand = regexp.MustCompile(`simulate [a-z]+ ('[^']*' )?--.*|var\(--`)
)

// checkFlags finds flags that are written as text in the packages that the web UI links.
func checkFlags(m *Module) []Finding {
	var out []Finding
	for _, p := range m.importedBy(webEntryPoint) {
		for _, f := range p.Files {
			if commandLineText.holds(f.Name) || "interleave/"+p.Dir == messagePackage {
				continue
			}
			ast.Inspect(f.AST, func(n ast.Node) bool {
				if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING {
					text, _ := strconv.Unquote(lit.Value)
					if flag := literalFlag.FindString(quotedCommand.ReplaceAllString(text, "")); flag != "" {
						out = append(out, m.at(lit.Pos(), "the literal flag "+flag[strings.Index(flag, "--"):], "pass message.Setting or message.Option as an argument of the format"))
					}
				}
				return !isForCommandLine(p, n)
			})
		}
	}
	return out
}

// isForCommandLine reports whether n is text that only the command line shows: a call of message.CommandLineOnly, or
// the help of anything other than a setting or a protocol.
func isForCommandLine(p *Package, n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		return calleeName(p, n) == messagePackage+".CommandLineOnly"
	case *ast.KeyValueExpr:
		key, ok := n.Key.(*ast.Ident)
		if !ok || key.Name != "Help" && key.Name != "Deprecated" || p.Info.Uses[key] == nil {
			return false
		}
		return !slices.Contains([]string{"interleave/sim/spec", "interleave/txnproto"}, p.Info.Uses[key].Pkg().Path())
	}
	return false
}

// importedBy returns the package in dir and those of the module that it imports, directly or not.
func (m *Module) importedBy(dir string) []*Package {
	found := map[string]*Package{}
	var visit func(dir string)
	visit = func(dir string) {
		i := slices.IndexFunc(m.Packages, func(p *Package) bool { return p.Dir == dir })
		if i < 0 || found[dir] != nil {
			return
		}
		found[dir] = m.Packages[i]
		for _, f := range m.Packages[i].Files {
			for _, importPath := range imports(f) {
				if to, own := m.within(importPath); own {
					visit(to)
				}
			}
		}
	}
	visit(dir)
	return slices.Collect(maps.Values(found)) // order: Check sorts the findings
}

// checkLostReferences finds messages that package fmt formats, which keeps only their text.
func checkLostReferences(m *Module) []Finding {
	return m.findInCalls(func(p *Package, _ *File, call *ast.CallExpr) (what, instead string) {
		isMessage := func(arg ast.Expr) bool { return typeName(p.Info, arg) == messagePackage+".Message" }
		if name := calleeName(p, call); strings.HasPrefix(name, "fmt.") && slices.ContainsFunc(call.Args, isMessage) {
			return name + " drops the references of a message", "use message.Sprintf or message.Errorf, or call String"
		}
		return "", ""
	})
}

// textReaders may inspect finished text, because it has no typed form.
var textReaders = zone{
	"internal/base/input/yamlfile",    // the errors of the YAML library
	"internal/base/message/errors.go", // the text of fmt.Errorf around a wrapped error
	"reports/result/note/stored.go",   // the notes of older results and of other modules
	"reports/render/label/runs.go",    // the explanation of a verdict, which older results begin with its name
	"sim/spec/notes.go",               // the errors of other modules' workloads
	"tools",                           // the errors of real servers
}

var stringSearch = regexp.MustCompile(`^strings\.(Contains|Count|Cut|Has|Index|LastIndex|Replace|Split|TrimPrefix|TrimSuffix)`)

// isSearch reports whether a call searches or rewrites a string.
func isSearch(p *Package, call *ast.CallExpr) bool {
	sel, ok := call.Fun.(*ast.SelectorExpr)
	return ok && (stringSearch.MatchString(calleeName(p, call)) || slices.Contains([]string{"regexp.Regexp", "strings.Replacer"}, typeName(p.Info, sel.X)))
}

// checkSearches finds code that searches or rewrites the text of an error, a message, a note or a verdict.
func checkSearches(m *Module) []Finding {
	return m.findInCalls(func(p *Package, f *File, call *ast.CallExpr) (what, instead string) {
		finished := func(arg ast.Expr) bool { return isFinishedText(p.Info, arg) }
		if isSearch(p, call) && slices.ContainsFunc(call.Args, finished) && !textReaders.holds(f.Name) {
			return "finished text is searched or rewritten", "decide by a typed value, such as errors.As or the kind of a note"
		}
		return "", ""
	})
}

// finishedText has the fields and methods that hold text for the reader, by the name of their type.
var finishedText = map[string][]string{
	messagePackage + ".Message":           {"String"},
	"interleave/reports/result/note.Note": {"Text"},
	"interleave/reports/result.Result":    {"Why", "Unsteady"},
}

func isFinishedText(info *types.Info, e ast.Expr) bool {
	call, isCall := e.(*ast.CallExpr)
	if isCall {
		e = call.Fun
	}
	sel, ok := e.(*ast.SelectorExpr)
	return ok && (isCall && sel.Sel.Name == "Error" || slices.Contains(finishedText[typeName(info, sel.X)], sel.Sel.Name))
}

// findInCalls applies check to each call outside the tests. check returns "" for a call that it accepts.
func (m *Module) findInCalls(check func(*Package, *File, *ast.CallExpr) (what, instead string)) []Finding {
	var out []Finding
	for _, p := range m.Packages {
		for _, f := range p.Files {
			for n := range ast.Preorder(f.AST) {
				if call, ok := n.(*ast.CallExpr); ok {
					if what, instead := check(p, f, call); what != "" {
						out = append(out, m.at(call.Pos(), what, instead))
					}
				}
			}
		}
	}
	return out
}

// typeName returns the full name of the type of e, or of the type that it points to.
func typeName(info *types.Info, e ast.Expr) string {
	t := types.Unalias(info.TypeOf(e))
	if pointer, ok := t.(*types.Pointer); ok {
		t = types.Unalias(pointer.Elem())
	}
	return types.TypeString(t, nil)
}
