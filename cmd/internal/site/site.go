// Package site builds the web UI: a folder of static files that any host can serve.
//
//	index.html, main.js    the frame, which loads the view that the address names
//	lib/                   JavaScript that the views share
//	watch/ cluster/ experiment/ schedule/ protocol/ labs/
//	                       one view each, with start.json, which it shows before the simulator has loaded
//	settings/              the forms of the settings
//	manual/                the manual as static pages, and its search
//	simulator.bin          the simulator as compressed WebAssembly
//	python/                Pyodide and a second simulator, which only the editor of the Protocol view loads
//	loader.js              unpacks and compiles it, once for all workers
//	worker.js              runs the simulator, through the Go toolchain's wasm_exec.js
//
// The JavaScript draws and handles events. Decisions and wording are in one Go package for each view, which it calls
// through [interleave/cmd/internal/webapi].
//
// [NativeHandler] serves the same views without WebAssembly and without precomputed files. Their calls then run in
// worker processes; see [interleave/cmd/internal/nativeworker].
//
// A program built with the tag page contains the folder. Without it, the folder is built
// from the embedded source with the installed Go toolchain, and npm supplies Pyodide.
package site

import (
	"context"
	"embed"
	"hash/fnv"
	"io/fs"
	"path"
	"reflect"
	"strings"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webcluster"
	"interleave/cmd/internal/webexperiment"
	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/weblabs"
	"interleave/cmd/internal/webprotocol"
	"interleave/cmd/internal/webschedule"
	"interleave/cmd/internal/webwatch"
	"interleave/reports/render/draw"
	"interleave/sim"
)

//go:generate go test -run TestTypeDeclarations -rewrite

//go:embed static
var static embed.FS

// A section is a folder of JavaScript and the Go package that it calls.
type section struct {
	folder    string
	methods   func() []webapi.Method
	start     computation // what the view shows first
	startType reflect.Type
}

func newSection[S any](folder string, start func(context.Context) (*S, error), methods func() []webapi.Method) section {
	return section{folder, methods, computationOf(start), reflect.TypeFor[S]()}
}

var sections = []section{
	newSection("watch", webwatch.Start, webwatch.Methods),
	newSection("cluster", webcluster.Start, webcluster.Methods),
	newSection("experiment", webexperiment.Start, webexperiment.Methods),
	newSection("schedule", webschedule.Start, webschedule.Methods),
	newSection("protocol", webprotocol.Start, webprotocol.Methods),
	newSection("labs", weblabs.Start, weblabs.Methods),
	newSection("settings", webform.Start, webform.Methods),
}

// Files returns the files of the web UI by their paths, which are separated by slashes.
func Files(ctx context.Context) (map[string][]byte, error) {
	if files, err := carried(); files != nil || err != nil {
		return files, err
	}
	files, err := sharedFiles()
	if err != nil {
		return nil, err
	}
	if err := addSimulator(ctx, files); err != nil {
		return nil, err
	}
	if err := addPython(ctx, files, fetchPyodide); err != nil {
		return nil, err
	}
	if err := addPrecomputed(ctx, files); err != nil {
		return nil, err
	}
	if err := addManual(files); err != nil {
		return nil, err
	}
	files["index.html"], err = execute("index.html", indexPage{frame{Version: sim.Version}, staticCatalog(files[moduleFile]), checksumsOf(files)})
	return files, err
}

// checksumsOf returns the checksums of the files that lib/fetch.js downloads for a view. With them, a page refuses the
// files of another build, whose results it would store as its own.
func checksumsOf(files map[string][]byte) map[string]uint32 {
	checksums := map[string]uint32{}
	for name, content := range files { // order: each file has its own entry
		isData := (path.Ext(name) == ".json" || path.Ext(name) == ".bin") && !strings.HasPrefix(name, "manual/")
		if isData || path.Base(name) == "worker.js" || name == supportScript {
			sum := fnv.New32a()
			sum.Write(content)
			checksums[name] = sum.Sum32()
		}
	}
	return checksums
}

// sharedFiles returns the files that do not depend on the kind of worker, except for the manual.
func sharedFiles() (map[string][]byte, error) {
	files, err := read(static, "static")
	files["pictures.css"] = []byte(draw.CSS())
	return files, err
}

// read returns the files below a folder, except for the declarations that only the type checker needs.
func read(from fs.FS, folder string) (map[string][]byte, error) {
	files := map[string][]byte{}
	err := fs.WalkDir(from, folder, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.HasSuffix(name, ".d.ts") {
			files[strings.TrimPrefix(name, folder+"/")], err = fs.ReadFile(from, name)
		}
		return err
	})
	return files, err
}
