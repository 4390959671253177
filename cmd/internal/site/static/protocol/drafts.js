// What the page shows of the drafts: their list, and a notice above the editor.

import {dialog, download, linkButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {titleOf} from './assignment.js'

/** @import {Draft, Version} from './draft.js' */

/**
 * Says that the draft is in danger, or that the user may be looking for another one.
 * @param {Draft} draft
 * @param {string} fileName
 * @param {(text: string) => void} onReplace
 */
export function draftNotice(draft, fileName, onReplace) {
	if (!draft.isKept) {
		return h('p', {class: 'notice', role: 'alert'}, 'This browser cannot keep your draft, because its storage is full or forbidden. ',
			linkButton('Download it', () => download(fileName, draft.text)), ' before you leave.')
	}
	const {newest} = draft
	const other = newest ?? draft.others.find(({assignment}) => titleOf(assignment) === titleOf(draft.assignment))
	if (!other || other.text === draft.text || draft.offered !== undefined) return undefined
	return h('p', {class: 'notice', role: 'status'},
		newest ? 'Another tab has saved a newer draft. ' : 'You have a draft for another assignment with this title. ',
		linkButton('Open it', () => onReplace(other.text)))
}

/**
 * @param {Draft} draft
 * @param {(text?: string) => void} onReplace
 * @param {() => void} onClose
 */
export function draftsDialog(draft, onReplace, onClose) {
	const row = (/** @type {Version} */ version) => {
		const {name, assignment, time, text} = version, date = new Date(time).toLocaleString()
		const lines = text.trimEnd().split('\n').length
		const title = `${/^class (\w+)\(Controller/m.exec(text)?.[1] ?? 'Draft'}, ${lines} ${lines === 1 ? 'line' : 'lines'}`
		const remove = () => confirm(`Delete “${title}” of ${date} for good?`) && draft.delete(version)
		return h('li', {key: name, class: 'row'},
			linkButton(title, () => onReplace(text)),
			h('small', {}, date, assignment !== draft.assignment && `, for ${titleOf(assignment)}`),
			h('span', {class: 'push'}, linkButton('Delete', remove, `Delete ${title} of ${date}`)),
		)
	}
	return dialog('Drafts', onClose,
		h('p', {class: 'muted'}, 'Choose one to continue with. Your current draft then stays in this list.'),
		h('ul', {class: 'versions'}, h('li', {class: 'row'}, linkButton('The starter', () => onReplace())), draft.others.map(row)),
	)
}
