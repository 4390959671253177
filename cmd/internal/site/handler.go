package site

import (
	"bytes"
	"compress/gzip"
	"mime"
	"net/http"
	"path"
	"regexp"
	"strconv"
	"strings"
)

// acceptsGzip matches an Accept-Encoding header that lists gzip without a weight, as browsers do.
var acceptsGzip = regexp.MustCompile(`(^|,) *gzip *(,|$)`)

// Handler serves the files of the page.
func Handler(files map[string][]byte) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := fileName(r)
		data, ok := files[name]
		if !ok {
			http.NotFound(w, r)
			return
		}
		kind := mime.TypeByExtension(path.Ext(name))
		if path.Ext(name) == ".js" {
			kind = "text/javascript; charset=utf-8" // some systems have another in their tables
		}
		if kind == "" || path.Ext(name) == ".bin" {
			kind = "application/octet-stream"
		} else if acceptsGzip.MatchString(r.Header.Get("Accept-Encoding")) {
			data = compress(data)
			w.Header().Set("Content-Encoding", "gzip")
		}
		w.Header().Set("Content-Type", kind)
		w.Header().Set("Content-Length", strconv.Itoa(len(data)))
		w.Header().Set("Vary", "Accept-Encoding")
		w.Header().Set("Cache-Control", "no-cache") // the next program may bring another page
		_, _ = w.Write(data)                        // a reader who has left needs no answer
	})
}

// fileName returns the path in the site that a request asks for.
func fileName(r *http.Request) string {
	name := strings.TrimPrefix(r.URL.Path, "/")
	if strings.HasSuffix(name, "/") || name == "" {
		name += "index.html"
	}
	return name
}

// compress returns the concatenation of chunks as a gzip file.
func compress(chunks ...[]byte) []byte {
	var out bytes.Buffer
	const level = 8                          // Level 9 saves 3% of a module, and takes seven times as long.
	w, _ := gzip.NewWriterLevel(&out, level) // the level is valid, and writes to memory cannot fail
	for _, c := range chunks {
		_, _ = w.Write(c)
	}
	_ = w.Close()
	return out.Bytes()
}
