//go:build (slow || long) && unix

package site

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/cmd/internal/live"
	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/released"
	"interleave/reports"
	"interleave/sim"
)

// briefRuns are settings that are simulated quickly.
const briefRuns = "distribution=zipfian&theta=0.9&replication=quorum&requests=200&warmup=50ms"

const (
	watchIsDone = "document.querySelector('.watch main')?.dataset.state == 'done'"
	reproduced  = "Reproduced exactly"
)

// A meter serves the web UI, and records the size of each response body. A test can take over single files.
type meter struct {
	site http.Handler

	mu        sync.Mutex
	sent      map[string]int // by path
	overrides map[string]http.HandlerFunc
}

// openMetered shows a link in a browser that prefers reduced motion, since playback would only use up the CPU.
func openMetered(t *testing.T, link string) (*browser.Page, *meter) {
	t.Helper()
	m := &meter{site: Handler(built(t)), sent: map[string]int{}, overrides: map[string]http.HandlerFunc{}}
	address := listen(t, m)
	p := browser.Start(t, browser.Chromium, browser.Look{Width: 1280, Height: 800, Still: true})
	p.Open(address + "#" + link)
	return p, m
}

func (m *meter) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	response := httptest.NewRecorder()
	m.site.ServeHTTP(response, r)
	m.mu.Lock()
	m.sent[r.URL.Path] += response.Body.Len()
	override := m.overrides[r.URL.Path]
	m.mu.Unlock()
	if override != nil {
		override(w, r)
	} else {
		m.site.ServeHTTP(w, r)
	}
}

// override makes h answer the requests for a file. A nil h ends that.
func (m *meter) override(file string, h http.HandlerFunc) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.overrides["/"+file] = h
}

// holdModule slows the download of the simulator to a byte per second after a fraction of it, until resume is called.
// The page would abandon a download that stopped altogether.
func (m *meter) holdModule(t *testing.T, fraction float64) (resume func()) {
	module, resumed := built(t)[moduleFile], make(chan struct{})
	end := int(fraction * float64(len(module)))
	m.override(moduleFile, func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write(module[:end])
		for rest := module[end:]; ; rest = rest[1:] {
			select {
			case <-resumed:
				_, _ = w.Write(rest)
				return
			case <-r.Context().Done():
				return
			case <-time.After(time.Second):
				_, _ = w.Write(rest[:1])
				w.(http.Flusher).Flush()
			}
		}
	})
	return func() { close(resumed) }
}

// bytes returns the bytes sent of one file, and of all.
func (m *meter) bytes(file string) (one, all int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, n := range m.sent {
		all += n
	}
	return m.sent["/"+file], all
}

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

func TestWatchFirstView(t *testing.T) {
	t.Parallel()
	p, m := openMetered(t, "view=none")

	// The page is complete while the simulator is still on its way.
	arrive := m.holdModule(t, 0)
	visit(p, "")
	p.Wait(shows(".answer", "timestamp ordering has the highest throughput") + " && document.querySelectorAll('.rows svg').length == 3")
	p.Wait(showsLoading("#loading", 0))
	audit(t, p)
	p.Click("#play")
	p.Wait("+document.querySelector('.clock b').textContent < 90")
	p.Click("#play")
	p.Drag("#contention", 0.7, 0)
	p.Wait(shows(".answer", "At theta 0,") + " && location.hash.includes('digest=') && !document.querySelector('.stale')")
	for _, theta := range strings.Fields("0.1 0.2 0.3 0.4 0.5 0.6 0.7 0.8 0.9 1 1.1 1.2 1.3") {
		p.Press("ArrowRight")
		p.Wait(shows(".answer", "At theta "+theta+",") + " && " + watchIsDone)
	}
	p.Press("Home")
	p.Wait(shows(".answer", "At theta 0,"))

	// Other protocols have to be simulated. Both choices count.
	choose(p, ".run:nth-child(2) select", "mvto")
	choose(p, ".run:nth-child(1) select", "si")
	p.Wait(showsLoading(".answer", 0) + " && " + shows(".run h2", "Multiversion") + " && document.querySelector('.metrics.stale')")
	arrive()
	p.Wait(shows(".run", "Multiversion timestamp ordering") + " && location.hash.includes('protocol=si,mvto,occ') && " + watchIsDone)

	p.Click("#start-tour")
	p.Wait(shows(".question", "Question 1 of") + " && " + watchIsDone + " && !" + shows(".metrics", "txn/s"))
	if size, _ := m.bytes("watch/tour-1.json"); size == 0 {
		t.Error("the tour does not use its precomputed runs")
	}
	p.Click(".choices button:last-child")
	p.Wait(shows(".explanation", "Correct.") + " && " + shows(".metrics", "txn/s"))
	audit(t, p)
	p.Click("[aria-label='Close the tour']")
	p.Wait(shows(".run", "Multiversion timestamp ordering") + " && !document.querySelector('.question')")

	visit(p, "view=watch")
	p.Wait(shows(".answer", "At theta 0.9,"))
	p.Click(".run:nth-child(3) footer button")
	p.Wait(shows(".schedule", "aborted after a conflict with T2") + " && location.hash.includes('protocol=occ')")

	module, all := m.bytes(moduleFile)
	t.Logf("the visit takes %d bytes, of which the simulator has %d", all, module)
	if all > maxVisitBytes {
		t.Errorf("the visit takes %d bytes, want at most %d", all, maxVisitBytes)
	}
}

func TestWatchLinks(t *testing.T) {
	t.Parallel()
	p := native.open(t, withDigest(t, "protocol=si,ssi&"+briefRuns))
	p.Wait(shows(".provenance", reproduced))
	followReleasedLinks(t, p)

	visit(p, "protocol=2pl&theta=high")
	p.Wait(shows(".status.failed", `"high" is not allowed`) + " && !document.querySelector('.rows') && !" + shows(".metrics", "txn/s"))
	audit(t, p)
	visit(p, "protocol=2pl&replication=quorum&requests=100000000")
	p.Wait(shows(".status", "Simulating"))
	p.Click(".status button")
	p.Wait(shows(".status", "Stopped."))

	visit(p, "protocol=2pl&"+briefRuns)
	p.Wait(watchIsDone)
	p.Click("#settings")
	p.Wait("document.querySelector('#setting-ops')")
	p.Click("#setting-ops")
	p.Type("3")
	p.Press("Enter")
	p.Wait("location.hash.includes('ops=3') && location.hash.includes('digest=')")

	visit(p, "protocol=2pl&clients=2,4&point=1&"+briefRuns)
	p.Wait(watchIsDone + " && " + shows(".legend", "one of 4 clients"))
	visit(p, "protocol=2pl&clients=2,4&"+briefRuns+"&version=0.5.0&digest=00")
	p.Wait("document.querySelector('#view .experiment') && location.hash.includes('command=run')")
}

// Each release has recorded the link of one run. The defaults have changed since, but not the meaning of a link.
func followReleasedLinks(t *testing.T, p *browser.Page) {
	for _, version := range released.Versions(t)[1:] { // The first release had no links.
		_, link, _ := strings.Cut(strings.TrimSpace(released.Text(t, version, "link.txt")), "#")
		want := "the link is from Interleave " + version
		if strings.HasSuffix(withDigest(t, link), link[strings.Index(link, "digest="):]) {
			want = reproduced
		}
		visit(p, link)
		p.Wait("location.hash.includes('defaults=" + version + "') && " + shows(".provenance", want))
	}
}

func TestWatchExercise(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=2pl&"+briefRuns)
	p.Wait(shows(".provenance", "Simulated"))
	p.Eval("void (navigator.clipboard.writeText = async text => { window.copied = text })", nil)
	p.Click("#create-exercise")
	p.Eval(`void Object.assign(document.querySelector('[name=task]'), {value: 'x'.repeat(1001)}).dispatchEvent(new Event('input'))`, nil)
	p.Wait("document.querySelector('[name=task]').validationMessage.includes('1001 characters')")
	const task = "Beat <b>2pl</b> & don't guess."
	enter(p, "[name=task]", task)
	p.Click("[name=free][value^='retry,']")
	p.Click(".create summary")
	p.Click("[name=free][value=param]")
	p.Click("[name=target]")
	p.Type("650")
	audit(t, p)
	p.Press("Enter")
	p.Wait(shows(".assignment", "at least 650 txn/s") + " && " + shows(".grade", "Not solved yet") + " && window.copied.includes('don%27t+guess.&goal=')")
	p.Wait("document.querySelector('#contention').disabled && !document.querySelector('#start-tour')")
	p.Wait(shows(".assignment .task", task) + " && " + shows(".assignment .muted", "requires serializability") + " && " + shows(".assignment", "Protocol parameters"))
	code := p.Text(".assignment code")

	choose(p, ".run select", "none")
	p.Wait(shows(".grade.bad", "requires serializability") + " && " + shows(".run .bad", "guarantees no isolation"))
	choose(p, ".run select", "calvin")
	p.Wait(shows(".grade", "✓ Solved") + " && " + shows(".assignment code", code))
	audit(t, p)
	p.Click(".assignment button")
	p.Wait("document.querySelector('.all-settings')")
	enter(p, ".all-settings [type=search]", "first backoff")
	enter(p, "#setting-backoff", "5ms")
	p.Wait("location.hash.includes('&backoff=5ms') && " + watchIsDone + " && " + shows(".grade", "✓ Solved") + " && " + shows(".assignment code", code))
	p.Press("Escape")
	p.Wait("!document.querySelector('.all-settings')")
	p.Click(".actions a")
	p.Wait(shows(".grade", "Not solved yet") + " && " + shows(".assignment code", code))
	p.Eval("void (location.hash = location.hash.replace('&theta=0.9', '&theta=0.5'))", nil)
	p.Wait(shows(".grade", "is fixed at 0.9, but was changed to 0.5"))

	// The links of earlier releases require no isolation.
	visit(p, "protocol=none&"+briefRuns+"&goal=throughput>=650&free=protocol&version=0.11.0")
	p.Wait(shows(".grade.qualified", "Solved, but isolation was given up") + " && !document.querySelector('.watch .good')")
	audit(t, p)
}

func TestWatchSelectsARequest(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=occ,none&log-writes=async&classes=short:1:ops%3D2%3Blong:1:ops%3D12&"+briefRuns)
	p.Wait(watchIsDone + " && " + shows(".answer", "updates were lost") + " && " + shows(".findings .bad", "lost"))
	p.Click(".run .rows")
	p.Wait("/of client 1[12], class (short|long)/.test(document.querySelector('.request h3')?.textContent)")
	p.Press("Escape")
	p.Wait("!document.querySelector('.request')")

	p.Press("ArrowRight", "ArrowDown", "ArrowDown")
	p.Wait(shows(".request h3", "of client 2,") + " && document.querySelector('.selected').getBBox().y == 20.5")
	p.Wait(shows(".attempts", "validation failure"))
	audit(t, p)
	p.Resize(390, 800)
	p.Wait("document.documentElement.scrollWidth <= innerWidth")
	p.Click(".request .link")
	p.Wait(shows(".schedule .origin", "T1 (client 2)"))
}

func TestWatchAcceptsAFault(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=2pl&distribution=uniform&think=100ms&replication=quorum&duration=6s")
	p.Wait(watchIsDone)
	p.Click("#settings")
	p.Wait("document.querySelector('.all-settings')")
	enter(p, ".all-settings [type=search]", "fault plan")
	enter(p, "#setting-fault", "crash:n1@3s+1s")
	p.Wait(watchIsDone + " && " + shows(".answer", "With faults, the unavailable time is"))
	p.Press("Escape")
	p.Wait(shows(".marks", "Fault crash:n1 from 3.00") + " && " + shows(".marks", "Recovered at") + " && " + shows(".findings", "longest failover"))
	p.Wait(`['fault', 'outage', 'recovery'].every(kind => {
		const mark = document.querySelector('.rows .' + kind), rows = mark.parentElement
		return mark.offsetLeft > rows.offsetWidth / 3 && mark.offsetLeft + mark.offsetWidth < rows.offsetWidth
	})`)
	audit(t, p)
}

func TestWatchInWebAssembly(t *testing.T) {
	t.Parallel()
	p, m := openMetered(t, "view=none")

	m.override(moduleFile, http.NotFound)
	visit(p, withDigest(t, "protocol=2pl&distribution=uniform&think=200ms&fault=crash:leader0@200ms%2B1s,slow-disk=10:n2@1s"))
	p.Wait(shows(".status.failed", "The simulator cannot be loaded (simulator.bin: 404"))

	truncated := built(t)[moduleFile][:100_000]
	m.override(moduleFile, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(truncated) })
	p.Click(".status.failed button")
	p.Wait(shows(".status.failed", "simulator.bin is incomplete or damaged"))

	m.override(moduleFile, nil)
	p.Click(".status.failed button")
	p.Wait(shows(".provenance", reproduced))

	followReleasedLinks(t, p)

	visit(p, withDigest(t, "protocol=cockroach,foundationdb&replication=quorum&requests=50&warmup=10ms"))
	p.Wait(shows(".run h2", "FoundationDB") + " && " + shows(".provenance", reproduced))
	visit(p, withDigest(t, "protocol=postgres&replication=none&workload=sql&workload-param=sql=tpcb-like&requests=50"))
	p.Wait(shows(".run", "PostgreSQL") + " && " + shows(".provenance", reproduced))

	visit(p, "protocol=occ&commit=parallel&"+briefRuns)
	p.Wait(watchIsDone + " && " + shows(".run", "Optimistic"))
	p.Click("#follow")
	p.Wait(shows(".sequence svg", "writes-durable") + " && document.querySelectorAll('dialog tr').length == 2")
	audit(t, p)
}
