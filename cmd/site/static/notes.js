// @ts-check
// Lists the notes under a comparison or an experiment.

import {create} from './dom.js'
import {words} from './words.js'

/**
 * The simulator's notes, as webtext.NoteList encodes them.
 * @typedef {{notes?: string[], more_notes?: string[], names_settings?: boolean}} NoteList
 */

/**
 * Returns the items of a list of notes.
 * @param {NoteList} list
 */
export function noteItems({notes = [], more_notes: more = [], names_settings: namesSettings}) {
	const items = notes.map(item)
	if (more.length > 0) {
		items.push(item(create('details', {}, create('summary', {}, words.moreNotes(more.length)), create('ul', {}, ...more.map(item)))))
	}
	return namesSettings ? [...items, item(words.quotedSettings)] : items
}

/** @param {Node | string} content */
const item = content => create('li', {}, content)
