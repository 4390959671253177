package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/internal/base/shell"
	"interleave/reports/finding"
	"interleave/reports/render/suggest"
	"interleave/reports/result/note"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// program describes a custom build of the command, in another module. The standard command cannot
// repeat the runs of such a build. The zero value describes the standard command.
type program struct {
	pkg        string          // import path of the main package
	name       string          // file name of the executable
	invocation suggest.Program // how the user starts it
}

// isCustom reports whether the main package is in another module.
func isCustom(info *debug.BuildInfo) bool {
	return info != nil && info.Path != "" && info.Main.Path != registry.Module && !strings.HasPrefix(info.Path, registry.Module+"/")
}

func thisProgram() program {
	info, _ := debug.ReadBuildInfo()
	p := programOf(info, os.Args[0])
	p.invocation.OneLine, p.invocation.GivenPaths = shell.OnWindows, true
	return p
}

// goRunPath matches the executables of go run, which are temporary or in the build cache.
var goRunPath = lazyregexp.New(`/go-build\d+/b\d+/exe/[^/]+$|/[0-9a-f]{64}-d/[^/]+$`)

func programOf(info *debug.BuildInfo, arg0 string) program {
	if !isCustom(info) {
		return program{}
	}
	p := program{pkg: info.Path, name: strings.TrimSuffix(filepath.Base(arg0), ".exe")}
	p.invocation.Invocation = shell.Executable(arg0)
	if p.pkg == "command-line-arguments" { // It was built from a list of files.
		p.pkg = "."
	}
	if goRunPath().MatchString(filepath.ToSlash(arg0)) {
		p.invocation.Invocation = "go run " + p.pkg
	}
	return p
}

// applyExtensions is called before the command c runs. It reports the built-ins that extensions
// replace, and makes completion scripts apply to this executable.
func applyExtensions(env *environment, c *cobra.Command) {
	switch {
	case c.HasParent() && c.Parent().Name() == "completion":
		if env.program.name != "" {
			c.Root().Use = env.program.name
		}
	case c.Name() == pool.WorkerCommand, c.Name() == cobra.ShellCompRequestCmd:
	default:
		for _, e := range registry.Extensions() {
			if e.Replaces {
				env.note(finding.Note(finding.ReplacesBuiltIn, note.Args{Subject: e.Title(), Detail: e.Package}).Text)
			}
		}
	}
}

// writePackage names the package that registered a protocol or workload, unless it is built in.
func writePackage(w io.Writer, kind registry.Kind, name string) {
	if e, ok := registry.Extended(kind, name); ok && protofile.Named(name) == nil {
		describe(w, "%s: ", "package", e.Package)
	}
}

const webUILimit = "the static web UI has only built-in protocols and workloads"

// checkExtensionsForStaticSite returns an error if an extension replaces a built-in, whose name would
// then mean something else in WebAssembly.
func checkExtensionsForStaticSite(env *environment) error {
	all := registry.Extensions()
	if i := slices.IndexFunc(all, func(e registry.Extension) bool { return e.Replaces }); i >= 0 {
		return badf("serve: %s, but %s %s is replaced: want a build of simulate without %s", webUILimit, all[i].Kind, all[i].Name, all[i].Package)
	}
	if len(all) > 0 {
		env.note(webUILimit)
	}
	return nil
}

// noteExtensionsInLink warns that the static web UI cannot open a link to runs that use an extension.
func noteExtensionsInLink(env *environment, runs []spec.Run) {
	for i := range runs {
		if f := protofile.Named(runs[i].Protocol); f != nil {
			env.note(fmt.Sprintf("%s: open this link with --link or with serve, and add --%s %s", webUILimit, protofile.Flag, f.Path))
			return
		}
		if used := runs[i].Policies().Extensions(runs[i].Get); len(used) > 0 {
			env.note(fmt.Sprintf("%s: open this link with --link, or with serve except on Windows, in a program that has %s", webUILimit, used[0].Package))
			return
		}
	}
}
