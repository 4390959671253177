// The page of an assignment: its task, its requirements with their points, and the dialog in which a lecturer writes it.

import {dialog, download} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {taskStatus} from '../lib/task.js'
import {signs} from './results.js'

/** @import {Child} from '../lib/dom.js' */
/** @import {Task} from '../lib/task.js' */
/** @import {Assignment, Mark, Requirement} from './api.js' */

export const template = `title: No-wait locking
description: |
  Implement strict two-phase locking. Abort every request that would have to wait.
shards: 1
schedules:
  - title: An older transaction does not wait either.
    schedule: b1 b2 w2(x) w1(x) c2 c1
    expect: T1 aborts, T2 commits
`

/**
 * Returns a name for a menu. It is not the sandbox's, which takes seconds to start and whose responses are never stored.
 * @param {string} assignment as in a link
 */
export const titleOf = assignment => /^title: *(["']?)(.+?)\1\s*$/im.exec(assignment)?.[2]
	?? (assignment.includes(':') ? 'An assignment without a title' : assignment || 'no assignment')

/**
 * @param {string} assignment
 * @param {Task<Assignment>} page
 * @param {Child} menu
 */
export const taskCard = (assignment, page, menu) => h('section', {class: 'card task', 'aria-label': 'Task'},
	h('h1', {}, page.result?.title || titleOf(assignment)),
	page.result?.description && h('p', {class: 'description'}, page.result.description),
	page.stale && taskStatus(page, 'Reading the assignment'),
	menu,
)

/**
 * @param {Requirement[]} requirements
 * @param {Mark[]} marks
 * @param {{isStale: boolean, shown: string | undefined, onChoose: (property: string) => void}} test
 */
export function requirementList(requirements, marks, {isStale, shown, onChoose}) {
	/** @type {(requirement: Requirement, i: number) => Child} */
	const row = ({title, schedule, text, worth}, i) => {
		const {status = '', failure = '', points} = marks.at(i) ?? {}, name = title || text
		const button = {type: 'button', class: 'link', 'aria-pressed': failure === shown, onclick: () => onChoose(failure)}
		return h('li', {class: signs.has(status) && status},
			h('span', {'aria-hidden': true, class: isStale && 'stale'}, signs.get(status)),
			h('div', {},
				failure ? h('button', button, name) : name,
				h('span', {class: 'visually-hidden'}, ` ${status}`),
				h('small', {}, schedule && h('code', {}, schedule), title && [schedule && ' → ', text]),
			),
			h('span', {class: 'points'}, points === undefined || isStale ? worth : `${points} of ${worth}`, h('span', {class: 'visually-hidden'}, ' points')),
		)
	}
	return h('details', {class: 'requirements', open: true}, h('summary', {}, 'Requirements and their points'), h('ul', {}, requirements.map(row)))
}

/**
 * @param {string} text
 * @param {Task<Assignment>} check
 * @param {{onEdit: (text: string) => void, onSave: () => void, onClose: () => void}} handlers
 */
export function assignmentDialog(text, check, {onEdit, onSave, onClose}) {
	const oninput = (/** @type {{target: HTMLTextAreaElement}} */ {target}) => {
		onEdit(target.value)
		check.set(undefined)
	}
	return dialog('Write an assignment', onClose,
		h('p', {}, 'The manual explains the ', h('a', {href: 'manual/guides/assignments.html', target: '_blank'}, 'keys'),
			'. Save the assignment, and then share its link, which has none of your code. To grade the class, download its file.'),
		h('textarea', {id: 'assignment-text', 'aria-label': 'The assignment, in YAML', rows: 20, value: text, spellcheck: 'false', oninput}),
		taskStatus(check, 'Checking'),
		h('div', {class: 'row'},
			h('button', {type: 'button', id: 'save-assignment', class: 'button primary', onclick: onSave}, 'Save'),
			h('button', {type: 'button', id: 'download-assignment', class: 'button', onclick: () => download('assignment.yaml', text)}, 'Download'),
		),
	)
}
