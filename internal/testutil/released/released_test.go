package released

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestVersionsAreInNumericOrder(t *testing.T) {
	files := fstest.MapFS{"0.10.0.tar.gz": {}, "0.9.0.tar.gz": {}, "1.0.0.tar.gz": {}, "README.md": {}}
	if got, want := versionsIn(files), []string{"0.9.0", "0.10.0", "1.0.0"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A damaged or misordered archive must not look like one with fewer files, whose tests would silently be left out.
func TestReadArchive(t *testing.T) {
	const intact = "1.0.0/a 1.0.0/z 1.0.0/manual/b"
	for _, c := range []struct {
		compressed []byte
		want       string
	}{
		{pack(t, intact), "a z; b"},
		{pack(t, intact)[:40], "unexpected EOF"},
		{pack(t, "1.0.0/a"), "no files in 1.0.0/manual/"},
		{pack(t, "0.9.0/a"), "unexpected entry 0.9.0/a: want a file in 1.0.0/"},
		{pack(t, "1.0.0/a 1.0.0/manual/b 1.0.0/z"), "unexpected entry 1.0.0/z: want a file in 1.0.0/manual/"},
	} {
		if got := list(c.compressed); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// pack returns an archive of empty files.
func pack(t *testing.T, names string) []byte {
	var out bytes.Buffer
	stream := gzip.NewWriter(&out)
	entries := tar.NewWriter(stream)
	for name := range strings.FieldsSeq(names) {
		if err := entries.WriteHeader(&tar.Header{Name: name}); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(entries.Close(), stream.Close()); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// list returns the names in both parts of an archive, or the first error.
func list(compressed []byte) string {
	a, err := readArchive("1.0.0", compressed)
	if err != nil {
		return err.Error()
	}
	manual, err := a.manual()
	if err != nil {
		return err.Error()
	}
	first, _ := fs.Glob(a.samples, "*")
	second, _ := fs.Glob(manual, "*")
	return strings.Join(first, " ") + "; " + strings.Join(second, " ")
}
