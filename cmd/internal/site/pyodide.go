package site

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha512"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"time"
)

// The release of Pyodide, and the hash of its package as npm's lock files have it. With a later Python, add its new names to
// interleave_portable.py in package external.
const (
	pyodideVersion   = "314.0.8"
	pyodideIntegrity = "sha512-74Wq1kXOC+CCEzAfxuRAO701nAcCMLjf8NrwvWpu8S41dVMXwXmLQ05dYB+F4e46AdnGo0oq7YHSVUpHsoarLQ=="
)

// pythonFolder has all that only the editor loads.
const pythonFolder = "python"

// pyodideFiles are those of the package that the sandbox needs.
var pyodideFiles = []string{"pyodide.mjs", "pyodide.asm.mjs", "pyodide.asm.wasm", "pyodide-lock.json", "python_stdlib.zip"}

//go:embed pyodide-notice.txt
var pyodideNotice []byte

// pythonManifest is python/manifest.json. Under simulate serve, it also tells the page that the static site has been built.
type pythonManifest struct {
	Module fileInfo `json:"module"`
	// Files are compressed with gzip, because a static host may not do that.
	Files []fileInfo `json:"files"`
	// Missing says why there are no Files, or is "".
	Missing string `json:"missing"`
}

// addPython adds Pyodide for the editor. If fetch fails, the site is complete except for the editor, which says so.
func addPython(ctx context.Context, files map[string][]byte, fetch func(context.Context) ([]byte, error)) (err error) {
	module := files[editorModuleFile]
	manifest := pythonManifest{Module: fileInfo{editorModuleFile, len(module)}, Files: []fileInfo{}}
	archive, missing := fetch(ctx)
	var unpacked map[string][]byte
	if missing == nil {
		unpacked, missing = unpackPyodide(archive)
	}
	if missing != nil {
		delete(files, editorModuleFile)
		manifest.Missing = fmt.Sprintf("the editor needs Pyodide %s, but %v: install Node.js, check that npm pack pyodide works, and build the site again", pyodideVersion, missing)
	} else {
		for _, name := range pyodideFiles {
			file := path.Join(pythonFolder, name+".bin")
			files[file] = compress(unpacked[name])
			manifest.Files = append(manifest.Files, fileInfo{name, len(files[file])})
		}
		files[path.Join(pythonFolder, "NOTICE.txt")] = pyodideNotice
	}
	files[manifestFile], err = json.Marshal(manifest)
	return errors.Join(err, ctx.Err())
}

const manifestFile = pythonFolder + "/manifest.json"

// Missing returns a note on what a result of Files lacks, or "".
func Missing(files map[string][]byte) string {
	var manifest pythonManifest
	_ = json.Unmarshal(files[manifestFile], &manifest) // Files has written it.
	return manifest.Missing
}

// fetchPyodide returns the package. npm has the user's registry and proxy, and a cache. Its errors can have paths and addresses,
// which the site must not publish.
func fetchPyodide(ctx context.Context) ([]byte, error) {
	if _, err := exec.LookPath("npm"); err != nil {
		return nil, errors.New("npm was not on the PATH")
	}
	folder, err := os.MkdirTemp("", "interleave-pyodide-")
	if err != nil {
		return nil, errors.New("no temporary directory could be created")
	}
	defer os.RemoveAll(folder)
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()
	c := exec.CommandContext(ctx, "npm", "pack", "pyodide@"+pyodideVersion, "--prefer-offline", "--ignore-scripts", "--fetch-retries=0", "--no-update-notifier")
	c.Dir = folder
	if c.Run() == nil {
		if archive, err := os.ReadFile(filepath.Join(folder, "pyodide-"+pyodideVersion+".tgz")); err == nil {
			return archive, nil
		}
	}
	return nil, errors.New("npm could not download it")
}

// unpackPyodide checks the package, and returns its pyodideFiles.
func unpackPyodide(archive []byte) (map[string][]byte, error) {
	if sum := sha512.Sum512(archive); "sha512-"+base64.StdEncoding.EncodeToString(sum[:]) != pyodideIntegrity {
		return nil, errors.New("the package that npm downloaded had another hash")
	}
	content, err := gzip.NewReader(bytes.NewReader(archive))
	files := map[string][]byte{}
	for entries := tar.NewReader(content); err == nil && len(files) < len(pyodideFiles); {
		var entry *tar.Header
		if entry, err = entries.Next(); err == nil && slices.Contains(pyodideFiles, path.Base(entry.Name)) {
			files[path.Base(entry.Name)], err = io.ReadAll(entries)
		}
	}
	return files, err
}
