//go:build (slow || long) && unix

package page

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// checkPages runs all checks in one browser, which takes longer to start than they do.
func checkPages(t *testing.T, kind browser.Kind) {
	p := browser.Start(t, kind, browser.Look{Dark: true})
	pickAndRead(t, p)
	checkPhone(t, p)
	checkFirstScreen(t, p)
	checkMap(t, p)
}

// open shows the page of a sweep of three protocols, and of others.
func open(t *testing.T, p *browser.Page, others ...string) {
	t.Helper()
	var results []*reports.Result
	for i, theta := range []float64{0, 0.5, 0.9} {
		for _, name := range append([]string{"2pl", "to", "occ"}, others...) {
			r := fakeResult(name, "serializable", float64(1000-100*i), map[string]any{"theta": theta})
			if name == "occ" { // A click on markers that coincide would reach only the topmost.
				r.Throughput -= 300
			}
			r.OverTime = result.OverTime{StepNS: 1e8, Commits: []uint64{100, 50}, Aborts: []uint64{0, 10}}
			results = append(results, r)
		}
	}
	file := filepath.Join(t.TempDir(), "page.html")
	if err := os.WriteFile(file, []byte(write(t, results)), 0o600); err != nil {
		t.Fatal(err)
	}
	p.Open("file://" + file)
}

const (
	chart = "section:nth-of-type(1) .charts figure:first-child .picture"
	lit   = `[...document.querySelectorAll('` + chart + ` .of:has(.point)')].filter(g => getComputedStyle(g).opacity == 1).length`
)

// pickAndRead clicks through the page: by pointer and by keyboard, protocols are picked
// and values read.
func pickAndRead(t *testing.T, p *browser.Page) {
	p.Resize(1280, 900)
	open(t, p)
	count := func(expression string) (n int) {
		t.Helper()
		p.Eval(expression, &n)
		return n
	}
	if n := count(lit); n != 3 {
		t.Errorf("%d protocols are lit at first, want 3", n)
	}
	p.Click("label[for=pick-p1]")
	if n := count(lit); n != 1 {
		t.Errorf("%d protocols are lit after one is picked", n)
	}
	rows := `[...document.querySelectorAll('[data-file=figures] tbody tr')].filter(r => getComputedStyle(r).visibility == 'visible').length`
	if n := count(rows); n != 3 {
		t.Errorf("the table shows %d rows of the picked protocol, want 3", n)
	}
	p.Press("Escape")
	p.Click(chart + " .p2 > :last-child .point") // The pointer must move to hover over the first value.
	if n := count(`document.querySelector('#pick-p2').checked + document.querySelectorAll('.pick:checked').length`); n != 2 {
		t.Error("a click on a line picks another protocol, or none")
	}
	p.Press("Escape")

	p.Hover(chart + " .p0 .point")
	if got := p.Text("#hint"); !strings.Contains(got, "Throughput 1,000 ± 10") {
		t.Errorf("hovering reads %q", got)
	}
	p.Hover("section:has([data-file=over-time]) .picture")
	if got := p.Text("#hint"); !strings.HasPrefix(got, "after 50 ms") || !strings.Contains(got, "2PL: about 1,000") {
		t.Errorf("over time, hovering reads %q", got)
	}
	p.Eval(`document.querySelector("`+chart+`").focus()`, nil)
	p.Press("ArrowRight")
	first := p.Text("#hint")
	p.Press("ArrowRight")
	if second := p.Text("#hint"); first == second || !strings.Contains(second, "theta 0.5: Throughput 900") {
		t.Errorf("the arrow keys read %q, then %q", first, second)
	}
	p.Press("Enter")
	if n := count(lit); n != 1 {
		t.Errorf("%d protocols are lit after Enter", n)
	}
}

// checkPhone checks that nothing is wider than a phone, except for tables, which scroll.
func checkPhone(t *testing.T, p *browser.Page) {
	p.Resize(390, 800)
	var hidden int
	open(t, p, "2pl victim=fewest-locks", "2pl victim=least-work", "2pl victim=oldest", "2pl victim=youngest")
	if p.Eval(`[...document.querySelectorAll('.picks label')].filter(l => {
			const box = l.getBoundingClientRect(), list = l.closest('ul').getBoundingClientRect();
			return box.right > innerWidth || box.bottom > list.bottom + 1;
		}).length`, &hidden); hidden > 0 {
		t.Errorf("%d of 7 protocols are cut off in the legend", hidden)
	}
	open(t, p)
	p.Eval(`document.querySelectorAll('details').forEach(d => d.open = true)`, nil)
	var wide int
	if p.Eval("document.documentElement.scrollWidth", &wide); wide > 390 {
		t.Errorf("the page is %d pixels wide", wide)
	}
	p.Click("[data-file=figures] a")
	p.Wait("document.querySelector(':target') !== null")
	var saved string
	p.Eval(`(() => {
			let text;
			URL.createObjectURL = (blob) => { text = blob; return '#'; };
			document.querySelector('[data-file=figures] button').click();
			return text.text();
		})()`, &saved)
	if lines := strings.Split(saved, "\n"); len(lines) != 11 || !strings.HasPrefix(lines[0], "distribution,protocol,throughput,") || !strings.Contains(lines[9], ",800,10,0.25,") {
		t.Errorf("the table is saved as %q", saved)
	}
}

func checkFirstScreen(t *testing.T, p *browser.Page) {
	p.Resize(1366, 768)
	open(t, p, "mvto", "silo", "tictoc", "ssi", "mv2pl", "calvin", "aria")
	var bottom, rows int
	p.Eval(`Math.ceil(document.querySelector('#answer').getBoundingClientRect().bottom)`, &bottom)
	p.Eval(`new Set([...document.querySelectorAll('#answer figure')].map(f => f.offsetTop)).size`, &rows)
	if bottom > 768 || rows != 1 {
		t.Errorf("the answer ends at %d px, and has %d rows of charts", bottom, rows)
	}
}

func checkMap(t *testing.T, p *browser.Page) {
	p.Resize(1366, 768)
	file := filepath.Join(t.TempDir(), "page.html")
	if err := os.WriteFile(file, []byte(write(t, fake.Map("t==", "tt?", "tt2"))), 0o600); err != nil {
		t.Fatal(err)
	}
	p.Open("file://" + file)
	var box struct{ Width, Bottom float64 }
	if p.Eval(`document.querySelector('#answer .switch svg').getBoundingClientRect().toJSON()`, &box); box.Width < 600 || box.Bottom > 768 {
		t.Errorf("the map is %v px wide, and ends at %v px", box.Width, box.Bottom)
	}

	p.Resize(390, 800)
	const shown = "#answer .switch label:has(:checked) + figure"
	p.Wait(`document.querySelector('` + shown + `').getBoundingClientRect().bottom < innerHeight && document.documentElement.scrollWidth <= 390`)
	p.Click(shown + " g[data-hint]")
	if got := p.Text("#hint"); !strings.Contains(got, "TO wins by 1.50×") || !strings.Contains(got, "2PL: 1,000") {
		t.Errorf("a cell reads %q", got)
	}
	p.Click(".switch label:nth-of-type(3) input")
	p.Wait(`[...document.querySelectorAll('.switch figure')].filter(f => f.offsetHeight).map(f => f.querySelector('text').textContent).join().startsWith('Lowest p99 latency')`)
}
