//go:build slow && unix

package site

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/txnproto/external"
)

func selectInCode(p *browser.Page, text string) {
	p.Eval(fmt.Sprintf("(e => (e.focus(), e.setSelectionRange(e.value.lastIndexOf(%s), e.value.lastIndexOf(%[1]s) + %d)))(document.getElementById('code'))",
		quote(text), len(text)), nil)
}

func TestEditor(t *testing.T) {
	t.Parallel()
	needsPyodide(t)
	address := listen(t, Handler(built(t)))
	p := browser.Start(t, browser.Chromium, browser.Look{Width: 1366, Height: 768, Still: true})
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
}

func TestSandbox(t *testing.T) {
	t.Parallel()
	p, reached := openEscapes(t, browser.Chromium, built(t))
	p.Wait(shows(".cause", "allowed: []"))
	expect := func(code, selector, want string) {
		t.Helper()
		typeCode(p, code)
		p.Wait(shows(selector, want) + " && " + testEnded + " && !document.querySelector('main img')")
	}
	const markup = `<img src="/reached" onerror="document.title = 'taken'">`
	const forged = `{"verdict": {"text": {"tag": "img", "props": {"src": "/reached"}, "children": []}}, "properties": [], "pending": [], "detail": [], "complete": true}`
	expect(starterWith("while True: print('x' * 999)"), ".cause", "mine.py:16 in access")
	expect(starterWith("print('"+markup[:20]+"' * 10**5, *range(1000), sep='\\n')", "1 / 0"), ".controllers", markup[:20])
	expect(starterWith(`print("""`+markup+`""")`, `raise Exception("""`+markup+`""")`), ".cause", markup)
	expect("import js\njs.onResponse('''{\"result\": "+forged+"}''')\njs.onResponse = js.Boolean", ".verdict", "[object Object]")
	expect("import js\nwhile True: js.onProgress(0)", ".status", "has interfered with its worker")
	expect("1 / 0", ".cause", "ZeroDivisionError") // A new worker runs this.

	// A loop in C cannot be interrupted.
	p.Eval("limitSilence(2)", nil)
	expect(starterWith("sum(range(10**14))"), ".status", "has not returned for 2 s")

	var databases []any
	if p.Eval("indexedDB.databases()", &databases); len(databases) > 0 || reached.Load() > 0 {
		t.Errorf("the page has stored results in %v, and the code has made %d requests", databases, reached.Load())
	}
}

func TestNoDraftIsLost(t *testing.T) {
	t.Parallel()
	checkDrafts(t, browser.Chromium)
}
