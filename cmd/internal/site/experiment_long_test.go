//go:build long && unix

package site

import (
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/testcache"
)

// openExperiment follows a link, and waits for its results.
func openExperiment(p *browser.Page, link, inCommand string) {
	visit(p, link)
	p.Wait(experimentDone + " && " + shows(".sections > .command", inCommand))
}

// experimentCLI executes the commands that the Experiment view shows.
type experimentCLI struct {
	t   *testing.T
	bin string
}

func newExperimentCLI(t *testing.T) experimentCLI {
	testcache.DependOnSource(t, "../../..")
	bin := t.TempDir()
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", bin, "interleave/cmd/simulate").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return experimentCLI{t, bin}
}

// run executes a shell command in an empty directory, and returns that directory and the output.
func (c experimentCLI) run(command string) (dir, output string) {
	c.t.Helper()
	sh := exec.Command("sh", "-c", command)
	sh.Dir, sh.Env = c.t.TempDir(), append(os.Environ(), "PATH="+c.bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	out, err := sh.CombinedOutput()
	if err != nil {
		c.t.Fatalf("%s: %v\n%s", command, err, out)
	}
	return sh.Dir, string(out)
}

// expectDownloads executes the command of the page with further flags. The page's downloads must have the same bytes as
// the files that it writes.
func (c experimentCLI) expectDownloads(p *browser.Page, flags string, files ...string) {
	c.t.Helper()
	dir, _ := c.run(p.Text(".sections > .command code") + " " + flags)
	for _, file := range files {
		want, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil {
			c.t.Fatal(err)
		}
		name := filepath.Base(file)
		if got := download(p, name); got != string(want) {
			c.t.Errorf("%s differs from the command's:\ngot  %.500q\nwant %.500q", name, got, want)
		}
	}
}

// expectLink checks that the command line reproduces the page's link.
func (c experimentCLI) expectLink(p *browser.Page) {
	c.t.Helper()
	var link string
	p.Eval("location.href", &link)
	if _, out := c.run("simulate run --link '" + link + "'"); !strings.Contains(out, "results match the link") {
		c.t.Errorf("the command does not confirm %s:\n%s", link, out)
	}
}

// The course assignment, with shortened runs: compare three protocols as contention varies, sweep and tune the backoff,
// and hand in the graphs. Peak load and the test of a ranking share its browser.
func TestExperimentAssignment(t *testing.T) {
	t.Parallel()
	cli := newExperimentCLI(t)
	p := native.open(t, "command=run&protocol=2pl,to,occ&distribution=zipfian&theta=0,0.9&seed=1,2&requests=100&warmup=20ms") // on Raft and its model
	p.Wait(experimentDone + " && " + shows(".facts", "checks passed"))
	p.Wait(tableHasSeries(3))
	audit(t, p)
	const throughput = "figures/throughput-zipfian-keys"
	cli.expectDownloads(p, "--out .", throughput+".svg", throughput+".pdf", "figures/latency-zipfian-keys.csv", "runs.csv", "data.csv", "spec.yaml", "report.html")
	cli.expectLink(p)
	p.Wait("document.querySelectorAll('.sections .chart:has([data-file^=latency-cdf]) .line').length >= 6")

	const small = "&distribution=uniform&keys=10&ops=2&clients=6&replication=none&requests=30&warmup=0s"
	p.Resize(390, 664)
	openExperiment(p, "command=tune&protocol=occ&vary=backoff,backoff-max&budget=40"+small, "simulate tune")
	p.Wait(shows("h1", "Use ") + " && document.documentElement.scrollWidth <= innerWidth")
	audit(t, p)
	cli.expectDownloads(p, "--figures . --html report.html", "tuned-throughput.csv", "tuned-throughput.pdf", "report.html")

	openExperiment(p, "command=sensitivity&protocol=2pl,occ&vary=clients"+small, "simulate sensitivity")
	p.Wait(shows("h1", "overtakes") + " && document.documentElement.scrollWidth <= innerWidth")
	audit(t, p)
	cli.expectDownloads(p, "--figures . --html report.html", "sensitivity-throughput.svg", "report.html")

	const peak = "protocol=2pl&distribution=uniform&keys=4&ops=1&shards=1&replication=none&requests=100&clients=peak&subject-to=p99<2ms"
	openExperiment(p, "command=run&"+peak, "--clients peak")
	p.Wait("document.querySelector('.chart h2').textContent.includes('latency against throughput')")
	audit(t, p)
	cli.expectDownloads(p, "--out .", "figures/load-curve-p99.svg", "data.csv")
	cli.expectLink(p)
}

func TestExperimentFirstScreen(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=2pl,to,occ&distribution=uniform&mpl=1,2,8,24&seed=1..3&replication=none&requests=500")
	p.Resize(1366, 768)
	p.Wait(experimentDone + " && " + tableHasSeries(3) + " && " + shows(".answer th", "optimal") + " && " + shows(".facts", "simulated"))
	type box struct{ Left, Right, Top, Bottom float64 }
	boxes := func(selector string) (all []box) {
		p.Eval("[...document.querySelectorAll("+quote(selector)+")].map(e => e.getBoundingClientRect().toJSON())", &all)
		return all
	}
	if charts := boxes(".results .chart"); len(charts) != 4 || charts[0].Top != charts[3].Top || charts[3].Bottom > 768 {
		t.Errorf("want four charts in one row of the first screen, got %+v", charts)
	}
	if rings := boxes(".results .chart:first-child .optimum"); len(rings) != 3 {
		t.Errorf("want a ring for each protocol, got %+v", rings)
	}
	// With one transaction at a time, the protocols have the same throughput.
	markers := boxes(".results .chart:first-child svg[x] path")[:3]
	for _, m := range markers {
		if m.Right-m.Left > 10 || math.Abs(markers[0].Left+markers[0].Right-m.Left-m.Right) > 0.5 {
			t.Errorf("want small markers in one place, got %+v", markers)
		}
	}
	audit(t, p)

	press(p, "[aria-label=Contents]", "Values")
	p.Wait("document.activeElement.textContent == 'Values' && scrollY > 0")
	p.Resize(390, 664)
	p.Wait("document.documentElement.scrollWidth <= innerWidth")
}

func TestPeakSearchDrawsItsCurve(t *testing.T) {
	t.Parallel()
	// The run at the peak does not end, so the page stays in progress.
	p := native.open(t, "command=run&protocol=2pl&distribution=uniform&keys=4&ops=1&shards=1&replication=none&requests=100000000&clients=peak&subject-to=p99<2ms")
	p.Wait(shows(".results:has(.pending) .chart h2", "latency against throughput") + " && document.querySelector('.figure path')")
	p.Click(".head .status button")
	p.Wait(shows(".head .status", "Stopped") + " && document.querySelector('.figure path')")
}

func TestFindWhoStarvesAndReturn(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=2pl,occ&distribution=uniform&keys=300&mpl=8,16&replication=none&requests=400&warmup=0s&starvation-after=40ms")
	p.Wait(experimentDone)
	p.Wait("[...document.querySelectorAll('.readout')].every(e => e.getBoundingClientRect().top > e.parentElement.querySelector('svg').getBoundingClientRect().bottom)")
	p.Wait("document.querySelector('#form-varied').length <= 12")
	p.Click("h2:has([for=form-varied]) .link")
	p.Wait("document.querySelector('#form-varied').length > 50")

	t.Log("The results can be exported after a change of the form.")
	p.Click("#form-short-and-long")
	p.Wait(shows(".notice", "out of date"))
	p.Wait("document.querySelector('#form-read').placeholder == '(by class)'")
	first := download(p, "data.csv")

	t.Log("A starved share opens its worst request, in Experiment and in Watch.")
	p.Click("#form-run")
	p.Wait(experimentDone + " && " + shows(".sections > .command", "long:1:ops=40"))
	p.Click(".results .readout .reading:last-child .link")
	p.Wait(shows("dialog h3", "class long") + " && " + shows("dialog .attempts", "validation failure"))
	audit(t, p)
	p.Press("Escape")
	p.Click(".readout p a")
	p.Wait(watchIsDone + " && " + shows(".findings", "long"))
	p.Click(".run:last-child .metrics .link")
	p.Wait(shows(".request h3", "class long") + " && " + shows(".attempts", "validation failure"))

	t.Log("The first experiment can be reopened after a reload.")
	p.Click("nav [data-view=experiment]")
	p.Wait(experimentDone)
	var address string
	p.Eval("location.href", &address)
	p.Open("about:blank")
	p.Open(address)
	p.Wait(experimentDone + " && document.querySelectorAll('.history + div a').length == 2")
	p.Click(".history")
	audit(t, p)
	p.Click(".history + div a:nth-child(2)")
	p.Wait(experimentDone + " && !" + shows(".sections > .command", "long:1"))
	expectArchive(t, p, first)
}

func TestExperimentOverTime(t *testing.T) {
	t.Parallel()
	// These are the runs of the preset Overload under one protocol, without the remedies.
	p := native.open(t, "command=run&protocol=2pl&distribution=uniform&keys=1000&cpus=1&cpu-op=400us&replication=quorum&"+
		"rate=220&clients=200&fault=surge=3:clients@3s%2B1s&duration=15s&seed=1..3")
	p.Wait(experimentDone + " && " + shows(".experiment main", "collapses") + " && " + shows(".results", "Backlog"))
	audit(t, p)

	p.Click(".presets button:nth-child(4)")
	p.Wait(experimentDone + " && " + shows(".answer", "sale") + " && " + shows(".results svg", "sale"))
	audit(t, p)
}

func TestOptimumAtAnEdgeFitsAPhone(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=2pl,occ&distribution=zipfian&backoff=1ms,8ms&"+tinyRuns)
	p.Resize(390, 800)
	p.Wait(experimentDone + " && " + shows(".answer .values", "(edge)") + " && " + shows(".answer .note", "does not bracket"))
	p.Wait(`[...document.querySelectorAll('.answer tbody tr')].every(({cells: [, optimum, , throughput]}) =>
		optimum.querySelector('small').offsetHeight < 20 && throughput.getBoundingClientRect().right < 390)`)
}

func TestExperimentMap(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=2pl,to&distribution=zipfian&theta=0,0.5,0.9&ops=2,4&"+tinyRuns)
	p.Wait(experimentDone + " && document.querySelectorAll('.answer .map input').length == 6 && " + shows(".map svg", "too little data"))
	audit(t, p)

	t.Log("A cell gives its values, and selects the page and the point of the charts.")
	p.Click(".map input[aria-label^='theta 0.5, ops 4']")
	p.Wait(shows(".cell-values", "theta 0.5, ops 4") + " && document.querySelectorAll('.cell-values li').length == 2")
	const here = `a[href*="theta=0.5&"][href*="ops=4"]`
	p.Wait("document.querySelectorAll('.readout " + here + "').length == 4")
	p.Click(".map .segments button:nth-child(3)")
	p.Wait(shows(".map h2", "Lowest p99 latency") + " && " + shows(".cell-values li", "ms"))
	if svg := download(p, "map-latency.svg"); !strings.Contains(svg, "too little data") {
		t.Errorf("the figure is %s", svg)
	}

	t.Log("The link keeps the tab, and does not count as a change of the settings.")
	p.Wait("location.hash.includes('metric=')")
	var address string
	p.Eval("location.href", &address)
	p.Beside(func(reopened *browser.Page) {
		reopened.Open(address)
		reopened.Wait(experimentDone + " && " + shows(".map h2", "Lowest p99 latency") + " && !document.querySelector('.notice')")
	})

	t.Log("On a phone, no two values of a table touch.")
	p.Resize(390, 800)
	p.Wait(`document.documentElement.scrollWidth <= 390 && [...document.querySelectorAll('.answer td.number')].every(td => {
		const text = document.createRange()
		text.selectNodeContents(td)
		return text.getBoundingClientRect().left - td.getBoundingClientRect().left >= 5
	})`)
	p.Click(".cell-values " + here)
	p.Wait("document.querySelector('.watch') != null")
}
