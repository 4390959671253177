//go:build (slow || long) && unix

package site

import (
	"context"
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"

	"interleave/internal/testutil/browser"
)

var builtFiles = sync.OnceValues(func() (map[string][]byte, error) { return Files(context.Background()) })

// built returns the files of the web UI, which all tests share.
func built(t *testing.T) map[string][]byte {
	t.Helper()
	files, err := builtFiles()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func needsPyodide(t *testing.T) {
	if missing := Missing(built(t)); strings.Contains(missing, "not on the PATH") {
		t.Skip(missing)
	} else if missing != "" {
		t.Fatal(missing)
	}
}

// A workerKind is where the page's calls are executed. Native workers are several times faster, so the tests of a
// view use them.
type workerKind string

const (
	native workerKind = "native"
	wasm   workerKind = "WebAssembly"
)

func (k workerKind) handler(t *testing.T) http.Handler {
	if k == native {
		return nativeHandler(t)
	}
	return Handler(built(t))
}

// open shows a link of the web UI in Chromium.
func (k workerKind) open(t *testing.T, link string) *browser.Page {
	t.Helper()
	address := listen(t, k.handler(t))
	p := browser.Start(t, browser.Chromium, browser.Look{Width: 1280, Height: 800, Still: k == native})
	p.Open(address + "#" + link)
	return p
}

// visit follows a link without reloading the page.
func visit(p *browser.Page, link string) { p.Eval("void (location.hash = "+quote(link)+")", nil) }

// shows returns a JavaScript condition: an element that the selector matches shows the text.
func shows(selector, text string) string {
	return "[...document.querySelectorAll(" + quote(selector) + ")].some(e => (e.innerText ?? e.textContent).includes(" + quote(text) + "))"
}

func quote(text string) string {
	quoted, _ := json.Marshal(text)
	return string(quoted)
}

// audit fails the test if axe-core finds a serious or critical accessibility violation in what the page shows.
func audit(t *testing.T, p *browser.Page) {
	t.Helper()
	axe, err := os.ReadFile("../../../tools/web/node_modules/axe-core/axe.min.js")
	if err != nil {
		t.Run("audit", func(t *testing.T) { t.Skip("axe-core is missing: run scripts/check-js") })
		return
	}
	var loaded bool
	if p.Eval("'axe' in window", &loaded); !loaded {
		p.Eval("void (0, eval)("+quote(string(axe))+")", nil)
	}
	var violations []string
	p.Eval(`axe.run({resultTypes: ['violations']}).then(r => r.violations.filter(v => ['serious', 'critical'].includes(v.impact))
		.flatMap(v => v.nodes.map(n => v.id + ' at ' + n.target + ': ' + n.failureSummary)))`, &violations)
	for _, v := range violations {
		t.Error(v)
	}
}
