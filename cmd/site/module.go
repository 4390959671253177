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

// command is the package that runs in the browser.
const command = "interleave/cmd/webworker"

// supportScript is the Go toolchain's script that runs a WebAssembly module.
const supportScript = "wasm_exec.js"

// moduleFile is the packed WebAssembly module of the simulator.
const moduleFile = "simulator.bin"

// addSimulator adds the WebAssembly module of the simulator, and the support script of its toolchain.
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
	module, err := compile(ctx, folder)
	if err != nil {
		return err
	}
	files[moduleFile] = pack(module)

	root, err := goCommand(ctx, folder, "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("go env GOROOT: %w", err)
	}
	files[supportScript], err = os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", supportScript))
	return err
}

// compile builds the source in folder as a WebAssembly module.
func compile(ctx context.Context, folder string) ([]byte, error) {
	module := filepath.Join(folder, "simulator.wasm")
	// The tag hashicorpmetrics selects a dependency of raft that compiles for js.
	// With -trimpath, the build cache is independent of the temporary directory.
	c := goCommand(ctx, folder, "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-tags", "hashicorpmetrics", "-o", module, command)
	if said, err := c.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("compiling the simulator to WebAssembly: %w\n%s", err, said)
	}
	return os.ReadFile(module)
}

// goCommand runs go for js/wasm in the module in dir, whose go.mod selects the toolchain.
// The user's workspace and flags are meant for other modules.
func goCommand(ctx context.Context, dir string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, "go", args...)
	c.Dir = dir
	c.Env = append(c.Environ(), "GOOS=js", "GOARCH=wasm", "GOWORK=off", "GOFLAGS=-mod=readonly", "GOTMPDIR="+dir)
	return c
}
