// What all views know about this version of the simulator. Package site writes it into index.html.

/** @type {import('./api.js').Start} */
export const catalog = JSON.parse(document.getElementById('catalog')?.textContent ?? '')

/** @param {string} name */
export const protocolNamed = name => catalog.protocols.find(protocol => protocol.name === name)

/**
 * Returns the data that package site has computed for a folder, such as a view's first result.
 * @param {string} folder
 * @returns {Promise<any>} the type Start of the folder's api.d.ts
 */
export async function loadStart(folder) {
	const response = await fetch(`${folder}/start.json`)
	if (!response.ok) throw new Error(`${folder}/start.json: ${response.status} ${response.statusText}`)
	return response.json()
}
