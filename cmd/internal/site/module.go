package site

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"interleave"
)

// supportScript is the Go toolchain's script that runs a WebAssembly module.
const supportScript = "wasm_exec.js"

// moduleFile is the packed WebAssembly module of the simulator, and editorModuleFile that of the editor's sandbox.
const moduleFile, editorModuleFile = "simulator.bin", pythonFolder + "/simulator.bin"

// addSimulator adds the WebAssembly modules, and the support script of their toolchain.
func addSimulator(ctx context.Context, files map[string][]byte) error {
	if _, err := exec.LookPath("go"); err != nil {
		return errors.New("go is not on the PATH: install Go, or use a release archive")
	}
	folder, err := os.MkdirTemp("", "interleave-page-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	if err := os.CopyFS(folder, interleave.Source()); err != nil {
		return err
	}
	modules, err := compile(ctx, folder)
	if err != nil {
		return err
	}
	packedEditor := make(chan []byte)
	go func() { packedEditor <- pack(modules[1]) }()
	files[moduleFile] = pack(modules[0])
	files[editorModuleFile] = <-packedEditor

	root, err := goCommand(ctx, folder, "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("go env GOROOT: %w", err)
	}
	files[supportScript], err = os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", supportScript))
	return err
}

// compile builds the source in folder, and returns the modules of the commands webworker and editor.
func compile(ctx context.Context, folder string) (modules [2][]byte, err error) {
	// The tag hashicorpmetrics selects a dependency of raft that compiles for js.
	// With -trimpath, the build cache is independent of the temporary directory.
	args := []string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-tags", "hashicorpmetrics"}
	// Inlining is left to the code that simulates. Elsewhere it only lengthens the download.
	for _, tree := range []string{"cmd", "course", "experiments", "reports/analysis", "reports/render", "sim/spec"} {
		args = append(args, "-gcflags=interleave/"+tree+"/...=-l")
	}
	c := goCommand(ctx, folder, append(args, "-o", ".", "./cmd/webworker/...")...)
	if said, err := c.CombinedOutput(); err != nil {
		return modules, fmt.Errorf("compiling the simulator to WebAssembly: %w\n%s", err, said)
	}
	if modules[0], err = os.ReadFile(filepath.Join(folder, "webworker")); err == nil {
		modules[1], err = os.ReadFile(filepath.Join(folder, "editor"))
	}
	return modules, err
}

// goCommand runs go for js/wasm in the module in dir, whose go.mod selects the toolchain.
// The user's workspace and flags are meant for other modules.
func goCommand(ctx context.Context, dir string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, "go", args...)
	c.Dir = dir
	c.Env = append(c.Environ(), "GOOS=js", "GOARCH=wasm", "GOWORK=off", "GOFLAGS=-mod=readonly", "GOTMPDIR="+dir)
	return c
}
