//go:build long && unix

package main

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/internal/testutil/webclient"
)

// TestInstallations follows docs/guides/install.md. Unlike scripts/release it builds with the
// user's GOFLAGS, so that dependencies come from the build cache.
func TestInstallations(t *testing.T) {
	home := t.TempDir()
	checkout := filepath.Join(home, "interleave")
	// Files that the test itself reads invalidate its cached result.
	for _, dir := range []string{"cmd", "course", "docs", "experiments", "internal", "nodes", "reports", "sim", "txnproto", "workloads"} {
		check(t, os.CopyFS(filepath.Join(checkout, dir), os.DirFS("../../"+dir)))
	}
	copyFiles(t, checkout, "go.mod", "go.sum", "source.go", "source_gen.go", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "CITATION.cff")
	t.Setenv("GOBIN", home)
	flags := strings.TrimSpace(run(t, checkout, "go", "env", "GOFLAGS")) + " -ldflags=-s"
	if !strings.Contains(flags, "-trimpath") { // the copy misses the cache, and compiles faster without inlining
		flags += " -gcflags=interleave/...=-l"
	}
	t.Setenv("GOFLAGS", flags)
	run(t, checkout, "go", "install", "./cmd/simulate")
	t.Run("library", func(t *testing.T) { useLibrary(t, filepath.Join(home, "study")) })

	installed, archive := filepath.Join(home, "simulate"), filepath.Join(home, "release.tar.gz")
	run(t, checkout, installed, "serve", "--out", "cmd/internal/site/built")
	run(t, checkout, "go", "build", "-tags", "page", "./cmd/simulate")
	check(t, pack(archive, filepath.Join(checkout, "simulate"), os.DirFS("../..")))
	check(t, os.RemoveAll(checkout))
	run(t, home, "tar", "-xzf", archive)

	t.Setenv("PATH", "")
	t.Run("go install", func(t *testing.T) { useCommand(t, installed) })
	t.Run("archive", func(t *testing.T) { useStaticSite(t, useCommand(t, filepath.Join(home, "release", "simulate"))) })
	out, err := exec.Command(installed, "serve", "--out", t.TempDir()).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "install Go, or use a release archive") {
		t.Errorf("serve --out after go install, without Go: %v: %s", err, out)
	}
}

func copyFiles(t *testing.T, dir string, names ...string) {
	check(t, os.MkdirAll(dir, 0o777))
	for _, name := range names {
		data, err := os.ReadFile("../../" + name)
		check(t, err)
		check(t, os.WriteFile(filepath.Join(dir, name), data, 0o666))
	}
}

func run(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	c := exec.Command(program, args...)
	c.Dir = dir
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", c, err, out)
	}
	return string(out)
}

func expect(t *testing.T, pattern, out string) string {
	t.Helper()
	match := regexp.MustCompile(pattern).FindString(out)
	if match == "" {
		t.Fatalf("want %s in:\n%s", pattern, out)
	}
	return match
}

// useLibrary runs the root package's example in a module beside the checkout.
func useLibrary(t *testing.T, dir string) {
	copyFiles(t, dir, "example_test.go")
	run(t, dir, "go", "mod", "init", "study")
	run(t, dir, "go", "mod", "edit", "-require=interleave@v0.0.0", "-replace=interleave=../interleave")
	copyFiles(t, dir, "go.sum") // spares the network
	run(t, dir, "go", "mod", "tidy")
	run(t, dir, "go", "list", "-deps", "-test", ".")
	// In a workspace, the checkout has no version, so its packages are in the build cache.
	t.Setenv("GOWORK", "")
	run(t, dir, "go", "work", "init", ".", "../interleave")
	expect(t, `--- PASS: Example `, run(t, dir, "go", "test", "-v", "."))
}

// useCommand returns the address of the web UI.
func useCommand(t *testing.T, simulate string) string {
	empty := t.TempDir()
	expect(t, `"verdict": "ok"`, run(t, empty, simulate, "run", "--protocol", "2pl", "--requests", "50", "--format", "json"))
	expect(t, `for update +100 `, run(t, empty, simulate, "lab", "lost-update"))

	server := exec.CommandContext(t.Context(), simulate, "serve", "--listen", "127.0.0.1:0")
	server.Dir, server.Stderr = empty, t.Output()
	stdout, err := server.StdoutPipe()
	check(t, err)
	check(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() })
	line, err := bufio.NewReader(stdout).ReadString('\n')
	check(t, err)
	url := expect(t, `http://127\.0\.0\.1:\d+/`, line)
	expect(t, `"protocols":`, string(get(t, url)))
	expect(t, `createView`, string(get(t, url+"watch/view.js")))
	expect(t, `Course projects, schedules and labs`, string(get(t, url+"manual/")))
	if result, problem := webclient.Connect(t, url).Call("watch.run", map[string]string{"link": "protocol=2pl&distribution=uniform&requests=50"}); result == nil {
		t.Error(problem)
	}
	return url
}

func useStaticSite(t *testing.T, url string) {
	for bytes.Contains(get(t, url+"?static"), []byte("<h1>Building")) { // The server delays each such answer.
		t.Log("the server is still reading the embedded site")
	}
	expect(t, `"nativeHost":""`, string(get(t, url+"?static")))
	expect(t, `globalThis\.Go`, string(get(t, url+"wasm_exec.js")))
	module, err := gzip.NewReader(bytes.NewReader(get(t, url+"simulator.bin")))
	check(t, err)
	// A line of JSON precedes the module's header; see cmd/internal/site/pack.go.
	if packed, err := io.ReadAll(module); err != nil || !bytes.Contains(packed, []byte("]\n\x00asm")) {
		t.Errorf("simulator.bin is not packed WebAssembly: %v", err)
	}
}

func get(t *testing.T, url string) []byte {
	response, err := http.Get(url)
	check(t, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	check(t, err)
	return body
}
