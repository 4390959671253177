package site

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"interleave/cmd/internal/nativeworker"
	"interleave/cmd/internal/webapi"
	"interleave/sim"
	"interleave/txnproto/external"
)

// workerPath is where the page connects to a native worker; see static/lib/native.js.
const workerPath = "/worker"

// buildPath is where the page asks whether a protocol's file has been edited; see static/lib/edits.js.
const buildPath = "/build"

// NativeHandler serves the web UI to a nativeworker.Owner, with worker processes of this executable in place of
// WebAssembly. It passes all other visitors to static, which should serve Files. When the executable is started as
// "simulate worker --web", it must call Work.
//
// A request that another site has caused starts no work. In particular, it is never the first to reach static, which may
// therefore build its files on demand.
func NativeHandler(static http.Handler) (http.Handler, error) {
	files, err := sharedFiles()
	if err != nil {
		return nil, err
	}
	manual := sync.OnceValues(func() (map[string][]byte, error) {
		pages := map[string][]byte{}
		return pages, addManual(pages)
	})
	return &nativeSite{files: files, manual: manual, static: static, edits: external.NewReloader()}, nil
}

type nativeSite struct {
	files       map[string][]byte
	manual      func() (map[string][]byte, error) // is rendered when it is first requested
	workers     nativeworker.Host
	edits       *external.Reloader
	static      http.Handler
	staticInUse atomic.Bool // A request has reached static.
}

func (s *nativeSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := fileName(r)
	switch {
	case isCrossSite(r) && !s.isOpenToOtherSites(r):
		refuseCrossSite(w)
	case r.URL.Path == workerPath:
		s.serveWorker(w, r)
	case s.isForStatic(r):
		s.staticInUse.Store(true)
		s.static.ServeHTTP(w, r)
	case name == "index.html":
		s.serveIndex(w, r)
	case r.URL.Path == buildPath:
		s.serveBuild(w, r)
	case s.files[name] != nil:
		Handler(s.files).ServeHTTP(w, r)
	case strings.HasPrefix(name, "manual/"):
		pages, err := s.manual()
		serveOrFail(w, r, pages, err)
	default:
		http.NotFound(w, r)
	}
}

// isOpenToOtherSites reports whether a cross-site request needs no confirmation. Other sites may link to the static site
// or embed it once it is in use. The local page starts workers, so the user must have followed a link to it.
func (s *nativeSite) isOpenToOtherSites(r *http.Request) bool {
	if s.isForStatic(r) {
		return s.staticInUse.Load()
	}
	// Browsers send Sec-Fetch-Site to loopback addresses. Without it, the request may be the page's own, through a proxy
	// that rewrites Host.
	if r.Header.Get("Sec-Fetch-Site") == "" {
		return r.URL.Path != workerPath
	}
	return fileName(r) == "index.html" && r.Header.Get("Sec-Fetch-User") == "?1"
}

// isForStatic reports whether the static site must answer a request.
func (s *nativeSite) isForStatic(r *http.Request) bool {
	switch name := fileName(r); {
	case !nativeworker.IsOwner(r):
		return true
	case name == "index.html":
		// In a frame, another site could start work unseen. The page adds "?static" if it finds itself behind a proxy that
		// left no trace in the request.
		return r.URL.Query().Has("static") || r.Header.Get("Sec-Fetch-Dest") == "iframe"
	default:
		return s.files[name] == nil && isStaticOnly(name)
	}
}

// isStaticOnly reports whether only the page of the static site can ask for a file. Other unknown files, which browsers
// do ask for, must not cause that site to be built.
func isStaticOnly(name string) bool {
	isData := path.Ext(name) == ".json" && slices.ContainsFunc(sections, func(s section) bool { return s.folder == path.Dir(name) })
	return isData || path.Dir(name) == pythonFolder || name == supportScript || name == moduleFile
}

// currentBuild loads the files that have been edited. It is derived from their text, and so is only for the owner.
func (s *nativeSite) currentBuild() string {
	s.edits.Reload()
	return nativeBuild()
}

func (s *nativeSite) serveWorker(w http.ResponseWriter, r *http.Request) {
	if nativeworker.IsOwner(r) { // The workers refuse anyone else.
		if build := s.currentBuild(); r.URL.Query().Has("build") && r.URL.Query().Get("build") != build {
			// The page is from an earlier server or earlier code, and would store these workers' results as those of that build.
			http.Error(w, "The page belongs to another build. Reload it.", http.StatusConflict)
			return
		}
	}
	s.workers.ServeHTTP(w, r)
}

// serveBuild answers at once, and with no text if a file has been edited. With the query "load", it first loads that file.
func (s *nativeSite) serveBuild(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	if r.URL.Query().Has("load") || !s.edits.Changed() {
		_, _ = io.WriteString(w, s.currentBuild()) // It fails only if the page has gone.
	}
}

func (s *nativeSite) serveIndex(w http.ResponseWriter, r *http.Request) {
	s.edits.Reload()
	w.Header().Set("Content-Security-Policy", "frame-ancestors 'none'")
	page, err := execute("index.html", indexPage{frame{Version: sim.Version}, nativeCatalog(r.Host), nil})
	serveOrFail(w, r, map[string][]byte{"index.html": page}, err)
}

func serveOrFail(w http.ResponseWriter, r *http.Request, files map[string][]byte, err error) {
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	Handler(files).ServeHTTP(w, r)
}

// Work is the body of a worker process of NativeHandler, with its standard input and output. It permanently takes away
// the process's access to files. The process must exit when Work returns.
func Work(ctx context.Context, in io.Reader, out io.Writer) error {
	methods := []webapi.Method{webapi.NewMethod("site.start", nativeStart)}
	for _, s := range sections {
		methods = append(methods, s.methods()...)
	}
	return nativeworker.Work(ctx, methods, in, out)
}

type startParams struct {
	Folder string `json:"folder"`
}

// nativeStart returns what the static site has in a folder's start.json.
func nativeStart(ctx context.Context, p startParams, _ webapi.Progress) (*json.RawMessage, error) {
	for _, s := range sections {
		if s.folder == p.Folder {
			content, err := s.start.marshal(ctx)
			return &content, err
		}
	}
	return nil, fmt.Errorf("folder: %q is not allowed: want that of a view, or settings", p.Folder)
}
