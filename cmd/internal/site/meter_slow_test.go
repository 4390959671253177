//go:build (slow || long) && unix

package site

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"interleave/internal/testutil/browser"
)

// A meter serves the web UI, and records the size of each response body. A test can take over single files.
type meter struct {
	site http.Handler

	mu        sync.Mutex
	sent      map[string]int // by path
	overrides map[string]http.HandlerFunc
}

// openMetered shows a link in a browser that prefers reduced motion, since playback would only use up the CPU.
func openMetered(t *testing.T, link string) (*browser.Page, *meter) {
	t.Helper()
	m := &meter{site: Handler(built(t)), sent: map[string]int{}, overrides: map[string]http.HandlerFunc{}}
	address := listen(t, m)
	p := browser.Start(t, browser.Chromium, browser.Look{Width: 1280, Height: 800, Still: true})
	p.Open(address + "#" + link)
	return p, m
}

func (m *meter) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	response := httptest.NewRecorder()
	m.site.ServeHTTP(response, r)
	m.mu.Lock()
	m.sent[r.URL.Path] += response.Body.Len()
	override := m.overrides[r.URL.Path]
	m.mu.Unlock()
	if override != nil {
		override(w, r)
		return
	}
	maps.Copy(w.Header(), response.Header())
	w.WriteHeader(response.Code)
	_, _ = response.Body.WriteTo(w)
}

// override makes h answer the requests for a file. A nil h ends that.
func (m *meter) override(file string, h http.HandlerFunc) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.overrides["/"+file] = h
}

// holdModule stops the download of the simulator after a fraction of it, until resume is called.
func (m *meter) holdModule(t *testing.T, fraction float64) (resume func()) {
	module, resumed := built(t)[moduleFile], make(chan struct{})
	end := int(fraction * float64(len(module)))
	m.override(moduleFile, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/octet-stream")
		_, _ = w.Write(module[:end])
		w.(http.Flusher).Flush()
		select {
		case <-resumed:
			_, _ = w.Write(module[end:])
		case <-r.Context().Done():
		}
	})
	return func() { close(resumed) }
}

// bytes returns the bytes sent of one file, and of all.
func (m *meter) bytes(file string) (one, all int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, n := range m.sent {
		all += n
	}
	return m.sent["/"+file], all
}
