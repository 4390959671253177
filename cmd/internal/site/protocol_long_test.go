//go:build long && unix

package site

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
)

// nodes defines objects and functions whose recursion is endless or deep.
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

// comparesCyclicLists overflows the browser's stack, because no Python code runs between its levels.
const comparesCyclicLists = "x, y = [], []; x.append(y), y.append(x); x == y"

// openEditorOnABadNetwork returns the editor after its third attempt to load.
func openEditorOnABadNetwork(t *testing.T) *browser.Page {
	const library = "python/python_stdlib.zip.bin"
	p, m := openMetered(t, "view=none")
	m.override(manifestFile, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })
	visit(p, "view=protocol")
	p.Wait(shows(".status.failed", "The editor cannot be loaded (python/manifest.json: 503"))

	// The server sends no headers. The editor asks for this file together with all others.
	m.override(manifestFile, nil)
	m.override(library, func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	p.Click(".status.failed button")
	p.Wait(`['pyodide.asm.wasm.bin', 'simulator.bin'].every(file => performance.getEntriesByType('resource').some(e => e.name.includes(file)))`)
	expireDownload(p)
	p.Wait(shows(".status.failed", library+": the download has stalled"))

	m.override(library, nil)
	p.Click(".status.failed button")
	p.Wait(shows(".verdict", "No failure in"))
	return p
}

func TestEditorRefusesWhatTheCommandLineWould(t *testing.T) {
	t.Parallel()
	needsPyodide(t)
	p := openEditorOnABadNetwork(t)
	for _, c := range []struct{ line, selector, want string }{
		{"a == b", ".cause", "RecursionError"},
		{"repr(a)", ".cause", "RecursionError"},
		{"hash(a)", ".cause", "RecursionError"},
		{"a.missing", ".cause", "RecursionError"},
		{`f"{op.kind + "!"}"`, ".cause", "must also run on Python 3.9"},
		{"if tx.id == 1 and op.key == 1: depth(100), plain(900)", ".verdict", "No failure in"},
		{comparesCyclicLists, ".status", "RecursionError"},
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
}

func TestSandboxNeedsItsPolicy(t *testing.T) {
	t.Parallel()
	const host = "protocol/sandbox/host.js"
	files := maps.Clone(built(t))
	files[host] = []byte(strings.Replace(string(files[host]), `content="${policy}"`, "", 1))
	if _, reached := openEscapes(t, browser.Chromium, files); reached.Load() == 0 {
		t.Error("the code has made no request, so the other tests of the sandbox show nothing")
	}
}

func TestSandboxInFirefox(t *testing.T) {
	t.Parallel()
	p, reached := openEscapes(t, browser.Firefox, built(t))
	p.Wait(shows(".cause", "allowed: []"))
	for _, c := range []struct{ code, selector, want string }{
		{starterWith("while True: pass"), ".cause", "is this loop endless?"},
		{starterWith("repr(a)") + nodes, ".cause", "RecursionError"},
		{brokenStarter, ".explain", "Wrong: access(T2, update k1) → granted"},
		{starterWith(comparesCyclicLists), ".status", "RecursionError"},
	} {
		typeCode(p, c.code)
		p.Wait(shows(c.selector, c.want) + " && " + testEnded)
	}
	if reached.Load() > 0 {
		t.Errorf("the code has made %d requests", reached.Load())
	}
	if faults := fmt.Sprint(p.TakeFaults()); !strings.Contains(faults, "Content-Security-Policy") {
		t.Errorf("Firefox reports no blocked request: %s", faults)
	}
}
