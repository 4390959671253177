//go:build (slow || long) && unix

package site

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/suite"
	"interleave/txnproto/external"
)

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

func selectInCode(p *browser.Page, text string) {
	p.Eval(fmt.Sprintf("(e => (e.focus(), e.setSelectionRange(e.value.lastIndexOf(%s), e.value.lastIndexOf(%[1]s) + %d)))(document.getElementById('code'))",
		quote(text), len(text)), nil)
}

func TestEditor(t *testing.T) {
	suite.SkipInSample(t)
	t.Parallel()
	needsPyodide(t)
	address := listen(t, Handler(built(t)))
	browser.Each(t, browser.Look{Width: 1366, Height: 768, Still: true}, func(t *testing.T, p *browser.Page) {
		p.Open(address + "#view=protocol")
		p.Wait(testEnded + " && " + shows(".verdict", "No failure in 11 quick properties"))

		selectInCode(p, rightLine)
		p.Type(wrongLine)
		p.Press("End", "Enter", "Shift+Tab", "Tab")
		p.Type("print('blocks', op.key)")
		p.Wait(testEnded + " && " + shows(".cause", "lost update") + " && " + shows(".explain", "Wrong: access(T2, update k1) → granted, at mine.py:30"))
		p.Wait(shows(".answered", "return GRANTED") + " && " + shows(".controllers", "queues = {k1: [(T1, False), (T2, True)]}"))
		p.Press("Escape", "Tab", "ArrowRight")
		p.Wait(shows(".explain", "waits for T2") + " && " + shows(".controllers", "blocks k1") + " && " + shows(".answered", "return wait"))
		audit(t, p)

		p.Open(address + "?again#view=protocol")
		p.Wait(testEnded + " && " + shows(".explain", "Wrong"))
		if code := p.Download("#download", "mine.py"); !strings.Contains(code, "other_exclusive:\n                print('blocks', op.key)\n") {
			t.Errorf("the download is\n%s", code)
		}
		// Other properties fail before that of this link.
		visit(p, "view=protocol&failure=write-skew&step=2")
		p.Wait(testEnded + " && " + shows(".cause", "write-skew") + " && " + shows(".debugger", "Step 2 of"))
		selectInCode(p, "and "+wrongLine)
		p.Type("and " + rightLine)
		p.Wait(testEnded + " && " + shows(".verdict", "No failure in 11") + " && !document.querySelector('.debugger')")

		// No replacement loses the draft.
		for _, code := range []string{"first", "second"} {
			visit(p, "view=protocol&code="+code)
			p.Wait(shows(".offer", "It would replace your draft"))
			p.Click("#accept-code")
			p.Wait(shows(".cause", "name '"+code+"' is not defined"))
		}
		p.Click("#drafts")
		p.Click(".versions li:nth-child(3) .link")
		p.Wait("document.getElementById('code').value.includes(\"print('blocks'\")")

		// An assignment has a draft of its own, which earns nothing yet.
		visit(p, "view=protocol&assignment=wound-wait")
		p.Wait(testEnded + " && " + shows(".verdict", "0 of 100 points") + " && !document.querySelector('.verdict .bad') && " + holds(external.PythonStarter()))
		p.Wait(shows(".task", "A retry keeps its age.") + " && " + shows(".requirements", "T2 aborts, T1 commits"))
		p.Click(".requirements li:nth-child(6) button")
		p.Wait(shows(".explain", "access(T2, update x) → aborted (wait-die), at mine.py:31, but the assignment expects that T2 waits"))
		audit(t, p)
	})
}

func TestEditorRefusesWhatTheCommandLineWould(t *testing.T) {
	suite.SkipInSample(t)
	t.Parallel()
	needsPyodide(t)
	address := listen(t, Handler(built(t)))
	const nodes = `import dataclasses
@dataclasses.dataclass
class Node:
    others: List[Node]
    def __repr__(self): return f"{self.others[:]}"
    def __hash__(self): return hash(tuple(self.others))
    def __getattr__(self, name): return self.missing
a, b = Node([]), Node([])
a.others.append(b), b.others.append(a)
def depth(n): return n and 1 + max(depth(m) for m in [n - 1])
def plain(n): return n and 1 + plain(n - 1)
`
	browser.Each(t, browser.Look{Still: true}, func(t *testing.T, p *browser.Page) {
		p.Open(address + "#view=protocol")
		p.Wait(testEnded)
		for _, c := range []struct{ line, selector, want string }{
			{"a == b", ".cause", "RecursionError"},
			{"repr(a)", ".cause", "RecursionError"},
			{"hash(a)", ".cause", "RecursionError"},
			{"a.missing", ".cause", "RecursionError"},
			{"x, y = [], []; x.append(y), y.append(x); x == y", ".status", "RecursionError"},
			{`f"{op.kind + "!"}"`, ".cause", "must also run on Python 3.9"},
			{"if tx.id == 1 and op.key == 1: depth(100), plain(900)", ".verdict", "No failure in"},
		} {
			typeCode(p, starterWith(c.line)+nodes)
			p.Wait(shows(c.selector, c.want) + " && " + testEnded)
			if text := p.Text(c.selector); c.want == "RecursionError" && !strings.Contains(text, "mine.py:") {
				t.Errorf("%s: the error has no line: %s", c.line, text)
			}
		}
		for _, fault := range p.TakeFaults() {
			t.Log(fault) // Pyodide reports the overflow of the lists.
		}
	})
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

func TestSandbox(t *testing.T) {
	t.Parallel()
	needsPyodide(t)
	// start returns a page with code from a link, and the number of requests that this code makes.
	start := func(t *testing.T, kind browser.Kind, files map[string][]byte) (*browser.Page, *atomic.Int64) {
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
		p.Wait(shows(".offer", "It has not run"))
		if time.Sleep(500 * time.Millisecond); downloads.Load() > 0 {
			t.Error("Python is loaded before the click")
		}
		p.Click("#accept-code")
		p.Wait(shows(".cause", "origin: null") + " && !location.hash.includes('code=')")
		return p, &reached
	}

	t.Run("without its policy", func(t *testing.T) {
		const host = "protocol/sandbox/host.js"
		files := maps.Clone(built(t))
		files[host] = []byte(strings.Replace(string(files[host]), `content="${policy}"`, "", 1))
		if _, reached := start(t, browser.Chromium, files); reached.Load() == 0 {
			t.Error("the code has made no request, so the other tests show nothing")
		}
	})
	t.Run("Firefox", func(t *testing.T) {
		p, reached := start(t, browser.Firefox, built(t))
		p.Wait(shows(".cause", "allowed: []"))
		typeCode(p, starterWith("while True: pass"))
		if p.Wait(shows(".cause", "is this loop endless?")); reached.Load() > 0 {
			t.Errorf("the code has made %d requests", reached.Load())
		}
		if faults := fmt.Sprint(p.TakeFaults()); !strings.Contains(faults, "Content-Security-Policy") {
			t.Errorf("Firefox reports no blocked request: %s", faults)
		}
	})
	t.Run("Chromium", func(t *testing.T) {
		p, reached := start(t, browser.Chromium, built(t))
		p.Wait(shows(".cause", "allowed: []"))
		const markup = `<img src="/reached" onerror="document.title = 'taken'">`
		const forged = `{"verdict": {"text": {"tag": "img", "props": {"src": "/reached"}, "children": []}}, "properties": [], "pending": [], "detail": [], "complete": true}`
		for _, c := range []struct{ code, selector, want string }{
			{starterWith("while True: print('x' * 999)"), ".cause", "mine.py:16 in access"},
			{starterWith("print('"+markup[:20]+"' * 10**5, *range(1000), sep='\\n')", "1 / 0"), ".controllers", markup[:20]},
			{starterWith(`print("""`+markup+`""")`, `raise Exception("""`+markup+`""")`), ".cause", markup},
			{"import js\njs.onResponse('''{\"result\": " + forged + "}''')\njs.onResponse = js.Boolean", ".verdict", "[object Object]"},
			{"import js\nwhile True: js.onProgress(0)", ".status", "has interfered with its worker"},
			{starterWith("sum(range(10**14))"), ".status", "has not returned for 15 s"},
			{external.PythonStarter(), ".verdict", "No failure in 11 quick properties"},
		} {
			typeCode(p, c.code)
			p.Wait(shows(c.selector, c.want) + " && " + testEnded + " && !document.querySelector('main img')")
		}
		audit(t, p)
		var databases []any
		if p.Eval("indexedDB.databases()", &databases); len(databases) > 0 || reached.Load() > 0 {
			t.Errorf("the page has stored results in %v, and the code has made %d requests", databases, reached.Load())
		}
	})
}
