package lint

import "go/ast"

// processOwners may change their process: the programs, and the package that sim.TuneProcess enables.
var processOwners = zone{
	"cmd/simulate", "cmd/webworker", "examples", "scripts", "tools",
	"internal/base/process", "internal/base/memory", "internal/testutil",
}

// shuffleFile has Bubble.Shuffle, which a test calls in order to change GOMAXPROCS.
const shuffleFile = "internal/kernel/vtime/shuffle.go"

// processCalls are the functions that affect the whole process.
var processCalls = map[string]bool{
	"runtime.GC": true, "runtime.GOMAXPROCS": true, "runtime.SetDefaultGOMAXPROCS": true,
	"runtime/debug.SetGCPercent": true, "runtime/debug.SetMemoryLimit": true, "runtime/debug.FreeOSMemory": true,
	"runtime/debug.SetMaxStack": true, "runtime/debug.SetMaxThreads": true, "runtime/debug.SetTraceback": true,
	"os.Setenv": true, "os.Unsetenv": true, "os.Clearenv": true, "os.Chdir": true, "os.Exit": true,
	"os/signal.Notify": true, "os/signal.NotifyContext": true, "os/signal.Ignore": true, "os/signal.Reset": true,
	"log.SetOutput": true, "log.SetFlags": true, "log.SetPrefix": true, "log/slog.SetDefault": true,
	"syscall.Madvise": true, "syscall.Setrlimit": true, "syscall.Umask": true,
}

// checkProcessCalls finds library code that changes the process of the program that imports it.
func checkProcessCalls(m *Module) []Finding {
	var out []Finding
	for _, p := range m.Packages {
		for _, f := range p.Files {
			if processOwners.holds(p.Dir) || f.Name == shuffleFile {
				continue
			}
			ast.Inspect(f.AST, func(n ast.Node) bool {
				if id, ok := n.(*ast.Ident); ok {
					if name := fullName(p.Info.Uses[id]); processCalls[name] {
						out = append(out, m.at(id.Pos(), "a library package uses "+name, "leave it to the command, or to internal/base/process"))
					}
				}
				return true
			})
		}
	}
	return out
}
