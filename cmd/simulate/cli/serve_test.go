package cli

import (
	"errors"
	"net/http"
	"net/http/httptest"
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
