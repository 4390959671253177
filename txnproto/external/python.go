package external

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

func pythonInterpreters() []string {
	if runtime.GOOS == "windows" { // python3 is often only a link to the Microsoft Store.
		return []string{"py", "python", "python3"}
	}
	return []string{"python3", "python"}
}

// pythonModules are the files of the library, each after those that it imports. Each is passed in an environment variable,
// so that nothing is written to disk. Windows limits a variable to 32,767 characters.
var pythonModules = append(slices.Clip(pythonServer), "interleave_channel", "interleave_process")

// pythonServer are the modules that a browser has too.
var pythonServer = []string{"interleave", "interleave_loader", "interleave_tracer", "interleave_server"}

// pythonBootstrap takes the names of the modules and two time limits. It is one line, for interpreters behind a batch file.
const pythonBootstrap = `import os, sys; sys.path[:] = filter(None, sys.path); ` +
	`sys.version_info < (3, 9) and sys.exit(print("error this is Python {}.{}: want 3.9 or later".format(*sys.version_info))); ` +
	`[exec(compile(os.environ.pop(name.upper() + "_PY"), "<interleave>", "exec"), vars(sys.modules.setdefault(name, type(sys)(name)))) ` +
	`for name in %q.split()]; sys.modules["interleave_process"].main(sys.argv[1], %v, %v)`

// pythonCommand keeps the working directory off the import path, where a file could hide a module of the standard library.
// The bootstrap removes it, but Python 3.13 imports modules even earlier, and every version does so from PYTHONPATH. The
// loader restores that path for the protocol's own imports.
func (p *program) pythonCommand() (*exec.Cmd, error) {
	interpreter, err := p.tool()
	if err != nil {
		return nil, err
	}
	bootstrap := fmt.Sprintf(pythonBootstrap, strings.Join(pythonModules, " "), librarySeconds(libraryCallLimit), librarySeconds(libraryStartLimit))
	cmd := exec.Command(interpreter, "-B", "-c", bootstrap, p.file())
	var given string
	if p.workspace == nil {
		given = os.Getenv("PYTHONPATH")
	}
	elsewhere := slices.DeleteFunc(filepath.SplitList(given), func(dir string) bool { return sameFile(cmp.Or(dir, "."), ".") })
	cmd.Env = append(cmd.Env, "PYTHONSAFEPATH=1", "PYTHONPATH="+strings.Join(elsewhere, string(filepath.ListSeparator)), "INTERLEAVE_PYTHONPATH="+given)
	for _, name := range pythonModules {
		cmd.Env = append(cmd.Env, strings.ToUpper(name)+"_PY="+libraryFile(name+".py"))
	}
	return cmd, nil
}
