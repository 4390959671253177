package store

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/input"
	"interleave/reports/result"
)

func TestReadRun(t *testing.T) {
	s := finished(t, "")
	name := s.Path(&s.Runs[0])
	stored, err := ReadBytes(name)
	must(t, err)
	text := string(stored)
	resealed := func(old, new string) string {
		changed := []byte(strings.Replace(text, old, new, 1))
		Seal(changed)
		return string(changed)
	}
	damaged := ErrDamaged.Error()
	for _, c := range [][2]string{
		{text, ""},
		{"\ufeff" + strings.ReplaceAll(text+"\n", "\n", "\r\n"), ""},
		{"", damaged},
		{text[:60], damaged},
		{text[:200], damaged},
		{strings.Replace(text, build, "abd", 1), damaged},
		{strings.Replace(text, `"committed": 0`, `"committed": 1`, 1), damaged},
		{strings.Replace(text, `"sum"`, `"other"`, 1), damaged},
		{strings.Replace(text, `"version": 1`, `"version": 99`, 1), result.ErrNewerFormat.Error()},
		{resealed(`"runs": [`, `"runs": [{"digest":"e","spec":{"seed":1}},`), damaged},
		{resealed(`"committed": 0`, `"committed": "x"`), "committed"},
	} {
		write(t, "", name, c[0])
		r, by, err := ReadRun(name)
		wantError(t, err, c[1])
		if err == nil && (by != build || r.Command != s.Runs[0].Command()) {
			t.Errorf("read %q of build %q", r.Command, by)
		}
	}
	_, _, err = ReadRun(s.Dir)
	wantError(t, err, "not a regular file")
}

// Stored files depend on exactly which bytes are hashed.
func TestSealCoversAllButItself(t *testing.T) {
	const before, after = "{\n  \"sum\": \"", "\"}"
	text := []byte(before + strings.Repeat("0", 64) + after)
	Seal(text)
	if want := fmt.Sprintf("%s%x%s", before, sha256.Sum256([]byte(before+after)), after); string(text) != want {
		t.Errorf("got %s, want %s", text, want)
	}
}

func TestBuildMustComeFirst(t *testing.T) {
	for text, want := range map[string]string{`{"build":"b", damage`: "b", `{"sum":"s","build":"b"}`: "", `["build","b"]`: "", `{"build":1}`: "", "": ""} {
		if got := BuildIn([]byte(text)); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestSizeLimit(t *testing.T) {
	name := filepath.Join(t.TempDir(), "f")
	write(t, "", name, "abc")
	must(t, statStored(name, 3))
	wantError(t, statStored(name, 2), (&input.TooLargeError{Limit: 2}).Error())
}

func TestChecksumsNameOnlyLocalFiles(t *testing.T) {
	for line, want := range map[string]bool{"12  a/b\n": true, "12 a": false, "12  ../a": false, "12  /a": false, "12  a\x1b": false} {
		if sum, name, ok := ParseChecksum(line); ok != want || ok && (sum != "12" || name != "a/b") {
			t.Errorf("%q: %q, %q, %v", line, sum, name, ok)
		}
	}
}

func TestReplaceAllRemovesOnlyStaleFigures(t *testing.T) {
	dir := t.TempDir()
	must(t, ReplaceAll(dir, nil, withSums(map[string]string{"data": "", "figures/edited": "e", "figures/kept": "k", "figures/stale": "s", "figures/stale2": "s"})))
	write(t, dir, "figures/edited", "mine")
	files := withSums(map[string]string{"figures/kept": "k"})
	must(t, ReplaceAll(dir, nil, files))
	wantFiles(t, dir, ".", "SHA256SUMS data figures/kept")
	wantFiles(t, dir, PreviousDir, "edited/figures/edited")

	sums, past := filepath.Join(dir, SumsFile), time.Unix(1e9, 0)
	must(t, os.Chtimes(sums, past, past))
	must(t, ReplaceAll(dir, nil, files))
	if info, err := os.Stat(sums); err != nil || !info.ModTime().Equal(past) {
		t.Errorf("unchanged files were written again (%v)", err)
	}
	wantError(t, ReplaceAll(dir, nil, withSums(map[string]string{"figures": ""})), "not a regular file")
}

// TestChecksumsFitOrAreNotThere: a command that ends while it replaces the files of an
// experiment leaves no checksums of others, and the next one completes them.
func TestChecksumsFitOrAreNotThere(t *testing.T) {
	dir := t.TempDir()
	files := func(text string) map[string]string {
		f := map[string]string{"data.csv": text, "figures/a.svg": text}
		f[SumsFile] = Checksums(f)
		return f
	}
	if err := ReplaceAll(dir, nil, files("old")); err != nil {
		t.Fatal(err)
	}
	figures := filepath.Join(dir, "figures")
	if err := os.RemoveAll(figures); err != nil {
		t.Fatal(err)
	}
	// The figure must seem to be missing, and yet be impossible to create.
	block := func() error { return os.Symlink("nowhere", figures) }
	if runtime.GOOS == "windows" {
		block = func() error { return os.WriteFile(figures, nil, 0o600) }
	}
	if err := block(); err != nil {
		t.Fatal(err)
	}
	if err := ReplaceAll(dir, nil, files("new")); err == nil {
		t.Fatal("a figure was written without its directory")
	}
	if err := os.Remove(figures); err != nil {
		t.Fatal(err)
	}
	wantFiles(t, dir, ".", "data.csv")
	if err := ReplaceAll(dir, nil, files("new")); err != nil {
		t.Fatal(err)
	}
	for name, text := range files("new") {
		wantText(t, dir, name, text)
	}
}

func TestStoredSpecHasTheLimitOfASpec(t *testing.T) {
	name := filepath.Join(t.TempDir(), SpecFile)
	must(t, os.WriteFile(name, nil, 0o600))
	must(t, os.Truncate(name, maxStoredText+1))
	if _, err := ReadBytes(name); err == nil || !strings.Contains(err.Error(), "limit of 64 MiB") {
		t.Errorf("the error is %v", err)
	}
}
