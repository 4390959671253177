//go:build slow

package extended_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/base/semver"
	"interleave/internal/testutil/released"
	"interleave/reports"
)

// The starters and examples of each release give the results that it recorded in FILE.json.
func TestReleasedProtocolFiles(t *testing.T) {
	for _, version := range released.Versions(t) {
		if semver.Compare(version, "0.10.0") < 0 {
			continue
		}
		recorded, _ := fs.Glob(released.Sub(t, version, "protocols"), "*.json")
		if len(recorded) < 3 {
			t.Errorf("%s has the results %q: want at least those of three starters", version, recorded)
		}
		for _, name := range recorded {
			file := strings.TrimSuffix(name, ".json")
			t.Run(version+"/"+file, func(t *testing.T) { testReleasedFile(t, version, file) })
		}
		t.Run(version+"/out", func(t *testing.T) {
			needs(t, "python3")
			withReleased(t, version, "python-out").run(0, words("verify . --protocol-file protocols/importer/importer.py"), "1 run reproduced")
		})
	}
}

// withReleased returns a copy of one of a release's directories.
func withReleased(t *testing.T, version, dir string) program {
	p := program{t, t.TempDir(), ""}
	if err := os.CopyFS(p.dir, released.Sub(t, version, dir)); err != nil {
		t.Fatal(err)
	}
	return p
}

func testReleasedFile(t *testing.T, version, file string) {
	needs(t, map[string]string{".py": "python3", ".java": "javac", ".cpp": "c++"}[path.Ext(file)])
	p := withReleased(t, version, "protocols") // The release's libraries lie beside the file, as they do for its users.
	if err := os.CopyFS(filepath.Join(p.dir, "inputs"), released.Inputs(t)); err != nil {
		t.Fatal(err)
	}
	stored, err := reports.ReadJSON(strings.NewReader(released.Text(t, version, "protocols/"+file+".json")))
	if err != nil {
		t.Fatal(err)
	}
	want := stored[0]
	repeat := func(protocol string) *reports.Result {
		got := p.results("run --spec inputs/conflicts.yaml --jobs 1 --defaults " + version + " --protocol " + protocol)[0]
		if got.Digest != want.Digest || got.ValueDigest != want.ValueDigest {
			t.Errorf("%s has the digests %s and %s, want %s and %s", protocol, got.Digest, got.ValueDigest, want.Digest, want.ValueDigest)
		}
		return got
	}
	if path.Ext(file) != ".cpp" {
		if got := repeat("./" + file); *got.ProtocolFile != *want.ProtocolFile {
			t.Errorf("the code is %v, want %v", got.ProtocolFile, want.ProtocolFile)
		}
		return
	}

	// The hash of an executable depends on the compiler, so only the digests are compared.
	if err := os.Mkdir(filepath.Join(p.dir, "current"), 0o700); err != nil {
		t.Fatal(err)
	}
	p.run(0, words("new current/"+file)) // for the current header
	p.write("current/"+file, released.Text(t, version, "protocols/"+file))
	for _, source := range []string{"./" + file, "current/" + file} {
		executable := strings.TrimSuffix(source, ".cpp")
		c := exec.Command("c++", "-std=c++17", "-o", executable, source) // Optimizing would take longer than the run.
		c.Dir = p.dir
		if out, err := c.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", source, err, out)
		}
		repeat(executable)
	}
}
