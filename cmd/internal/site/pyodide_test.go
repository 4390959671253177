package site

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestSiteWithoutPyodide(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for want, fetch := range map[string]func(context.Context) ([]byte, error){
		"npm was not on the PATH": fetchPyodide,
		"had another hash":        func(context.Context) ([]byte, error) { return compress([]byte("another package")), nil },
	} {
		files := map[string][]byte{editorModuleFile: {1}}
		if err := addPython(t.Context(), files, fetch); err != nil || !strings.Contains(Missing(files), want) {
			t.Errorf("got %q and %v, want %q", Missing(files), err, want)
		}
		if names := slices.Collect(maps.Keys(files)); len(names) != 1 {
			t.Errorf("got the files %v, want only the manifest", names)
		}
	}
}
