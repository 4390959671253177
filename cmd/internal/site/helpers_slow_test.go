//go:build (slow || long) && unix

package site

import (
	"archive/zip"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/cmd/internal/live"
	"interleave/course/labs"
	"interleave/internal/testutil/browser"
	"interleave/reports"
	"interleave/sim"
)

// patience limits a wait outside the browser. It only guards against a hang.
const patience = 5 * time.Minute

var builtFiles = sync.OnceValues(func() (map[string][]byte, error) {
	files, err := Files(context.Background())
	if err != nil {
		return nil, err
	}
	return files, replaceClocks(files)
})

// built returns the files of the static site, which all tests share.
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
	if k == wasm {
		return Handler(built(t))
	}
	site := nativeHandler(t).(*nativeSite)
	if err := replaceClocks(site.files); err != nil {
		t.Fatal(err)
	}
	return site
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

// press clicks the button with a text, inside the element that a selector matches.
func press(p *browser.Page, selector, text string) {
	p.Wait(shows(selector+" button", text) + ` && !document.querySelector('.stale')`)
	p.Eval(`document.querySelector('[data-pressed]')?.removeAttribute('data-pressed') ?? null`, nil)
	p.Eval(`[...document.querySelectorAll(`+quote(selector+" button")+`)].find(b => b.innerText.includes(`+quote(text)+`)).dataset.pressed = ''`, nil)
	p.Click("[data-pressed]")
}

// chooseFromMenu selects an option of one of the view's menus.
func chooseFromMenu(p *browser.Page, menu, value string) {
	p.Wait(`document.querySelector('.cluster .results:not(.stale)') !== null`)
	p.Eval(`Object.assign(document.querySelector(`+quote(`select[name="`+menu+`"]`)+`), {value: `+quote(value)+`}).dispatchEvent(new Event('change'))`, nil)
}

// stepTo presses a key until the current event has a text.
func stepTo(t *testing.T, p *browser.Page, key, text string) {
	t.Helper()
	for range 40 {
		if strings.Contains(p.Text(".event"), text) {
			return
		}
		p.Press(key)
	}
	t.Fatalf("no event has %q", text)
}

// experimentDone is true once the Experiment view shows complete results that belong to its form.
const experimentDone = "document.querySelector('.experiment main[data-state=done] .results:not(.stale)') != null"

// tableHasSeries returns a JavaScript condition: the answer's table has the markers of n series.
func tableHasSeries(n int) string {
	return fmt.Sprint("new Set([...document.querySelectorAll('.answer td .marker')].map(e => e.outerHTML)).size == ", n)
}

// download returns a file of the Experiment view.
func download(p *browser.Page, name string) string {
	button := "[data-file='" + name + "']"
	p.Click(".menu:has(" + button + ") > summary")
	return p.Download(button, name)
}

// expectArchive checks that the page's ZIP file has the given data.csv.
func expectArchive(t *testing.T, p *browser.Page, want string) {
	t.Helper()
	var name string
	p.Eval("document.querySelector('[data-file$=zip]').dataset.file", &name)
	content := strings.NewReader(download(p, name))
	archive, err := zip.NewReader(content, content.Size())
	if err != nil {
		t.Fatal(err)
	}
	if got, err := fs.ReadFile(archive, strings.TrimSuffix(name, ".zip")+"/data.csv"); err != nil || string(got) != want {
		t.Errorf("data.csv of %s is %.200q (%v), want %.200q", name, got, err, want)
	}
}

// runLab runs the lab that the page shows, and compares its tables with those of a native run.
func runLab(t *testing.T, p *browser.Page, name string) {
	t.Helper()
	p.Wait(shows(".labs main > header b", name))
	p.Click("#run-lab")
	p.Wait(`document.querySelector('.findings, .status.failed') !== null`)

	l, err := labs.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := l.Play(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	report := l.Report(outcomes)
	want := []string{report.Verdict}
	for _, table := range report.Tables {
		for _, cell := range slices.Concat(table.Rows...) {
			want = append(want, cell.Text)
		}
	}
	var got []string
	p.Eval(`[...document.querySelectorAll('.status.failed, .result .verdict, .result tbody tr > *')].map(e => e.textContent)`, &got)
	if !slices.Equal(got, want) {
		t.Errorf("%s:\ngot  %q\nwant %q", name, got, want)
	}
}

// showsLoading returns a JavaScript condition: an element shows that a fraction of the simulator has arrived.
func showsLoading(selector string, fraction float64) string {
	return fmt.Sprintf(`[...document.querySelectorAll(%s)].some(e => e.checkVisibility() &&
		/Loading the simulator…\s+[\d.]+ of [\d.]+ MB/.test(e.innerText) && Math.abs(e.querySelector('progress').value - %v) < 0.02)`,
		quote(selector+" .status"), fraction)
}

// scheduleLink returns the link of a text under a protocol.
func scheduleLink(text, protocol string) string {
	return "view=schedule&schedule=" + url.QueryEscape(text) + "&protocol=" + protocol
}

// waitForSchedule waits until a part of the current result shows a text.
func waitForSchedule(p *browser.Page, selector, text string) {
	p.Wait(shows(".result:not(.stale) "+selector, text))
}

func typeSchedule(p *browser.Page, text string) {
	p.Eval("void document.querySelector('#schedule-text').select()", nil)
	p.Type(text)
}

// tinyRuns keeps an experiment short, because the view runs each link that it opens.
const tinyRuns = "replication=none&requests=20&warmup=0s"

// enter replaces the text of an input, as a user would.
func enter(p *browser.Page, selector, text string) {
	p.Eval("(e => { e.focus(); e.select() })(document.querySelector("+quote(selector)+"))", nil)
	p.Type(text)
	p.Press("Tab")
}

// waitForFields waits until the address has the given fields. A field without a value must be absent.
func waitForFields(p *browser.Page, fields ...string) {
	for _, field := range fields {
		name, value, _ := strings.Cut(field, "=")
		p.Wait("new URLSearchParams(location.hash.slice(1)).getAll(" + quote(name) + ").join() === " + quote(value))
	}
}

// followToPage opens the target of an anchor. Unlike Click, it waits for the new page.
func followToPage(p *browser.Page, selector string) {
	var address string
	p.Eval("document.querySelector("+quote(selector)+").href", &address)
	p.Open(address)
}

// briefRuns are settings that are simulated quickly.
const briefRuns = "distribution=zipfian&theta=0.9&replication=quorum&requests=200&warmup=50ms"

const (
	watchIsDone = "document.querySelector('.watch main')?.dataset.state == 'done'"
	reproduced  = "Reproduced exactly"
)

// withDigest returns a link with the digest of its runs, as this program executes them.
func withDigest(t *testing.T, address string) string {
	t.Helper()
	link, err := live.ParseLink(address)
	if err != nil {
		t.Fatal(err)
	}
	_, runs, err := link.Open()
	if err != nil {
		t.Fatal(err)
	}
	results := make([]*reports.Result, len(runs))
	for i := range runs {
		if results[i], err = sim.Run(t.Context(), runs[i], sim.Options{}); err != nil {
			t.Fatal(err)
		}
	}
	return link.Ran(results).String()
}

// choose selects an option, as the browser's own list would.
func choose(p *browser.Page, selector, value string) {
	p.Eval("void Object.assign(document.querySelector("+quote(selector)+"), {value: "+quote(value)+"}).dispatchEvent(new Event('change'))", nil)
}
