// The search box of the manual's pages, which are otherwise static. While it has a query, the results replace the page.

import {h, messageOf, render} from '../lib/dom.js'
import {fetchJSON} from '../lib/fetch.js'
import {setTarget} from '../lib/tabs.js'
import {patternsOf, search} from './search.js'

const maxResults = 30

const input = /** @type {HTMLInputElement} */ (document.getElementById('query'))
const results = /** @type {HTMLElement} */ (document.getElementById('found'))
const article = /** @type {HTMLElement} */ (document.querySelector('article'))

/** @type {Promise<import('./search.js').Index> | undefined} */
let index

async function showResults() {
	const query = input.value
	results.hidden = !query.trim()
	if (results.hidden) return render(results)
	if (!index) render(results, h('p', {role: 'status'}, 'Searching…'))
	try {
		const loaded = await (index ??= fetchJSON('manual/search.json'))
		if (query !== input.value) return
		const {found, words} = search(loaded, query)
		render(results,
			h('h1', {class: 'visually-hidden'}, 'Search results'),
			h('p', {role: 'status'}, summary(found.length)),
			h('ol', {}, found.slice(0, maxResults).map(({section, excerpt}) => h('li', {},
				h('a', {href: section.url.replace('#', `?${new URLSearchParams({highlight: words})}#`)}, section.heading),
				h('small', {}, `${section.part} › ${section.page}`),
				h('p', {}, excerpt)))))
		highlight(results, patternsOf(words))
	} catch (error) {
		index = undefined
		render(results, h('p', {role: 'status'}, `The search index cannot be loaded (${messageOf(error)}). Check the connection and type again.`))
	}
}

/** @param {number} count */
function summary(count) {
	if (count === 0) return 'No section contains any of these words.'
	if (count > maxResults) return `These are the best ${maxResults} of ${count} matching sections.`
	return count === 1 ? 'One section matches.' : `${count} sections match.`
}

/**
 * Highlights the matches in an element, where the browser can, and returns them.
 * @param {HTMLElement} element
 * @param {RegExp[]} patterns
 */
function highlight(element, patterns) {
	const ranges = [], walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
	for (let node = walker.nextNode(); node; node = walker.nextNode()) {
		const text = node.nodeValue ?? ''
		for (const match of patterns.flatMap(p => [...text.matchAll(p)])) {
			const range = new Range()
			range.setStart(node, match.index)
			range.setEnd(node, match.index + match[0].length)
			ranges.push(range)
		}
	}
	CSS.highlights?.set('match', new Highlight(...ranges))
	return ranges
}

// A result leads to its heading. If the first match below that heading is out of view, the page scrolls on to it.
function showMatches() {
	const ranges = highlight(article, patternsOf(new URLSearchParams(location.search).get('highlight') ?? ''))
	const heading = document.querySelector('article :target')
	const first = heading && ranges.find(range => range.comparePoint(heading, 0) < 0)
	if (first && first.getBoundingClientRect().bottom > innerHeight) first.startContainer.parentElement?.scrollIntoView({block: 'center'})
}

// The table of contents scrolls by itself, and is longer than most windows.
function showCurrentPage() {
	const link = document.querySelector('#contents [aria-current]')
	if (link instanceof HTMLElement) link.closest('nav')?.scrollTo(0, link.offsetTop - innerHeight * 0.6)
}

/** The address has the query, so that Back returns to its results. */
function recordSearch() {
	const address = new URL(location.href)
	if (input.value) address.searchParams.set('search', input.value)
	else address.searchParams.delete('search')
	history.replaceState(null, '', address)
	setTarget('manual', location.href)
	showResults()
}

function resumeSearch() {
	input.value = new URLSearchParams(location.search).get('search') ?? ''
	showResults()
}

input.addEventListener('input', recordSearch)
input.addEventListener('keydown', event => {
	if (event.key === 'Enter' && !results.hidden) results.querySelector('a')?.click()
})
addEventListener('load', showMatches)
addEventListener('popstate', resumeSearch)
for (const event of ['pageshow', 'hashchange']) addEventListener(event, () => setTarget('manual', location.href))
resumeSearch()
showCurrentPage()
