//go:build unix

package browser

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// A Page is one page in one browser.
type Page struct {
	t         testing.TB
	wire      *wire
	context   string
	downloads string // the directory in which the browser saves files
}

func newPage(t testing.TB, w *wire, look Look, downloads string) *Page {
	t.Helper()
	var tree struct{ Contexts []struct{ Context string } }
	w.call("browsingContext.getTree", object{}, &tree)
	p := &Page{t: t, wire: w, context: tree.Contexts[0].Context, downloads: downloads}
	w.call("session.subscribe", object{"events": []string{"log.entryAdded"}}, nil)
	p.Resize(look.Width, look.Height)
	t.Cleanup(func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		for _, fault := range w.faults {
			t.Errorf("the page did not catch: %s", fault)
		}
	})
	return p
}

// NewTab returns an empty page of the same browser. It has a window of its own, since a hidden tab draws nothing.
func (p *Page) NewTab() *Page {
	p.t.Helper()
	var created struct{ Context string }
	p.wire.call("browsingContext.create", object{"type": "window"}, &created)
	tab := *p
	tab.context = created.Context
	tab.Resize(1366, 768)
	return &tab
}

// Focus brings the page to the front. Behind another, some keys have no effect.
func (p *Page) Focus() {
	p.t.Helper()
	p.wire.call("browsingContext.activate", object{"context": p.context}, nil)
}

// Close closes the page. The browser needs another one.
func (p *Page) Close() {
	p.t.Helper()
	p.wire.call("browsingContext.close", object{"context": p.context}, nil)
}

// Reload loads the page again.
func (p *Page) Reload() {
	p.t.Helper()
	p.wire.call("browsingContext.reload", object{"context": p.context, "wait": "complete"}, nil)
}

// TakeFaults returns the errors that the page has not caught so far, which then do not fail the test.
func (p *Page) TakeFaults() []string {
	p.wire.mu.Lock()
	defer p.wire.mu.Unlock()
	faults := p.wire.faults
	p.wire.faults = nil
	return faults
}

// Open loads a page and waits until it has loaded. file:// works as well as http://.
func (p *Page) Open(address string) {
	p.t.Helper()
	p.wire.call("browsingContext.navigate", object{"context": p.context, "url": address, "wait": "complete"}, nil)
}

// Beside calls use with an empty page of the same size in a new window. It shares the browser's profile with p, but not
// p's history or session storage.
func (p *Page) Beside(use func(other *Page)) {
	p.t.Helper()
	var size [2]int
	p.Eval("[innerWidth, innerHeight]", &size)
	var created struct{ Context string }
	p.wire.call("browsingContext.create", object{"type": "window"}, &created)
	other := &Page{t: p.t, wire: p.wire, context: created.Context, downloads: p.downloads}
	other.Resize(size[0], size[1])
	use(other)
	p.wire.call("browsingContext.close", object{"context": other.context}, nil)
	p.wire.call("browsingContext.activate", object{"context": p.context}, nil)
}

// Resize gives the page another width and height, in its pixels.
func (p *Page) Resize(width, height int) {
	p.t.Helper()
	p.wire.call("browsingContext.setViewport", object{
		"context": p.context, "viewport": object{"width": width, "height": height},
	}, nil)
	p.Eval(drawn, nil)
}

// drawn is a promise that the current layout is on the screen. Until then, pointer input may go to
// what the previous frame showed.
const drawn = "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"

// Eval evaluates a JavaScript expression in the page, waits for it if it is a promise,
// and reads its value into into as JSON. Into may be nil.
func (p *Page) Eval(expression string, into any) {
	p.t.Helper()
	var answer struct {
		Type             string
		Result           struct{ Value string }
		ExceptionDetails struct{ Text string }
	}
	p.wire.call("script.evaluate", object{
		// Comments at the end of the expression must not swallow the rest.
		"expression":      "(async () => JSON.stringify(await (" + expression + "\n)) ?? 'null')()",
		"target":          object{"context": p.context},
		"awaitPromise":    true,
		"resultOwnership": "none",
	}, &answer)
	if answer.Type != "success" {
		p.t.Fatalf("%s\n%s", answer.ExceptionDetails.Text, expression)
	}
	if into == nil {
		return
	}
	if err := json.Unmarshal([]byte(answer.Result.Value), into); err != nil {
		p.t.Fatalf("%s\nis %s: %v", expression, answer.Result.Value, err)
	}
}

// Leave evaluates an expression that replaces the page, and does not wait for the new one.
func (p *Page) Leave(expression string) {
	// The browser reports an error if the page is gone before it has answered.
	_ = p.wire.try("script.evaluate", object{"expression": expression, "target": object{"context": p.context}, "awaitPromise": false}, nil)
}

// Text returns the text that an element shows. It is picked by a CSS selector.
func (p *Page) Text(selector string) string {
	p.t.Helper()
	var text string
	p.Eval(element(selector)+".innerText", &text)
	return text
}

// longestWait limits a wait for a page that is still working.
const longestWait = 3 * patience

// Wait waits until a JavaScript expression is true. It waits longer while the page's text changes, as it does on a busy machine.
func (p *Page) Wait(expression string) {
	p.t.Helper()
	for end, before := time.Now().Add(longestWait), ""; !p.becomesTrue(expression); {
		text := p.Text("body")
		if text == before || time.Now().After(end) {
			p.t.Fatalf("waited in vain for %s\nthe page shows:\n%s", expression, text)
		}
		before = text
	}
}

// becomesTrue waits for an expression for as long as one answer of the browser may safely take.
func (p *Page) becomesTrue(expression string) (held bool) {
	p.t.Helper()
	p.Eval(`new Promise((done, fail) => {
		const end = Date.now() + `+string(mustJSON(patience.Milliseconds()/2))+`
		const look = () => {
			try {
				if (`+expression+`) done(true)
				else if (Date.now() > end) done(false)
				else setTimeout(look, 20)
			} catch (e) { fail(e) }
		}
		look()
	})`, &held)
	return held
}

// WaitAcrossReloads is Wait for a page that may reload itself, or that takes minutes.
func (p *Page) WaitAcrossReloads(expression string) {
	p.t.Helper()
	for end := time.Now().Add(longestWait); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		var answer struct{ Result struct{ Value bool } }
		params := object{"expression": "Boolean(" + expression + ")", "target": object{"context": p.context}, "awaitPromise": false}
		if p.wire.try("script.evaluate", params, &answer) == nil && answer.Result.Value {
			return
		}
	}
	p.t.Fatalf("waited in vain for %s\nthe page shows:\n%s", expression, p.Text("body"))
}

// Download clicks an element, waits until the browser has saved the named file, and returns its content.
func (p *Page) Download(selector, file string) string {
	p.t.Helper()
	path := filepath.Join(p.downloads, file)
	defer os.Remove(path) // Otherwise, the next download of that file would get another name.
	p.Click(selector)
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		// The browser renames a download when it is complete, and may reserve the name with an empty file.
		if data, err := os.ReadFile(path); err == nil && len(data) > 0 {
			return string(data)
		}
	}
	p.t.Fatalf("%s was not downloaded\nthe page shows:\n%s", file, p.Text("body"))
	return ""
}

// Click clicks into the middle of an element.
func (p *Page) Click(selector string) {
	p.t.Helper()
	x, y := p.point(selector, 0.5)
	p.pointer(move(x, y), press, release)
}

// DoubleClick clicks twice into the middle of an element.
func (p *Page) DoubleClick(selector string) {
	p.t.Helper()
	x, y := p.point(selector, 0.5)
	p.pointer(move(x, y), press, release, press, release)
}

// Hover moves the pointer to the middle of an element.
func (p *Page) Hover(selector string) {
	p.t.Helper()
	p.pointer(move(p.point(selector, 0.5)))
}

// Drag presses the pointer on an element and moves it sideways before letting go. The
// places are parts of the element's width: 0 is its left edge, 1 its right one.
func (p *Page) Drag(selector string, places ...float64) {
	p.t.Helper()
	var steps []object
	for i, place := range places {
		steps = append(steps, move(p.point(selector, place)))
		if i == 0 {
			steps = append(steps, press)
		}
	}
	p.pointer(append(steps, release)...)
}

// Press presses keys one after the other: letters, or names such as Tab, Enter and
// ArrowRight. Shift+Tab holds the first key while it presses the second.
func (p *Page) Press(keys ...string) {
	p.t.Helper()
	var steps []object
	for _, k := range keys {
		chord := strings.Split(k, "+")
		if k == "+" {
			chord = []string{k}
		}
		for _, part := range chord {
			steps = append(steps, object{"type": "keyDown", "value": p.key(part)})
		}
		for i := range chord {
			steps = append(steps, object{"type": "keyUp", "value": p.key(chord[len(chord)-1-i])})
		}
	}
	p.act(object{"type": "key", "id": "keyboard", "actions": steps})
}

// Type types a text, letter by letter.
func (p *Page) Type(text string) {
	p.t.Helper()
	p.Press(strings.Split(text, "")...)
}

// namedKeys are the characters that stand for keys without one, as the WebDriver
// standard lists them.
var namedKeys = map[string]string{
	"Backspace": "\uE003", "Tab": "\uE004", "Enter": "\uE007", "Shift": "\uE008", "Control": "\uE009", "Alt": "\uE00A",
	"Escape": "\uE00C", "Space": " ", "PageUp": "\uE00E", "PageDown": "\uE00F", "End": "\uE010", "Home": "\uE011",
	"ArrowLeft": "\uE012", "ArrowUp": "\uE013", "ArrowRight": "\uE014", "ArrowDown": "\uE015", "Delete": "\uE017",
}

func (p *Page) key(name string) string {
	p.t.Helper()
	if k, ok := namedKeys[name]; ok {
		return k
	}
	if len([]rune(name)) != 1 {
		p.t.Fatalf("no key is called %q", name)
	}
	return name
}

var (
	press   = object{"type": "pointerDown", "button": 0}
	release = object{"type": "pointerUp", "button": 0}
)

func move(x, y int) object { return object{"type": "pointerMove", "x": x, "y": y} }

func (p *Page) pointer(steps ...object) {
	p.t.Helper()
	p.act(object{"type": "pointer", "id": "mouse", "actions": steps})
}

func (p *Page) act(source object) {
	p.t.Helper()
	p.wire.call("input.performActions", object{"context": p.context, "actions": []object{source}}, nil)
}

// point returns where in the window a place of an element is, after scrolling to it.
func (p *Page) point(selector string, place float64) (x, y int) {
	p.t.Helper()
	var at [2]float64
	p.Eval(`(async () => {
		const e = `+element(selector)+`
		e.scrollIntoView({block: 'center', behavior: 'instant'})
		await `+drawn+`
		const r = e.getBoundingClientRect()
		return [r.left + r.width * `+string(mustJSON(place))+`, r.top + r.height / 2]
	})()`, &at)
	return int(at[0]), int(at[1])
}

// element is a JavaScript expression for the first element that a selector picks.
func element(selector string) string {
	quoted := string(mustJSON(selector))
	return `(document.querySelector(` + quoted + `) ?? (() => { throw new Error('nothing on the page is ' + ` + quoted + `) })())`
}

func mustJSON(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err) // only numbers and strings are written
	}
	return text
}
