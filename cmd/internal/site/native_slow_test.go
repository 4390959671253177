//go:build slow && unix

package site

import (
	"encoding/json"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/webclient"
	"interleave/sim/spec"
)

// Each setting names an existing file or a new path, in a link, an imported spec and a job. Files that the call could
// read would make it succeed, or appear in its error.
func TestNoSettingReachesAFile(t *testing.T) {
	t.Parallel()
	const secret = "s3cret"
	dir := t.TempDir()
	inputs := map[string]string{
		"q.sql":         "select " + secret + ";",
		"rtt.csv":       "," + secret + ",b\n" + secret + ",1,20\nb,20,1\n",
		"ycsb.property": secret + "=1\n",
		"lab.yaml":      secret + ": 1\n",
	}
	paths := []string{filepath.Join(dir, "new")}
	for name, text := range inputs {
		paths = append(paths, filepath.Join(dir, name))
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	w := webclient.Connect(t, listen(t, nativeHandler(t)))
	call := func(method string, params any) json.RawMessage {
		t.Helper()
		result, problem := w.Call(method, params)
		if all := string(result) + problem; strings.Contains(all, secret) {
			t.Errorf("%s %s has read a file: %.300s", method, params, all)
		}
		return result
	}
	type object = map[string]any
	const brief = "protocol=2pl&distribution=uniform&keys=10&requests=5&warmup=0s"
	for _, path := range paths {
		for _, f := range spec.Fields() {
			if f.Kind == spec.KindNumber || f.Kind == spec.KindWhole || f.Kind == spec.KindBool {
				continue
			}
			call("watch.plan", object{"link": brief + "&" + f.Name + "=" + path})
			call("settings.import", object{"files": []object{{"name": "spec.yaml", "data": []byte(f.Name + ": " + path)}}})
		}
	}
	call("labs.run", object{"lab": dir})

	var step struct{ Jobs []struct{ Job string } }
	var job object
	if err := json.Unmarshal(call("experiment.start", object{"link": "command=run&" + brief}), &step); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(step.Jobs[0].Job), &job); err != nil {
		t.Fatal(err)
	}
	job["mode"] = nil // Only hashicorp/raft has data files.
	for _, field := range []string{"data-dir", "history", "trace", "events", "kept"} {
		job[field] = filepath.Join(dir, field)
	}
	text, _ := json.Marshal(job)
	if call("experiment.execute", object{"job": string(text)}) == nil {
		t.Error("the job has failed: want it executed without its files")
	}
	if files, _ := os.ReadDir(dir); len(files) != len(inputs) {
		t.Errorf("the directory has %v", files)
	}
}

func TestNativeWorkersEndWithThePage(t *testing.T) {
	t.Parallel()
	var workers atomic.Int32
	site := native.handler(t)
	address := listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == workerPath {
			workers.Add(1)
			defer workers.Add(-1)
		}
		site.ServeHTTP(w, r)
	}))
	expectWorkers := func(n int32) {
		t.Helper()
		for deadline := time.Now().Add(patience); workers.Load() != n; time.Sleep(10 * time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatalf("there are %d workers, want %d", workers.Load(), n)
			}
		}
	}
	p := browser.Start(t, browser.Chromium, browser.Look{Still: true})
	p.Open(address + "#protocol=2pl&distribution=uniform&replication=quorum&requests=100000000")
	p.Wait(shows(".status", "Simulating") + " && document.querySelector('.status progress').value > 0")
	expectWorkers(1)
	p.Click(".status button")
	expectWorkers(0)
	p.Click(".status button")
	expectWorkers(1)
	p.Open("about:blank") // The browser keeps the page for the Back button.
	expectWorkers(0)

	// A download repeats an experiment whose worker has ended.
	p.Open(address + "#command=run&protocol=2pl&clients=2,4&" + briefRuns)
	p.Wait(experimentDone)
	p.Eval("void ['pagehide', 'pageshow'].forEach(type => dispatchEvent(new Event(type)))", nil)
	expectWorkers(0)
	if got := download(p, "data.csv"); !strings.Contains(got, "2pl") {
		t.Errorf("the download is %q", got)
	}
}

// This proxy rewrites Host and adds no header, so only the page can tell that it is not local.
func TestVisitorBehindASilentProxy(t *testing.T) {
	t.Parallel()
	site, err := NativeHandler(wasm.handler(t))
	if err != nil {
		t.Fatal(err)
	}
	server, _ := url.Parse(listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == workerPath {
			t.Error("the page has asked for a native worker")
		}
		if r.URL.Path == "/simulator.bin" {
			http.NotFound(w, r)
			return
		}
		site.ServeHTTP(w, r)
	})))
	proxy := listen(t, &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(server) }})
	p := browser.Start(t, browser.Chromium, browser.Look{Still: true})
	// Open would fail, because the page replaces itself while it loads.
	p.Open(proxy + "manual/")
	p.Eval(`void document.body.append(Object.assign(document.createElement('button'), {id: 'go', textContent: 'go',
		onclick: () => { window.tab = open('/#view=experiment') }}))`, nil)
	p.Click("#go")
	// The static site has the default experiment without simulating it.
	p.Wait("window.tab?.location.search == '?static' && tab.document.querySelector('.facts')?.textContent.includes('checks passed')")
}

// If another site's script opens the local page, the user has to confirm, and the link keeps its settings.
func TestOtherSiteNeedsConfirmation(t *testing.T) {
	t.Parallel()
	// A page cannot be queried while it is being replaced, so each page reports itself with a request.
	site, shown := native.handler(t), make(chan bool, 10)
	link := listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		site.ServeHTTP(w, r)
		switch {
		case r.URL.Path == "/shown" || r.URL.Path == "/main.js":
			shown <- true
		case isCrossSite(r):
			_, _ = w.Write([]byte("<script>fetch('/shown')</script>"))
		}
	})) + "#view=schedule"
	awaitPage := func() {
		t.Helper()
		select {
		case <-shown:
		case <-time.After(patience):
			t.Fatal("no page has loaded")
		}
	}
	other := listen(t, Handler(map[string][]byte{"index.html": []byte(`<!doctype html><link rel="icon" href="data:,">`)}))
	p := browser.Start(t, browser.Chromium, browser.Look{Still: true})
	p.Open(other)
	p.Leave("location.assign('" + link + "')")
	awaitPage()
	p.Leave("document.getElementById('confirm').click()")
	awaitPage()
	p.Wait("document.getElementById('catalog') && location.href.startsWith('" + link + "')")
}
