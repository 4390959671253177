package site

import (
	"maps"
	"strings"

	"interleave"
	"interleave/cmd/internal/webapi"
	"interleave/internal/manual"
	"interleave/sim"
)

// manualPage is the data of templates/manual.html.
type manualPage struct {
	frame
	*manual.Page
	Parts []manual.Part
	Root  string // the root of the site, relative to the page
}

// addManual adds the pages of the manual, the files that they link to, and the search index.
func addManual(files map[string][]byte) error {
	m, err := manual.Render(interleave.Source())
	if err != nil {
		return err
	}
	maps.Copy(files, m.Files)
	pages := []*manual.Page{m.Contents}
	for _, part := range m.Parts {
		for _, group := range part.Groups {
			pages = append(pages, group.Pages...)
		}
	}
	for _, page := range pages {
		if files[page.URL], err = execute("manual.html", manualPage{frame{sim.Version, true}, page, m.Parts, rootOf(page.URL)}); err != nil {
			return err
		}
	}
	files["manual/search.json"], err = webapi.Marshal(m.NewSearch())
	return err
}

// rootOf returns the root of the site, relative to one of its pages.
func rootOf(url string) string { return strings.Repeat("../", strings.Count(url, "/")) }
