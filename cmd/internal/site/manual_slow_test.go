//go:build slow && unix

package site

import "testing"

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
	p.Wait(shows("#results li", "Settings"))
	audit(t, p)
	followToPage(p, `#results a[href*="reference/settings.html"]`)
	p.Wait(`[...CSS.highlights.get('match') ?? []].some(range => {
		const box = range.getBoundingClientRect()
		return range.startContainer.parentElement.closest('article') && box.top > 0 && box.bottom < innerHeight
	})`)

	followToPage(p, `.top [data-view=labs]`)
	p.Wait(`document.querySelector('.labs') !== null`)
}
