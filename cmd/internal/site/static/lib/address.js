// The page's address. A view records its link whenever it draws, which can be more often than browsers allow.

import {Link} from './link.js'

/** Safari allows 100 changes in this time. After a burst of them, the address follows with a delay. */
const periodMs = 10_000
const burst = 40
const delayMs = 250

/** @type {{link: Link, over: string} | undefined} a link that is yet to be written, unless the user leaves the address over */
let delayed
let recentChanges = 0
let startsEntry = false

/** Returns the link of what is on the screen. */
export const currentLink = () => delayed?.over === location.hash ? delayed.link : new Link(location.hash)

/** @param {Link} link */
export function record(link) {
	if (String(link) === String(currentLink())) return
	const isWaiting = delayed !== undefined
	delayed = {link, over: location.hash}
	if (startsEntry || recentChanges < burst) flush()
	else if (!isWaiting) setTimeout(flush, delayMs)
}

/** Keeps the current link in the browser's history, so that Back undoes the next change. */
export function checkpoint() {
	flush()
	startsEntry = true
}

function flush() {
	if (delayed?.over === location.hash) {
		history[startsEntry ? 'pushState' : 'replaceState'](null, '', delayed.link.href)
		startsEntry = false
		recentChanges++
		setTimeout(() => recentChanges--, periodMs)
	}
	delayed = undefined
}

addEventListener('click', flush, {capture: true}) // It may follow an anchor.
addEventListener('hashchange', () => { startsEntry = false })
