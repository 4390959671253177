//go:build long && unix

package site

import (
	_ "embed"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/testutil/browser"
	"interleave/txnproto/external"
)

//go:embed testdata/walk.js
var walkScript string

// A walk takes random actions in one view. After each, the address must give the same screen in a new window.
type walk struct {
	name    string
	workers workerKind
	address string   // relative to the site
	texts   []string // to type, of which some are invalid
	avoided string   // selects the controls that start long simulations
}

const walkRuns = "distribution=zipfian&replication=none&requests=30&warmup=0s&clients=6"

var settingTexts = []string{"2", "3", "2, 4", "0.5", "5ms", "auto", "a & b"}

// In brokenStarter, a write ignores read locks.
var brokenStarter = strings.Replace(external.PythonStarter(), "(exclusive or other_exclusive)", "other_exclusive", 1)

var walks = []walk{
	{"Watch", native, "#protocol=2pl,occ&theta=0.9&" + walkRuns, settingTexts, "#start-tour, .actions a"},
	{"Exercise", native, "#protocol=2pl&theta=0.9&" + walkRuns + "&task=Try.&goal=throughput>=900&free=protocol,backoff,mpl", settingTexts, ""},
	{"Tour", native, "#tour=1", nil, ".actions"},
	{"Experiment", native, "#command=run&protocol=2pl,occ&theta=0,0.9&" + walkRuns, settingTexts, ".presets, .others"},
	{"Map", native, "#command=run&protocol=2pl,to&theta=0,0.5,0.9&ops=2,4&" + walkRuns, nil, ".panel"},
	{"Cluster", native, "#view=cluster", nil, ""},
	{"Schedule", native, "#view=schedule", []string{"r1(x) w2(x) w1(x) c1 c2", "w1(a) r2(a) a1 # & 100%", "r1(", "", "5ms"}, ""},
	{"Labs", native, "#view=labs&lab=two-transfers", nil, ".list a:not([href*=transfers], [href*=deadlock]), footer a"},
	{"Protocol", wasm, "#view=protocol", []string{brokenStarter, brokenStarter + "# & 100%\n", "r1(x) w2(x) c1 c2"}, "#whole-test, #compare, #drafts"},
	{"Manual", native, "manual/index.html", []string{"raft", "lost update", "a & b", ""}, "article a"},
}

// notState selects the parts of a screen that its address need not restore.
var notState = strings.Join([]string{
	"dialog, .menu > div",                    // They close, but keep what was typed; see TestTypedTextIsKept.
	".history, .menu:has(> .history)",        // It is disabled while empty, and a new window adds its experiment.
	".provenance, .facts > span",             // They say whether the link that was opened had the digest of the results.
	".cluster .status, .inspection",          // They are about an action that changed nothing.
	".schedule .result.stale, .replay.stale", // It is that of an earlier text.
	".schedule:has(.problem) .params",        // So are their fields, whose values are in the address.
}, ", ")

const isIdle = `document.querySelector('.manual, #view > div main') && !document.querySelector('.running, .protocol [data-state=idle]')`

func (w walk) run(t *testing.T, seed uint64, actions int) {
	if w.workers == wasm {
		needsPyodide(t)
	}
	p := browser.Start(t, browser.Chromium, browser.Look{Still: true})
	p.Open(listen(t, w.workers.handler(t)) + w.address)
	p.WaitAcrossReloads(isIdle)
	tab := p.Text(".top [aria-current]")
	random := rand.New(rand.NewPCG(seed, 0))
	for range actions {
		p.WaitAcrossReloads(isIdle)
		var action struct {
			Did, Open string
			Back      bool
		}
		dice := []float64{random.Float64(), random.Float64(), random.Float64(), random.Float64(), random.Float64()}
		arguments, _ := json.Marshal([]any{strings.Trim(w.avoided+", .top", ", "), append([]string{}, w.texts...), dice})
		p.Eval(fmt.Sprintf("(%s).act(...%s)", walkScript, arguments), &action)
		t.Log(action.Did)
		if action.Back {
			goBack(p)
		} else if action.Open != "" {
			p.Open(action.Open)
		}
		expectRestored(t, p)
		// A link to another view has been checked too, but the walk stays in its own.
		if p.Text(".top [aria-current]") != tab {
			goBack(p)
		}
	}
}

func goBack(p *browser.Page) {
	var index int
	p.Eval("navigation.currentEntry.index", &index)
	p.Leave("history.back()")
	p.WaitAcrossReloads(fmt.Sprint("document.readyState == 'complete' && navigation.currentEntry.index < ", index))
}

// expectRestored opens the page's address in a new window, and waits until both show the same.
func expectRestored(t *testing.T, p *browser.Page) {
	t.Helper()
	screen := func(p *browser.Page) (lines []string) {
		p.WaitAcrossReloads(isIdle)
		p.Eval(fmt.Sprintf("(%s).screen(%s)", walkScript, quote(notState)), &lines)
		return lines
	}
	p.Beside(func(fresh *browser.Page) {
		var opened, address, difference string
		// A page does not tell whether it still waits for the description of a form, or for a change of its address.
		for end := time.Now().Add(patience); time.Now().Before(end); {
			want := screen(p)
			if p.Eval("location.href", &address); address != opened {
				fresh.Open("about:blank")
				fresh.Open(address)
				opened = address
			}
			if difference = cmp.Diff(want, screen(fresh)); difference == "" {
				return
			}
			time.Sleep(200 * time.Millisecond)
		}
		t.Fatalf("%s gives another screen (-shown +restored):\n%.4000s", address, difference)
	})
}

var (
	walkSeed    = flag.Uint64("walk-seed", 2, "the seed of the walks of TestAddressRestoresTheScreen")
	walkActions = flag.Int("walk-actions", 6, "the number of actions in each of those walks")
)

func TestAddressRestoresTheScreen(t *testing.T) {
	t.Parallel()
	for _, w := range walks {
		t.Run(w.name, func(t *testing.T) {
			t.Parallel()
			actions := *walkActions
			if w.workers == wasm {
				actions /= 3 // Each new window has to start Python.
			}
			w.run(t, *walkSeed, actions)
		})
	}
}
