//go:build (slow || long) && unix

package site

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/txnproto/external"
)

// holds returns a JavaScript condition: the editor has the code.
func holds(code string) string { return "document.getElementById('code')?.value === " + quote(code) }

// The drafts need no Python, which these pages do not get.
func TestNoDraftIsLost(t *testing.T) {
	t.Parallel()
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
	browser.Each(t, browser.Look{Still: true}, func(t *testing.T, p *browser.Page) {
		open := func(p *browser.Page, address, code string) {
			p.Open(address)
			p.Wait(holds(code))
		}

		// Two tabs, and a third that has only looked.
		address := listen(t, Handler(files)) + "#view=protocol&assignment=deadlocks"
		p = p.NewTab() // In Firefox, the first window keeps the keyboard in its address bar.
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
	})
}
