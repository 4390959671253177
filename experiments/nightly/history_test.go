package nightly

import (
	"bytes"
	"encoding/json"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"golang.org/x/text/encoding/unicode"

	"interleave/internal/testutil/released"
)

// An earlierDirectory was written by an earlier build. Its second night is the baseline.
type earlierDirectory struct {
	source string // a release, or a commit before 0.3.0; see testdata/regenerate
	files  fs.FS
}

func earlierDirectories(t *testing.T) []earlierDirectory {
	all := []earlierDirectory{{"2986fd4", os.DirFS("testdata/2986fd4")}, {"438edb8", os.DirFS("testdata/438edb8")}}
	for _, version := range released.Versions(t)[1:] { // The archive of the first release has no nights.
		all = append(all, earlierDirectory{version, released.Sub(t, version, "nightly")})
	}
	return all
}

func TestEarlierHistoriesOpenWhole(t *testing.T) {
	for _, earlier := range earlierDirectories(t) {
		data, err := fs.ReadFile(earlier.files, historyFile)
		must(t, err)
		stored := string(data)
		powerShell, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(stored, "\n", "\r\n"))
		must(t, err)
		for _, text := range []string{stored, powerShell} {
			dir := t.TempDir()
			must(t, os.CopyFS(dir, earlier.files))
			writeFile(t, filepath.Join(dir, historyFile), text)
			d := mustOpen(t, dir)
			var encoded bytes.Buffer
			for _, e := range d.entries {
				must(t, json.NewEncoder(&encoded).Encode(e))
			}
			if encoded.String() != stored || d.baseline() != &d.entries[1] {
				t.Fatalf("%s: baseline %v; want every field of every entry:\n%s", earlier.source, d.baseline(), &encoded)
			}
			results, _, err := d.results(d.latest().ID)
			if err != nil || !cmp.Equal(summarize(results), d.latest().Runs, cmpopts.EquateEmpty()) {
				t.Errorf("%s: the results do not give %v: %v", earlier.source, d.latest().Runs, err)
			}
		}
	}
}

func TestTimesAreShownInUTC(t *testing.T) {
	h, err := parseHistory([]byte(`{"time":"2026-12-26T03:44:18+05:30","id":"a","verdict":"ok"}`))
	if err != nil || h.latest().Time != "2026-12-25T22:14:18Z" {
		t.Errorf("%+v, %v", h, err)
	}
}

func TestNewerHistoryIsRefused(t *testing.T) {
	f := newFixture(t)
	const line = `{"time":{"unix":1},"version":2}` + "\n"
	writeFile(t, filepath.Join(f.dir, historyFile), line)
	_, err := f.run(t.Context())
	wantError(t, err, "line 1: unsupported history format: version 2", "upgrade")
	wantError(t, Accept(f.dir, "anyway", f.now, io.Discard), "version 2")
	if f.file(historyFile) != line {
		t.Error("the history was changed")
	}
}

func FuzzHistory(f *testing.F) {
	text, err := os.ReadFile("testdata/438edb8/history.jsonl")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(text)
	f.Fuzz(func(t *testing.T, text []byte) {
		h, err := parseHistory(text)
		if err == nil && h.damage == "" && len(h.entries) > 0 && (h.baseline() == nil || h.latest() == nil) {
			t.Error("an intact history has no baseline")
		}
		for _, e := range h.entries {
			if !filepath.IsLocal(e.ID) || !strings.Contains(e.label("night"), e.Time[:4]) {
				t.Errorf("invalid entry %+v", e)
			}
		}
	})
}

func TestLostBaselineFailsUntilAccepted(t *testing.T) {
	rewrite := func(change func(string) string) func(*fixture) {
		return func(f *fixture) { writeFile(t, filepath.Join(f.dir, historyFile), change(f.file(historyFile))) }
	}
	remove := func(name string) func(*fixture) {
		return func(f *fixture) { must(t, os.RemoveAll(filepath.Join(f.dir, name))) }
	}
	intact := oneSeed(t)
	intact.expect(nil)
	recovered := map[string]bool{}
	for _, c := range []struct {
		lose func(*fixture)
		want string
	}{
		{rewrite(func(s string) string { return s[20:] }), "is corrupt at line 1"},
		{rewrite(func(s string) string { return s[:len(s)-20] }), "is corrupt at line 2"},
		{rewrite(func(s string) string { return strings.Replace(s, `"id":"`, `"id":"../`, 1) }), "is corrupt at line 1"},
		{rewrite(func(s string) string { return s[strings.Index(s, "\n")+1:] }), "has no entry for the night 2027-01-02"},
		{rewrite(func(string) string { return "" }), "was deleted or emptied"},
		{remove(historyFile), "was deleted or emptied"},
		{func(f *fixture) { remove(historyFile)(f); remove(trendFile)(f) }, "was deleted or emptied"},
		{func(f *fixture) {
			f.accept("why")
			rewrite(func(s string) string { return strings.Replace(s, `"why"`, `""`, 1) })(f)
		}, "is corrupt at line 3"},
		{remove("nights/2027-01-02T020000-unknown/" + executableFile), "Cannot read the baseline's binary"},
		{remove(nightsDir), "Cannot read the stored results"},
	} {
		f := intact.clone()
		c.lose(f)
		f.expect(ErrRegression, c.want, "accept a new baseline")
		kind, _, _ := strings.Cut(c.want, " at line")
		if recovered[kind] { // What follows depends only on the kind of loss.
			continue
		}
		recovered[kind] = true
		f.expect(ErrRegression, c.want)
		f.accept("the disk was full")
		f.expect(nil, "1 run, identical to the baseline")
	}
}
