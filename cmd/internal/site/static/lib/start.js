// Loads the data that a folder begins with, such as a view's first result.

import {catalog} from './catalog.js'
import {fetchJSON} from './fetch.js'
import {SavedResults} from './results.js'
import {Simulator} from './simulator.js'

/**
 * The static site has the data as a file. Under simulate serve, a native worker computes it.
 * @param {string} folder
 * @returns {Promise<any>} the type Start of the folder's api.d.ts
 */
export async function loadStart(folder) {
	if (!catalog.nativeHost) return fetchJSON(`${folder}/start.json`)
	const saved = new SavedResults('start', 1), simulator = new Simulator(), known = await saved.get(folder)
	if (known) return known
	const start = await simulator.call('site.start', {folder}).finally(() => simulator.close())
	saved.set(folder, start)
	return start
}
