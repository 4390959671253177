//go:build long && unix

package site

import (
	"archive/zip"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"interleave/internal/base/shell"
	"interleave/internal/testutil/browser"
)

// Once a view has loaded, its main job needs no network. Unlike most tests, this one uses Firefox, at the width of a phone.
func TestMainJobsOfflineInFirefox(t *testing.T) {
	t.Parallel()
	cli, site := newExperimentCLI(t), Handler(built(t))
	p := browser.Start(t, browser.Firefox, browser.Look{Width: 390, Height: 800, Dark: true, Still: true})
	fits := func(view string) {
		t.Helper()
		var width int
		if p.Eval("document.documentElement.scrollWidth", &width); width > 390 {
			t.Errorf("%s is %d pixels wide", view, width)
		}
	}
	var offline atomic.Bool
	p.Open(listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if offline.Load() {
			panic(http.ErrAbortHandler)
		}
		site.ServeHTTP(w, r)
	})) + "#view=experiment")
	p.Wait(experimentDone + ` && !document.querySelector('.status.loading') &&
		performance.getEntriesByType('resource').some(e => e.name.includes('simulator.bin'))`)
	for _, view := range []string{"watch", "cluster", "schedule", "labs"} {
		visit(p, "view="+view)
		p.Wait("document.querySelector('#view > ." + view + "')")
	}
	offline.Store(true)

	// WebAssembly gives the same files as the command line.
	openExperiment(p, "command=run&"+withDigest(t, "protocol=2pl,occ&clients=2,4&"+briefRuns), "2,4")
	p.Wait(shows(".facts", "match the link"))
	fits("Experiment")
	var figure string
	p.Eval("'figures/' + document.querySelector('[data-file^=throughput][data-file$=svg]').dataset.file.replace('.svg', '')", &figure)
	cli.expectDownloads(p, "--out .", figure+".svg", figure+".pdf", "data.csv", "spec.yaml", "report.html")
	cli.run("simulate verify " + shell.Portable(unpackArchive(t, p)))

	// Stop ends a worker, and its replacement needs no network either.
	visit(p, "protocol=2pl&replication=quorum&requests=100000000")
	p.Wait(shows(".status", "Simulating"))
	p.Click(".status button")
	p.Wait(shows(".status", "Stopped."))
	visit(p, withDigest(t, "protocol=si,ssi&"+briefRuns))
	p.Wait(shows(".provenance", reproduced))
	fits("Watch")

	// WebAssembly repeats the precomputed run exactly.
	visit(p, "view=cluster")
	press(p, ".state.doubt", "T")
	p.Wait(`!document.querySelector('.stale, [role=alert]') && location.hash.includes('digest')`)

	visit(p, scheduleLink("r1(x) r1(y) r2(x) r2(y) w1(x) w2(y) c1 c2", "si")+"&step=5")
	waitForSchedule(p, ".position", "5 of 8")
	p.Click(".controls .primary")
	p.Wait("location.hash.includes('step=6')")
	fits("Schedule")

	visit(p, "view=labs&lab=two-transfers")
	runLab(t, p, "two-transfers")
	fits("Labs")

	// Each tab leads back to what its view showed.
	p.Click("nav [data-view=schedule]")
	p.Wait("location.hash.includes('step=6') && " + shows(".explain", "T2 writes y"))

	p.Open(listen(t, native.handler(t)) + "#" + withDigest(t, "protocol=si,ssi&"+briefRuns))
	p.Wait(shows(".provenance", reproduced))
}

// unpackArchive returns the directory in the ZIP file of the Experiment view.
func unpackArchive(t *testing.T, p *browser.Page) string {
	t.Helper()
	var name string
	p.Eval("document.querySelector('[data-file$=zip]').dataset.file", &name)
	content, dir := strings.NewReader(download(p, name)), t.TempDir()
	archive, err := zip.NewReader(content, content.Size())
	if err == nil {
		err = os.CopyFS(dir, archive)
	}
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, strings.TrimSuffix(name, ".zip"))
}

func TestPageNoticesAnotherBuild(t *testing.T) {
	t.Parallel()
	// The other module is valid, since gzip ignores the time in its header.
	next := maps.Clone(built(t))
	next[moduleFile] = append([]byte(nil), next[moduleFile]...)
	next[moduleFile][4]++
	next["labs/start.json"] = append([]byte(" "), next["labs/start.json"]...)
	var err error
	if next["index.html"], err = execute("index.html", indexPage{Catalog: staticCatalog(next[moduleFile]), Checksums: checksumsOf(next)}); err != nil {
		t.Fatal(err)
	}
	p, m := openMetered(t, "view=none")
	for _, name := range []string{"", "index.html", moduleFile, "labs/start.json"} {
		m.override(name, Handler(next).ServeHTTP)
	}
	const updated = "the site has been updated since this page was opened). Reload the page."
	visit(p, "view=labs")
	p.Wait(shows("[role=alert]", updated))
	visit(p, withDigest(t, "protocol=si&"+briefRuns))
	p.Wait(shows(".status.failed", updated))
	p.Reload()
	p.Wait(shows(".provenance", reproduced))
}
