package site

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/coder/websocket"

	"interleave/cmd/internal/nativeworker"
	"interleave/cmd/internal/webapi"
	"interleave/internal/base/process"
	"interleave/internal/testutil/webclient"
	"interleave/sim"
	"interleave/sim/pool"
)

// carelessVariable makes the workers of a test have carelessMethods instead of the real ones.
const carelessVariable = "SITE_TEST_CARELESS"

// TestMain lets the test binary be its own worker process.
func TestMain(m *testing.M) {
	if os.Args[0] != "simulate" {
		_ = os.Setenv("GORACE", "atexit_sleep_ms=0")
		m.Run()
		return
	}
	out, _ := pool.TakeStreams()
	sim.TuneProcess()
	var err error
	if os.Getenv(carelessVariable) != "" {
		err = nativeworker.Work(context.Background(), carelessMethods(), os.Stdin, out)
	} else {
		err = Work(context.Background(), os.Stdin, out)
	}
	if err != nil {
		panic(err)
	}
}

func useCarelessWorkers(t *testing.T) {
	if !process.CanConfine {
		t.Skip("the web UI has no native workers on this system")
	}
	t.Setenv(carelessVariable, "1")
}

// carelessMethods do what no method should.
func carelessMethods() (methods []webapi.Method) {
	for name, f := range map[string]func(string) error{
		"read":  func(path string) error { _, err := os.ReadFile(path); return err },
		"list":  func(path string) error { _, err := os.ReadDir(filepath.Dir(path)); return err },
		"write": func(path string) error { return os.WriteFile(path, nil, 0o600) },
		"stat":  func(path string) error { _, err := os.Stat(path); return err },
		"mkdir": func(path string) error { return os.MkdirAll(path, 0o700) },
		"move":  func(path string) error { return os.Rename(path, path+".moved") },
		"empty": func(path string) error { return os.Truncate(path, 0) },
		"erase": os.Remove,
		"start": func(path string) error {
			return (&exec.Cmd{Path: "/bin/sh", Args: []string{"sh", "-c", ":"}, Stdin: os.Stdin, Stdout: os.Stderr, Stderr: os.Stderr}).Run()
		},
		"panic": func(text string) error { panic(text) },
		"print": func(text string) error { _, err := fmt.Print(text); return err },
		"hang":  func(string) error { select {} },
	} {
		methods = append(methods, webapi.NewMethod(name, func(_ context.Context, p string, _ webapi.Progress) (*string, error) { return &p, f(p) }))
	}
	return methods
}

// listen serves h for a test and returns its address.
func listen(t *testing.T, h http.Handler) string {
	return listenFor(t, nativeworker.Owner{UID: os.Geteuid(), Everyone: !process.CanConfine, Refused: func(err error) { t.Error(err) }}, h)
}

func listenFor(t *testing.T, owner nativeworker.Owner, h http.Handler) string {
	server := httptest.NewUnstartedServer(h)
	server.Config.ConnContext = owner.ConnContext
	server.Start()
	t.Cleanup(server.Close)
	return server.URL + "/"
}

// nativeHandler has a static site that answers every request with "static".
func nativeHandler(t *testing.T) http.Handler {
	h, err := NativeHandler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "static") }))
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func TestOnlyLocalVisitorsGetWorkers(t *testing.T) {
	h := nativeHandler(t)
	anyUser := nativeworker.Owner{Everyone: true}.ConnContext(t.Context(), nil)
	for _, c := range []struct {
		name                         string
		host, client, server, header string
		http10, local                bool
	}{
		{name: "by address", local: true},
		{name: "by name", host: "localhost:2357", local: true},
		{name: "IPv6", host: "[::1]:2357", client: "[::1]:9", server: "::1", local: true},
		{name: "another machine", client: "192.0.2.7:9"},
		{name: "another interface", server: "192.0.2.1"},
		{name: "DNS rebinding", host: "site.example:2357"},
		{name: "a name that begins alike", host: "localhost.example:2357"},
		{name: "a forwarded port", host: "localhost:8080"},
		{name: "no port", host: "localhost"},
		{name: "Forwarded", header: "Forwarded"},
		{name: "X-Forwarded-For", header: "X-Forwarded-For"},
		{name: "X-Real-IP", header: "X-Real-IP"},
		{name: "Via", header: "Via"},
		{name: "HTTP/1.0", http10: true},
	} {
		get := func(path string) *httptest.ResponseRecorder {
			server := &net.TCPAddr{IP: net.ParseIP(cmp.Or(c.server, "127.0.0.1")), Port: 2357}
			r := httptest.NewRequestWithContext(context.WithValue(anyUser, http.LocalAddrContextKey, server), http.MethodGet, path, nil)
			r.Host, r.RemoteAddr = cmp.Or(c.host, "127.0.0.1:2357"), cmp.Or(c.client, "127.0.0.1:9")
			r.Header.Set("Origin", "http://"+r.Host)
			r.Header.Set(cmp.Or(c.header, "X-Other"), "192.0.2.7")
			if c.http10 {
				r.ProtoMinor = 0
			}
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r)
			return w
		}
		if page := get("/").Body.String(); (page != "static") != c.local {
			t.Errorf("%s: the page is %.30q", c.name, page)
		}
		if status := get(workerPath).Code; (status != http.StatusForbidden) != c.local {
			t.Errorf("%s: the request for a worker has status %d", c.name, status)
		}
	}
}

// The server belongs to another user than the test's.
func TestOtherUsersGetTheStaticSite(t *testing.T) {
	address := listenFor(t, nativeworker.Owner{UID: os.Geteuid() + 1, Refused: func(error) {}}, nativeHandler(t))
	const refusal = "Only the user who has started simulate serve"
	for path, want := range map[string]string{
		"": "static", "main.js": "static", "build": "static", "build?load": "static",
		"worker": refusal, "worker?tests": refusal, "worker?build=" + nativeBuild(): refusal, "worker?build=0123": refusal,
	} {
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, address+path, nil)
		r.Header.Set("Origin", strings.TrimSuffix(address, "/"))
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		response.Body.Close()
		if !strings.HasPrefix(string(body), want) {
			t.Errorf("/%s: got %.60q, want %q", path, body, want)
		}
	}
}

func TestWhatTheStaticSiteServesLocally(t *testing.T) {
	address := listen(t, nativeHandler(t))
	for request, want := range map[string]bool{
		"": false, "main.js": false, "favicon.ico": false, ".well-known/devtools.json": false,
		" iframe": true, "?static": true, "simulator.bin": true, "wasm_exec.js": true, "watch/start.json": true,
	} {
		path, destination, _ := strings.Cut(request, " ")
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, address+path, nil)
		r.Header.Set("Sec-Fetch-Dest", destination)
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		response.Body.Close()
		if (string(body) == "static") != want {
			t.Errorf("%q: got %.30q", request, body)
		}
		if request == "" && response.Header.Get("Content-Security-Policy") != "frame-ancestors 'none'" {
			t.Error("the native page may be framed")
		}
	}
}

func TestOtherSitesGetNoWorker(t *testing.T) {
	address := listen(t, nativeHandler(t))
	own := strings.TrimSuffix(address, "/")
	for _, origin := range []string{"", "null", "http://site.example", "http://127.0.0.1:1", own + ".example", strings.Replace(own, "http", "https", 1)} {
		conn, response, err := websocket.Dial(t.Context(), own+workerPath, &websocket.DialOptions{HTTPHeader: http.Header{"Origin": {origin}}})
		if err == nil {
			conn.CloseNow()
		}
		if response == nil || response.StatusCode != http.StatusForbidden {
			t.Errorf("origin %q is not refused: %v", origin, err)
		}
	}
}

func TestOtherSitesStartNoWork(t *testing.T) {
	h := nativeHandler(t).(*nativeSite)
	h.manual = func() (map[string][]byte, error) {
		t.Error("the manual is rendered")
		return nil, nil
	}
	address := listen(t, h)
	expect := func(status int, headers string, paths ...string) {
		t.Helper()
		for _, path := range paths {
			r, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, address+path, nil)
			for header := range strings.FieldsSeq(headers) {
				name, value, _ := strings.Cut(header, "=")
				r.Header.Set(name, value)
			}
			response, err := http.DefaultClient.Do(r)
			if err != nil {
				t.Fatal(err)
			}
			_ = response.Body.Close()
			if response.StatusCode != status {
				t.Errorf("/%s with %s: the status is %d, want %d", path, headers, response.StatusCode, status)
			}
		}
	}
	const (
		script = "Sec-Fetch-Site=cross-site Origin=http://site.example"
		link   = "Sec-Fetch-Site=cross-site Sec-Fetch-User=?1"
		frame  = link + " Sec-Fetch-Dest=iframe"
	)
	costly := []string{"?static", "simulator.bin", "wasm_exec.js", "watch/start.json", "worker", "worker?build=1"}
	for _, headers := range []string{script, frame, "Sec-Fetch-Site=same-site", link + " Via=proxy", "Referer=http://site.example/ Via=proxy"} {
		expect(http.StatusForbidden, headers, append(costly, "", "index.html", "main.js", "manual/", "unknown")...)
	}
	for _, headers := range []string{link, "Origin=http://site.example", "Origin=null", "Referer=http://127.0.0.1:1/"} {
		expect(http.StatusForbidden, headers, costly...)
	}
	for _, headers := range []string{link, "Sec-Fetch-Site=none", "Sec-Fetch-Site=same-origin", "Referer=" + address} {
		expect(http.StatusOK, headers, "")
	}
	expect(http.StatusOK, "Origin=http://proxy.example", "main.js")

	expect(http.StatusOK, "Sec-Fetch-Site=same-origin", "?static")
	expect(http.StatusOK, frame, "")
	expect(http.StatusOK, link+" Via=proxy", "", "manual/")
	expect(http.StatusForbidden, script, "", "manual/", "worker")
}

// Whatever a method tries, its process has no access to files or programs.
func TestWorkersAreConfined(t *testing.T) {
	useCarelessWorkers(t)
	dir := t.TempDir()
	old, fresh := filepath.Join(dir, "old"), filepath.Join(dir, "new")
	if err := os.WriteFile(old, []byte("kept"), 0o600); err != nil {
		t.Fatal(err)
	}
	w := webclient.Connect(t, listen(t, nativeHandler(t)))
	calls := [][2]string{{"read", old}, {"list", old}, {"write", old}, {"write", fresh}, {"start", ""}}
	if runtime.GOOS == "linux" && (runtime.GOARCH == "amd64" || runtime.GOARCH == "arm64") {
		calls = append(calls, [][2]string{{"stat", old}, {"mkdir", fresh}, {"move", old}, {"empty", old}, {"erase", old}}...)
	}
	for _, c := range calls {
		if _, problem := w.Call(c[0], c[1]); !strings.Contains(problem, "the web UI has no access to files") {
			t.Errorf("%s: the error is %q", c, problem)
		}
	}
	text, _ := os.ReadFile(old)
	if files, _ := os.ReadDir(dir); len(files) != 1 || string(text) != "kept" {
		t.Errorf("the directory has %v, and the file has %q", files, text)
	}
}

func TestWorkerFailures(t *testing.T) {
	useCarelessWorkers(t)
	address := listen(t, nativeHandler(t))
	expect := func(problem, want string) {
		t.Helper()
		if !strings.Contains(problem, want) {
			t.Errorf("the error is %q, want %q", problem, want)
		}
	}
	_, problem := webclient.Connect(t, address).Call("panic", "a bug")
	expect(problem, "panic: a bug")

	w := webclient.Connect(t, address)
	if _, problem := w.Call("print", `{"kind": "failure", "reason": "printed"}`+"\nan unfinished line"); problem != "" {
		t.Errorf("a worker that prints fails: %s", problem)
	}
	_, problem = w.Call("hang", strings.Repeat("x", 32<<20))
	expect(problem, "larger than the limit of 32 MiB")

	w = webclient.Connect(t, address)
	w.Send("hang", "")
	_, problem = w.Call("print", "")
	expect(problem, "has not answered the previous one")
}

func TestPageOfAnotherBuildGetsNoWorker(t *testing.T) {
	address := listen(t, nativeHandler(t))
	for build, want := range map[string]bool{nativeBuild(): false, "0123": true, "": true} {
		response, err := http.Get(address + workerPath[1:] + "?build=" + build)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		if (response.StatusCode == http.StatusConflict) != want {
			t.Errorf("build %q: the status is %d", build, response.StatusCode)
		}
	}
}

func TestStaticBuildDependsOnModule(t *testing.T) {
	if build := staticCatalog([]byte{1}).Build; build == staticCatalog([]byte{2}).Build {
		t.Errorf("two modules have the build %q", build)
	}
}
