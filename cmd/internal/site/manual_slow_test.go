//go:build (slow || long) && unix

package site

import (
	"slices"
	"testing"

	"interleave"
	"interleave/internal/manual"
	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/suite"
)

// The page has no stemmer, and must still find what simulate help does.
func TestManualSearchAgreesWithGo(t *testing.T) {
	suite.SkipInSample(t)
	t.Parallel()
	m, err := manual.Render(interleave.Source())
	if err != nil {
		t.Fatal(err)
	}
	search, address := m.NewSearch(), listen(t, Handler(built(t)))
	browser.Each(t, browser.Look{Width: 1280, Height: 800, Still: true}, func(t *testing.T, p *browser.Page) {
		for _, query := range []string{"how is starvation defined", "starving", "deadlock", "deadlocking", "--until", "zipf", "retrying constructor"} {
			p.Open(address + "manual/index.html")
			p.Click("#query")
			p.Type(query)
			p.Wait("document.querySelector('#found li')")
			var got, want []string
			p.Eval("[...document.querySelectorAll('#found li a')].slice(0, 3).map(a => a.getAttribute('href').replace(/[?].*#/, '#'))", &got)
			for _, entry := range search.Find(query, 3) {
				want = append(want, entry.URL)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%q finds %q, want %q", query, got, want)
			}
		}
		// A cleared search leaves nothing behind, like the address that it then has.
		p.Eval("Object.assign(document.getElementById('query'), {value: ''}).dispatchEvent(new Event('input'))", nil)
		p.Wait("!document.getElementById('found').hasChildNodes()")
	})
}

func TestManualTab(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=labs")
	followToPage(p, ".top nav a:last-child")
	p.Wait(shows("article h2", "Guides"))
	followToPage(p, `#contents a[href$="guides/paper.html"]`)
	p.Wait(shows("#contents [aria-current]", "paper"))
	audit(t, p)

	p.Click("#query")
	p.Type("--election-timeout")
	p.Wait(shows("#found li", "Settings"))
	audit(t, p)
	followToPage(p, `#found a[href*="reference/settings.html"]`)
	p.Wait(`[...CSS.highlights.get('match') ?? []].some(range => {
		const box = range.getBoundingClientRect()
		return range.startContainer.parentElement.closest('article') && box.top > 0 && box.bottom < innerHeight
	})`)

	followToPage(p, `.top [data-view=labs]`)
	p.Wait(`document.querySelector('.labs') !== null`)
}
