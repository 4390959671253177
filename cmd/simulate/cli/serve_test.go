package cli

import (
	"bytes"
	"compress/gzip"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/base/registry"
)

func TestServeAnswersWhileBuilding(t *testing.T) {
	expect := func(s *staticSite, status int, text string) {
		t.Helper()
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/", nil))
		if w.Code != status || !strings.Contains(w.Body.String(), text) {
			t.Errorf("got status %d and %q, want %d and %q", w.Code, w.Body, status, text)
		}
	}
	proceed := make(chan struct{})
	s := &staticSite{build: func() (map[string][]byte, error) {
		<-proceed
		return map[string][]byte{"index.html": []byte("the page")}, nil
	}}
	expect(s, http.StatusServiceUnavailable, "Building the web UI")
	close(proceed)
	s.wait()
	expect(s, http.StatusOK, "the page")

	s = &staticSite{build: func() (map[string][]byte, error) { return nil, errors.New("no Go") }}
	<-s.start()
	expect(s, http.StatusInternalServerError, "cannot be built")
}

func TestServeExplainsMissingExtensions(t *testing.T) {
	own := []registry.Extension{{Name: "mine"}}
	if got := noWorkersNote(false, own); !strings.Contains(got, "run --html") {
		t.Errorf("without workers, the note is %q", got)
	}
	if got := noWorkersNote(true, own) + noWorkersNote(false, nil); got != "" {
		t.Errorf("nothing is missing, but the note is %q", got)
	}
}

func TestServeRemovesOnlyItsFormerModules(t *testing.T) {
	compress := func(text string) []byte {
		var b bytes.Buffer
		w := gzip.NewWriter(&b)
		_, _ = w.Write([]byte(text))
		_ = w.Close()
		return b.Bytes()
	}
	module := compress(`[[{"context":0,"mask":0,"delta":false,"table":false,"size":8}]]`)
	for i, c := range []struct {
		name    string
		content []byte
		stays   bool
	}{
		{"core.bin", module, false},
		{"schedule.bin", module, false},
		{"simulator.bin", module, true},
		{"core.bin", []byte("a core dump"), true},
		{"schedule.bin", compress("the schedule of this term's lectures"), true},
	} {
		dir := t.TempDir()
		path := filepath.Join(dir, c.name)
		if err := os.WriteFile(path, c.content, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := removeFormerModules(dir); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(path); (err == nil) != c.stays {
			t.Errorf("case %d: %s exists: %t, want %t", i, c.name, err == nil, c.stays)
		}
	}
}
