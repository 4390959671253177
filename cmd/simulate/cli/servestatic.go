package cli

import (
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"interleave/cmd/internal/site"
	"interleave/internal/base/outdir"
)

// staticSite serves the static web UI, which it builds at most once, for its first visitor. Until then, it serves
// buildingPage.
type staticSite struct {
	build func() (map[string][]byte, error)

	once  sync.Once
	built chan struct{} // is closed once files and err are set
	files map[string][]byte
	err   error
}

// start begins the build unless it has begun, and returns a channel that is closed at its end.
func (s *staticSite) start() <-chan struct{} {
	s.once.Do(func() {
		s.built = make(chan struct{})
		go func() {
			defer close(s.built)
			s.files, s.err = s.build()
		}()
	})
	return s.built
}

// wait returns when no build is in progress, and prevents any later one.
func (s *staticSite) wait() {
	s.once.Do(func() {})
	if s.built != nil {
		<-s.built
	}
}

// embeddedSiteDelay is usually enough to read a site that the executable contains.
const embeddedSiteDelay = 200 * time.Millisecond

// buildingPage reloads itself with a script, because a refresh header may drop the settings after # in a link.
const buildingPage = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Interleave</title>
<body style="font: 16px/1.5 system-ui, sans-serif; margin: 2em">
<h1>Building the web UI</h1>
<p>The first build takes a minute or two. This page reloads when the web UI is ready.</p>
<script>setInterval(() => fetch(location.pathname + '?static', {method: 'HEAD'}).then(r => r.status === 503 || location.reload()), 1000)</script>
`

func (s *staticSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	select {
	case <-s.start():
		if s.err != nil { // Its text may have paths of this machine.
			http.Error(w, "The web UI cannot be built. The output of simulate serve has the reason.", http.StatusInternalServerError)
			return
		}
		site.Handler(s.files).ServeHTTP(w, r)
	case <-time.After(embeddedSiteDelay):
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Retry-After", "5")
		w.WriteHeader(http.StatusServiceUnavailable)
		_, _ = io.WriteString(w, buildingPage) // It fails only if the client has gone.
	}
}

// saveSite writes the static web UI to a directory. index.html comes last, because it refers to the other files.
func saveSite(env *environment, dir string, files map[string][]byte) error {
	const index = "index.html"
	others, size := map[string]string{}, 0
	for name, text := range files { // order: into a map
		others[name] = string(text)
		size += len(text)
	}
	delete(others, index)
	d := outdir.Open(dir, env.err)
	defer d.Close()
	for _, batch := range []map[string]string{others, {index: string(files[index])}} {
		if err := d.Write(batch); err != nil {
			return withFlag("out", err)
		}
	}
	fmt.Fprintf(env.out, "Wrote the web UI to %s (%d static files, %.1f MB).\n", dir, len(files), float64(size)/1e6)
	return nil
}
