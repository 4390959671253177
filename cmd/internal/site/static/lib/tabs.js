// The tabs of the header. Each leads back to what its view last showed.

import {Memo} from './session.js'

/** @type {Map<string, HTMLAnchorElement>} by the name of the view, or "manual" */
export const tabs = new Map([...document.querySelectorAll('a')].flatMap(a => a.matches('.top nav a') ? [[a.dataset.view ?? 'manual', a]] : []))

/** @type {(name: string) => Memo<string>} */
const targetOf = name => new Memo(`tab ${name}`)

/**
 * @param {string} name
 * @param {string} href
 */
export function setTarget(name, href) {
	tabs.get(name)?.setAttribute('href', href)
	targetOf(name).set(href)
}

function restoreTargets() {
	for (const [name, tab] of tabs) {
		const href = targetOf(name).get()
		if (href) tab.setAttribute('href', href)
	}
}

restoreTargets()
// The Back button can bring back a page whose tabs are out of date.
addEventListener('pageshow', restoreTargets)
