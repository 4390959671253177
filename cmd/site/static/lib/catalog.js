// What all views know about this version of the simulator. Package site writes it into index.html.

import {fetchJSON} from './fetch.js'

/** @type {import('./api.js').Start} */
export const catalog = JSON.parse(document.getElementById('catalog')?.textContent ?? '')

// A proxy can make the server take a remote visitor for a local one. Nothing may start until the static site has loaded.
if (catalog.nativeHost && catalog.nativeHost !== location.host) {
	location.replace(`?static${location.hash}`)
	await new Promise(() => {})
}

/** @param {string} name */
export const protocolNamed = name => catalog.protocols.find(protocol => protocol.name === name)

/**
 * Returns the data that a folder begins with, such as a view's first result. The static site has it as a file.
 * @param {string} folder
 * @returns {Promise<any>} the type Start of the folder's api.d.ts
 */
export async function loadStart(folder) {
	if (!catalog.nativeHost) return fetchJSON(`${folder}/start.json`)
	const [{Simulator}, {SavedResults}] = await Promise.all([import('./simulator.js'), import('./results.js')]) // They import this module.
	const saved = new SavedResults('start', 1), simulator = new Simulator(), known = await saved.get(folder)
	if (known) return known
	const start = await simulator.call('site.start', {folder}).finally(() => simulator.close())
	saved.set(folder, start)
	return start
}
