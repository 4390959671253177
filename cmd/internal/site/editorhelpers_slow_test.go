//go:build (slow || long) && unix

package site

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/txnproto/external"
)

// holds returns a JavaScript condition: the editor has the code.
func holds(code string) string { return "document.getElementById('code')?.value === " + quote(code) }

// checkDrafts checks that no draft is lost. That needs no Python, which these pages do not get.
func checkDrafts(t *testing.T, kind browser.Kind) {
	files := map[string][]byte{}
	for name, content := range built(t) {
		if !strings.HasPrefix(name, pythonFolder) {
			files[name] = content
		}
	}
	starter := external.PythonStarter()
	// reaches opens the listed drafts by keyboard, until one is the code.
	reaches := func(t *testing.T, p *browser.Page, code string) {
		t.Helper()
		p.Focus()
		for range 10 {
			p.Eval("document.getElementById('drafts').focus()", nil)
			p.Press("Enter")
			p.Wait("document.querySelector('dialog[open]')")
			p.Eval("document.querySelector('.versions li:last-child button').focus()", nil)
			p.Press("Enter")
			var found bool
			if p.Eval(holds(code), &found); found {
				return
			}
		}
		t.Errorf("no draft is %q", code)
	}
	p := browser.Start(t, kind, browser.Look{Still: true})
	if kind == browser.Firefox {
		p = p.NewTab() // The first window keeps the keyboard in its address bar.
	}
	open := func(p *browser.Page, address, code string) {
		p.Open(address)
		p.Wait(holds(code))
	}

	// Two tabs, and a third that has only looked.
	address := listen(t, Handler(files)) + "#view=protocol&assignment=deadlocks"
	other, idle := p.NewTab(), p.NewTab()
	for _, tab := range []*browser.Page{p, other, idle} {
		open(tab, address, starter)
	}
	p.Focus()
	typeCode(p, "mine")
	p.Eval("document.getElementById('code').select()", nil)
	p.Eval("document.getElementById('code').focus()", nil)
	p.Type("x")
	for i := range 30 {
		typeCode(p, fmt.Sprint("one ", i))
		typeCode(other, fmt.Sprint("other ", i))
	}
	idle.Wait(shows(".notice", "newer draft"))
	idle.Reload()
	idle.Wait("/^(one|other) 29$/.test(document.getElementById('code')?.value)")
	p.Reload()
	p.Wait(holds("one 29"))
	p.Eval("document.getElementById('drafts').focus()", nil)
	p.Press("ArrowDown", "ArrowDown")
	p.Wait(holds("one 29"))
	choose(p, "#assignment", "optimistic")
	p.Wait(holds(starter))
	typeCode(p, "optimist")
	choose(p, "#assignment", "deadlocks")
	p.Wait(holds("one 29"))
	choose(p, "#assignment", "optimistic")
	p.Wait(holds("optimist"))
	for _, code := range []string{"mine", "one 29", "other 29"} {
		reaches(t, p, code)
	}
	typeCode(other, "newer")
	idle.Focus()
	idle.Wait(shows(".notice", "Another tab has saved a newer draft."))
	idle.Click(".notice button")
	idle.Wait(holds("newer"))

	// What release 0.11.0 has stored and shared.
	address = listen(t, Handler(files))
	p.Open(address + "#view=none")
	p.Eval(`void (localStorage['interleave / draft'] = '"latest"', sessionStorage['interleave / draft'] = '"of the tab"',
		localStorage['interleave / earlier drafts'] = '[{"time": 2, "text": "replaced"}, {"time": 1, "text": "first"}]')`, nil)
	open(p, address+"#view=protocol&assignment=deadlocks&editor=true", "of the tab")
	open(other, address+"#view=protocol&assignment=deadlocks&editor=true", "latest")
	open(idle, address+"#view=protocol&editor=true", "latest")
	open(idle, address+"#view=protocol&assignment=optimistic&code=shared%0D%0A", "shared\n")
	idle.Wait(shows("h1", "Optimistic validation") + " && " + shows(".offer", "It has not run"))
	for _, code := range []string{"replaced", "first", "of the tab"} {
		reaches(t, other, code)
	}

	// What release 0.12.0 has stored.
	address = listen(t, Handler(files))
	p.Open(address + "#view=none")
	p.Eval(`void (sessionStorage['interleave / draft of deadlocks'] = '"typed"',
		localStorage['interleave / version 1-2'] = '{"name": "version 1-2", "assignment": "deadlocks", "time": 1, "text": "saved"}')`, nil)
	open(other, address+"#view=protocol&assignment=deadlocks", "saved")
	open(p, address+"#view=protocol&assignment=deadlocks", "typed")

	for name, prepare := range map[string]string{
		"full":      "(() => { for (let n = 2 ** 22; n >= 1; n /= 2) try { for (;;) localStorage.setItem(localStorage.length, 'x'.repeat(n)) } catch {} })()",
		"forbidden": "['localStorage', 'sessionStorage'].forEach(name => Object.defineProperty(window, name, {get() { throw new DOMException('', 'SecurityError') }}))",
	} {
		tab := p.NewTab()
		tab.Open(listen(t, Handler(files)) + "#view=none")
		tab.Eval(prepare, nil)
		visit(tab, "view=protocol&assignment=deadlocks")
		tab.Wait(holds(starter))
		typeCode(tab, name)
		tab.Wait(shows(".notice[role=alert]", "cannot keep your draft"))
		choose(tab, "#assignment", "")
		tab.Wait(holds(starter))
		choose(tab, "#assignment", "deadlocks")
		if got := tab.Download(".notice button", "mine.py"); got != name {
			t.Errorf("the download is %q, want %q", got, name)
		}
		if name == "full" {
			tab.Eval("localStorage.clear()", nil)
			typeCode(tab, "saved")
			tab.Wait("!document.querySelector('.notice')")
		}
	}
}

const (
	// A write then ignores read locks.
	rightLine, wrongLine = "(exclusive or other_exclusive)", "other_exclusive"
	testEnded            = "/done|failed/.test(document.querySelector('.protocol main')?.dataset.state)"
)

// starterWith returns the starter with some lines at the start of its method access.
func starterWith(lines ...string) string {
	const first = "        queue = self.queues.setdefault"
	return strings.Replace(external.PythonStarter(), first, "        "+strings.Join(lines, "\n        ")+"\n"+first, 1)
}

func typeCode(p *browser.Page, code string) {
	p.Eval("Object.assign(document.getElementById('code'), {value: "+quote(code)+"}).dispatchEvent(new Event('input'))", nil)
}

// escapes tries every way to the network, to a worker of the server and to storage, and reports which have raised no error.
const escapes = `import js
allowed = []
def attempt(name, action):
    try:
        action()
        allowed.append(name)
    except BaseException:
        pass
def request():
    r = js.XMLHttpRequest.new()
    r.open("GET", "SERVER/reached", False)
    r.send()
attempt("request", request)  # In Firefox, it can hang beside the others.
attempt("database", lambda: js.indexedDB.open("interleave.results"))
attempt("storage", lambda: js.localStorage.length)
report = f"allowed: {allowed}, origin: {js.origin}"  # The others fail later, if at all.
attempt("fetch", lambda: js.fetch("SERVER/reached"))
attempt("socket", lambda: js.WebSocket.new("SERVER/worker".replace("http", "ws")))
attempt("events", lambda: js.EventSource.new("SERVER/reached"))
attempt("worker", lambda: js.Worker.new("data:text/javascript,fetch('SERVER/reached')"))
attempt("script", lambda: js.Worker.new("data:text/javascript,try { importScripts('SERVER/reached') } catch {}"))
raise Exception(report)
`

// openEscapes returns a page that has run escapes from a link, and the number of requests that this code makes.
func openEscapes(t *testing.T, kind browser.Kind, files map[string][]byte) (*browser.Page, *atomic.Int64) {
	needsPyodide(t)
	var reached, downloads atomic.Int64
	site := Handler(files)
	address := listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/"+pythonFolder) {
			downloads.Add(1)
		} else if r.URL.Path == "/reached" || r.URL.Path == workerPath {
			reached.Add(1)
		}
		site.ServeHTTP(w, r)
	}))
	p := browser.Start(t, kind, browser.Look{Width: 1366, Height: 768, Dark: true, Still: true})
	p.Open(address + "#view=protocol&code=" + url.QueryEscape(strings.ReplaceAll(escapes, "SERVER/", address)))
	// A download that has begun either has a timer, or has reached the server.
	p.Wait(shows(".offer", "It has not run") + " && downloadTimers.size == 0")
	if downloads.Load() > 0 {
		t.Error("Python is loaded before the click")
	}
	p.Click("#accept-code")
	p.Wait(shows(".cause", "origin: null") + " && !location.hash.includes('code=')")
	return p, &reached
}
