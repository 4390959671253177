package main

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func packed(t *testing.T, name string, mode fs.FileMode, built time.Time) []byte {
	archive, program := filepath.Join(t.TempDir(), name), filepath.Join(t.TempDir(), "program")
	check(t, os.WriteFile(program, []byte("code"), mode))
	check(t, os.Chtimes(program, built, built))
	check(t, pack(archive, program, os.DirFS("../..")))
	data, err := os.ReadFile(archive)
	check(t, err)
	return data
}

func TestReproducible(t *testing.T) {
	for _, name := range []string{"a.tar.gz", "a.zip"} {
		if !bytes.Equal(packed(t, name, 0o700, time.Unix(1e9, 0)), packed(t, name, 0o644, time.Unix(2e9, 0))) {
			t.Errorf("%s depends on file metadata", name)
		}
	}
}

func TestZipHasAnExe(t *testing.T) {
	data := packed(t, "a.zip", 0o644, modified)
	r, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	check(t, err)
	if got, err := fs.ReadFile(r, "a/simulate.exe"); string(got) != "code" {
		t.Errorf("a/simulate.exe: %q, %v", got, err)
	}
	_, err = fs.Stat(r, "a/examples/deadlock-victims.yaml")
	check(t, err)
}
