package interleave

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestSource(t *testing.T) {
	const file = `{{$.ImportPath}}/{{.}} {{end}}`
	list := exec.Command("go", "list", "-deps", "-tags", "hashicorpmetrics", "-f", "{{range .GoFiles}}"+file+"{{range .EmbedFiles}}"+file, "./cmd/webworker")
	list.Env, list.Stderr = append(os.Environ(), "GOOS=js", "GOARCH=wasm"), os.Stderr
	out, err := list.Output()
	if err != nil || !strings.Contains(string(out), "interleave/sim/run.go") {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	for name := range strings.FieldsSeq(string(out)) {
		if name, own := strings.CutPrefix(name, "interleave/"); own {
			_, _ = os.Stat(filepath.Dir(name)) // a new file invalidates the cached result
			if _, err := fs.Stat(Source(), name); err != nil {
				t.Errorf("%s is not embedded: add a pattern to source.go", name)
			}
		}
	}
	err = fs.WalkDir(Source(), ".", func(name string, _ fs.DirEntry, err error) error {
		if strings.Contains(name, "/testdata/") {
			t.Errorf("%s is embedded, but only tests need it", name)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}
