// Under simulate serve, reloads the page when the file of a protocol has been saved. Every view keeps its input in its link, and
// stored results belong to one build, so nothing that older code has computed survives.

import {currentLink} from './address.js'
import {catalog} from './catalog.js'
import {toast} from './components.js'
import {Link} from './link.js'
import {setTarget, tabs} from './tabs.js'

const pollMs = 200

/** @param {string} address */
async function fetchBuild(address) {
	const response = await fetch(address)
	if (!response.ok) throw new Error(response.statusText)
	return response.text()
}

/**
 * A digest would make a view report that it cannot reproduce the results of the older code.
 * @param {string} address
 */
const withoutDigest = address => new Link(address).without('digest').href

/** @param {HTMLElement} view is marked as stale while the server loads the new code */
export async function followEdits(view) {
	/** @param {boolean} isStale */
	const mark = isStale => view.classList.toggle('stale', isStale)
	for (;;) {
		await new Promise(resolve => {
			setTimeout(resolve, pollMs)
			document.onvisibilitychange = resolve // A hidden tab has slow timers.
		})
		try {
			let build = await fetchBuild('build')
			mark(build !== catalog.build)
			build ||= await fetchBuild('build?load')
			if (build !== catalog.build) break
			mark(false)
		} catch {
			mark(true)
			toast('simulate serve does not answer, so these results may be of older code.')
		}
	}
	for (const [name, tab] of tabs) if (tab.dataset.view) setTarget(name, withoutDigest(tab.hash))
	history.replaceState(null, '', withoutDigest(currentLink().href))
	location.reload()
}
