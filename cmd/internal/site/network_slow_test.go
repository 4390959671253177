//go:build (slow || long) && unix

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
	"interleave/internal/testutil/suite"
)

// Once a view has loaded, its main job needs no network. TestEditor has that of the Protocol view.
func TestMainJobsOffline(t *testing.T) {
	suite.SkipInSample(t)
	t.Parallel()
	cli, site := newExperimentCLI(t), Handler(built(t))
	browser.Each(t, browser.Look{Width: 1280, Height: 800, Still: true}, func(t *testing.T, p *browser.Page) {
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

		openExperiment(p, "command=run&protocol=2pl,occ&clients=2,4&"+briefRuns, "2,4")
		experimentCLI{t, cli.bin}.run("simulate verify " + shell.Portable(unpackArchive(t, p)))

		visit(p, withDigest(t, "protocol=si,ssi&"+briefRuns))
		p.Wait(shows(".provenance", reproduced))

		visit(p, "view=cluster&scenario=minority")
		p.Wait(shows(".answer", "is cut off"))

		visit(p, scheduleLink("r7(z) w8(z) c8 c7", "occ"))
		waitForSchedule(p, ".debugger", "T7")

		visit(p, "view=labs&lab=two-transfers")
		runLab(t, p, "two-transfers")
	})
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

func unavailable(w http.ResponseWriter, _ *http.Request) {
	w.WriteHeader(http.StatusServiceUnavailable)
}

// silent sends no headers.
func silent(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

func TestEditorOnABadNetwork(t *testing.T) {
	suite.SkipInSample(t)
	t.Parallel()
	needsPyodide(t)
	const library = "python/python_stdlib.zip.bin"
	p, m := openMetered(t, "view=none")
	m.override(manifestFile, unavailable)
	visit(p, "view=protocol")
	p.Wait(shows(".status.failed", "The editor cannot be loaded (python/manifest.json: 503"))

	m.override(manifestFile, nil)
	m.override(library, silent)
	p.Click(".status.failed button")
	p.Wait(shows(".status.failed", library+": the download has stalled"))

	m.override(library, nil)
	p.Click(".status.failed button")
	p.Wait(shows(".verdict", "No failure in"))
}

func TestSimulatorWithoutHeaders(t *testing.T) {
	suite.SkipInSample(t)
	t.Parallel()
	p, m := openMetered(t, "view=none")
	m.override(moduleFile, silent)
	visit(p, withDigest(t, "protocol=si&"+briefRuns))
	p.Wait(shows(".status.failed", moduleFile+": the download has stalled"))
	m.override(moduleFile, nil)
	p.Click(".status.failed button")
	p.Wait(shows(".provenance", reproduced))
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
