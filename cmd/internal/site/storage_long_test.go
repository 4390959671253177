//go:build long && unix

package site

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"interleave/internal/testutil/browser"
)

// recordCalls is a script that lists the methods that the page calls in window.calls.
const recordCalls = `window.calls = []
	const send = WebSocket.prototype.send
	WebSocket.prototype.send = function (request) { calls.push(JSON.parse(request).method); send.call(this, request) }`

// openWithScript serves the web UI with native workers, and runs a script before those of each index.html. The script
// can be replaced.
func openWithScript(t *testing.T, link, script string) (*browser.Page, *atomic.Pointer[string]) {
	var current atomic.Pointer[string]
	current.Store(&script)
	site := native.handler(t)
	address := listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/" {
			site.ServeHTTP(w, r)
			return
		}
		page := httptest.NewRecorder()
		r.Header.Del("Accept-Encoding")
		site.ServeHTTP(page, r)
		_, _ = io.WriteString(w, page.Body.String()+"<script>"+*current.Load()+"</script>")
	}))
	p := browser.Start(t, browser.Chromium, browser.Look{Width: 1280, Height: 800, Still: true})
	p.Open(address + "#" + link)
	return p, &current
}

func reload(p *browser.Page) {
	var address string
	p.Eval("location.href", &address)
	p.Open("about:blank")
	p.Open(address)
}

func expectCalls(t *testing.T, p *browser.Page, method string, want int) {
	t.Helper()
	var got int
	if p.Eval("calls.filter(method => method == "+quote(method)+").length", &got); got != want {
		t.Errorf("the page has called %s %d times, want %d", method, got, want)
	}
}

const twoRuns = "command=run&protocol=2pl,occ&" + briefRuns

func TestEveryViewSurvivesTheManual(t *testing.T) {
	t.Parallel()
	p, _ := openWithScript(t, twoRuns, recordCalls)
	p.Wait(experimentDone)
	p.Click(".panel input[type=checkbox]:checked")
	p.Wait(shows(".notice", "out of date"))
	visit(p, "protocol=si&"+briefRuns)
	p.Wait(watchIsDone + " && location.hash.includes('digest=')")
	visit(p, "view=labs&lab=two-transfers")
	p.Wait(shows("h1", "Do both transfers commit?"))
	p.Click(".answers label:nth-child(2)")
	p.Click("#run-lab")
	p.Wait("document.querySelector('.findings')")
	p.Click("nav [data-view=schedule]")
	p.Wait("document.querySelector('#schedule-text')")
	typeSchedule(p, "r1(q) c1")

	const manualTab = ".top nav a:last-child"
	followToPage(p, manualTab)
	followToPage(p, `#contents a[href$="guides/paper.html"]`)
	p.Click("#query")
	p.Type("raft")

	followToPage(p, "nav [data-view=schedule]")
	p.Wait("document.querySelector('#schedule-text')?.value == 'r1(q) c1'")
	p.Click("nav [data-view=experiment]")
	p.Wait(shows(".notice", "out of date") + " && document.querySelector('main[data-state=done] .results.stale')")
	p.Wait("location.hash.includes('protocol=occ&') && document.querySelectorAll('.panel input[type=checkbox]:checked').length == 1")
	p.Click("nav [data-view=watch]")
	p.Wait(watchIsDone + " && " + shows(".run", "Snapshot isolation"))
	p.Click("nav [data-view=labs]")
	p.Wait(shows(".answers label:has(:checked)", "Your prediction") + " && document.querySelector('.findings')")
	for _, method := range []string{"experiment.execute", "watch.run", "labs.run", "site.start"} {
		expectCalls(t, p, method, 0)
	}
	p.Eval("history.go(-3)", nil)
	p.Wait("document.querySelector('#schedule-text')?.value == 'r1(q) c1'")

	followToPage(p, manualTab)
	p.Wait("location.pathname.endsWith('paper.html') && document.querySelector('#query').value == 'raft' && document.querySelector('#found li')")
}

func TestStoredRunsBelongToOneBuild(t *testing.T) {
	t.Parallel()
	p, script := openWithScript(t, twoRuns, recordCalls)
	p.Wait(experimentDone)
	expectCalls(t, p, "experiment.execute", 2)
	reload(p)
	p.Wait(experimentDone + " && " + shows(".facts", "match the link"))
	expectCalls(t, p, "experiment.execute", 0)

	// The page takes itself for another build, but still gets this server's workers.
	script.Store(new(recordCalls + `
		const catalog = document.getElementById('catalog')
		catalog.text = JSON.stringify({...JSON.parse(catalog.text), build: 'other'})
		window.WebSocket = class extends WebSocket { constructor(url) { super(url.split('?')[0]) } }`))
	reload(p)
	p.Wait(experimentDone)
	expectCalls(t, p, "experiment.execute", 2)

	// Of three results of 30 MB, the oldest is evicted.
	var kept []bool
	p.Eval(`import('./lib/results.js').then(async ({SavedResults}) => {
		const saved = new SavedResults('test', 0), keys = ['a', 'b', 'c'], pause = () => new Promise(done => setTimeout(done, 50))
		const has = key => new SavedResults('test', 1).get(key).then(Boolean)
		for (const key of keys) {
			saved.set(key, key.repeat(30e6))
			await pause()
		}
		while (await has('a')) await pause()
		return Promise.all(keys.map(has))
	})`, &kept)
	if len(kept) != 3 || !kept[1] || !kept[2] {
		t.Errorf("which results are kept: %v", kept)
	}
}

func TestViewsWorkWithoutStorage(t *testing.T) {
	t.Parallel()
	const forbid = `for (const name of ['indexedDB', 'sessionStorage', 'localStorage'])
		Object.defineProperty(window, name, {get() { throw new DOMException('Denied', 'SecurityError') }})`
	const full = `IDBObjectStore.prototype.put = Storage.prototype.setItem = () => { throw new DOMException('Full', 'QuotaExceededError') }`
	p, script := openWithScript(t, twoRuns, forbid)
	p.Wait(experimentDone)
	script.Store(new(full))
	reload(p)
	p.Wait(experimentDone)
	visit(p, strings.TrimPrefix(twoRuns, "command=run&"))
	p.Wait(watchIsDone + " && location.hash.includes('digest=')")
}
