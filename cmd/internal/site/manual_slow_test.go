//go:build slow && unix

package site

import (
	"slices"
	"testing"

	"interleave"
	"interleave/internal/manual"
	"interleave/internal/testutil/browser"
)

// checkSearch checks that the page, which has no stemmer, finds what simulate help does.
func checkSearch(t *testing.T, p *browser.Page) {
	m, err := manual.Render(interleave.Source())
	if err != nil {
		t.Fatal(err)
	}
	search := m.NewSearch()
	enterQuery := func(query string) {
		p.Eval("Object.assign(document.getElementById('query'), {value: "+quote(query)+"}).dispatchEvent(new Event('input'))", nil)
	}
	for _, query := range []string{"how is starvation defined", "starving", "deadlock", "deadlocking", "--until", "zipf", "retrying constructor"} {
		enterQuery(query)
		p.Wait("document.querySelector('#found li')")
		var got, want []string
		p.Eval("[...document.querySelectorAll('#found li a')].slice(0, 3).map(a => a.getAttribute('href').replace(/[?].*#/, '#'))", &got)
		for _, entry := range search.Find(query, 3) {
			want = append(want, entry.URL)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q finds %q, want %q", query, got, want)
		}
		// A cleared search leaves nothing behind, like the address that it then has.
		enterQuery("")
		p.Wait("!document.getElementById('found').hasChildNodes()")
	}
}

func TestManualTab(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=labs")
	followToPage(p, ".top nav a:last-child")
	p.Wait(shows("article h2", "Guides"))
	checkSearch(t, p)
	followToPage(p, `#contents a[href$="guides/paper.html"]`)
	p.Wait(shows("#contents [aria-current]", "paper"))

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
