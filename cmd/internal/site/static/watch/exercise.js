// The assignment of an exercise, which stands above the cards.

import {copyLink} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Link} from '../lib/link.js'

/** @import {Assignment, Summary} from './api.js' */

/**
 * Returns a verdict with the sign of its tone.
 * @param {string} tone
 * @param {string} text
 */
export const signed = (tone, text) => `${{good: '✓', qualified: '⚠', bad: '✗'}[tone]} ${text}`

/**
 * @param {Assignment} assignment
 * @param {Summary | undefined} summary is undefined until the runs have finished
 * @param {() => void} onSettings
 */
export function assignmentCard({goal, text, requirement, rules}, summary, onSettings) {
	const grade = summary?.grade
	const onCopy = () => summary && copyLink(new Link(summary.link))
	return h('section', {class: 'card assignment', 'aria-label': 'Exercise'},
		h('div', {},
			h('small', {}, 'Exercise ', h('code', {}, grade?.code)),
			h('h1', {}, goal),
			text !== '' && h('p', {class: 'task'}, text),
			h('p', {class: 'muted'}, `${requirement} ${rules} To hand in your solution, copy its link.`),
			h('p', {class: `grade ${grade?.tone ?? ''}`, role: 'status'}, grade && signed(grade.tone, grade.verdict)),
		),
		h('div', {class: 'row'},
			h('button', {type: 'button', class: 'button', onclick: onSettings}, 'Change settings'),
			h('button', {type: 'button', class: 'button primary', disabled: !summary, onclick: onCopy}, 'Copy link'),
		),
	)
}
