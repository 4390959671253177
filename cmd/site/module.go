package site

import (
	"bytes"
	"compress/gzip"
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

// addSimulator builds the simulator as WebAssembly, and adds it with what connects it to
// a browser.
func addSimulator(ctx context.Context, files map[string][]byte) error {
	program, support, err := compile(ctx)
	if err != nil {
		return err
	}
	// Hosts compress what they know to be WebAssembly, or do not. So the page unpacks it
	// itself, and its name tells no host to do anything with it.
	var packed bytes.Buffer
	w, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return err
	}
	if _, err := w.Write(program); err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	files["simulator.bin"] = packed.Bytes()
	files["wasm_exec.js"] = support
	return nil
}

// compile returns the WebAssembly module and the support script of its toolchain.
func compile(ctx context.Context) (program, support []byte, err error) {
	if _, err := exec.LookPath("go"); err != nil {
		return nil, nil, errors.New("go is not on the PATH: install Go, or use a release archive")
	}
	folder, err := os.MkdirTemp("", "interleave-page-")
	if err != nil {
		return nil, nil, err
	}
	defer os.RemoveAll(folder)
	if err := os.CopyFS(folder, interleave.Source()); err != nil {
		return nil, nil, err
	}
	module := filepath.Join(folder, "simulator.wasm")
	// With this tag, a module that raft brings along leaves out what no browser has.
	// With -trimpath, the build cache is independent of the temporary directory.
	build := goCommand(ctx, folder, "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-tags", "hashicorpmetrics", "-o", module, command)
	if said, err := build.CombinedOutput(); err != nil {
		return nil, nil, fmt.Errorf("compiling the simulator to WebAssembly: %w\n%s", err, said)
	}
	if program, err = os.ReadFile(module); err != nil {
		return nil, nil, err
	}
	root, err := goCommand(ctx, folder, "env", "GOROOT").Output()
	if err != nil {
		return nil, nil, fmt.Errorf("go env GOROOT: %w", err)
	}
	support, err = os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "wasm_exec.js"))
	return program, support, err
}

// goCommand runs go for js/wasm in the module in dir, whose go.mod selects the toolchain.
// The user's workspace and flags are meant for other modules.
func goCommand(ctx context.Context, dir string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, "go", args...)
	c.Dir = dir
	c.Env = append(c.Environ(), "GOOS=js", "GOARCH=wasm", "GOWORK=off", "GOFLAGS=-mod=readonly", "GOTMPDIR="+dir)
	return c
}
