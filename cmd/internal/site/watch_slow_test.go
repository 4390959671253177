//go:build slow && unix

package site

import (
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/released"
)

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
	for _, step := range [][2]string{{"ArrowRight", "0.1"}, {"End", "1.3"}, {"Home", "0"}} {
		p.Press(step[0])
		p.Wait(shows(".answer", "At theta "+step[1]+",") + " && " + watchIsDone)
	}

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

	// An exercise of an earlier release requires no isolation.
	visit(p, "protocol=none&"+briefRuns+"&goal=throughput>=650&free=protocol&version=0.11.0")
	p.Wait(shows(".grade.qualified", "Solved, but isolation was given up") + " && !document.querySelector('.watch .good')")

	visit(p, "protocol=2pl&theta=high")
	p.Wait(shows(".status.failed", `"high" is not allowed`) + " && !document.querySelector('.rows') && !" + shows(".metrics", "txn/s"))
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
