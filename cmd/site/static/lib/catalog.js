// What all views know about this version of the simulator. Package site writes it into index.html.

import {fetchJSON} from './fetch.js'

/** @type {import('./api.js').Start} */
export const catalog = JSON.parse(document.getElementById('catalog')?.textContent ?? '')

/** @param {string} name */
export const protocolNamed = name => catalog.protocols.find(protocol => protocol.name === name)

/**
 * Returns the data that package site has computed for a folder, such as a view's first result.
 * @param {string} folder
 * @returns {Promise<any>} the type Start of the folder's api.d.ts
 */
export const loadStart = folder => fetchJSON(`${folder}/start.json`)
