// Exercises: the assignment above the cards, and the dialog in which a lecturer creates one.

import {copy, dialog} from '../lib/components.js'
import {h} from '../lib/dom.js'

/**
 * @import {Link} from '../lib/link.js'
 * @import {Assignment, Start, Summary} from './api.js'
 */

/**
 * Copies the address of a link.
 * @param {string} link
 */
export const copyLink = link => copy('Link', new URL(`#${link}`, location.href).href)

/**
 * @param {Assignment} assignment
 * @param {Summary | undefined} summary is undefined until the runs have finished
 * @param {() => void} onSettings
 */
export function assignmentCard({goal, rules}, summary, onSettings) {
	const grade = summary?.grade
	const onCopy = () => summary && copyLink(summary.link)
	return h('section', {class: 'card assignment', 'aria-label': 'Exercise'},
		h('div', {},
			h('small', {}, 'Exercise ', h('code', {}, grade?.code)),
			h('h1', {}, goal),
			h('p', {class: 'muted'}, `${rules} To hand in your solution, copy its link.`),
			h('p', {class: `grade ${grade?.solved ? 'good' : 'bad'}`, role: 'status'}, grade && `${grade.solved ? '✓' : '✗'} ${grade.verdict}`),
		),
		h('div', {class: 'row'},
			h('button', {type: 'button', class: 'button', onclick: onSettings}, 'Change settings'),
			h('button', {type: 'button', class: 'button primary', disabled: !summary, onclick: onCopy}, 'Copy link'),
		),
	)
}

/**
 * @param {Start} start
 * @param {Link} link the starting point of the exercise
 * @param {{onCreate: (exercise: Link) => void, onClose: () => void}} handlers
 */
export function exerciseDialog({goals, freeChoices}, link, {onCreate, onClose}) {
	const onsubmit = (/** @type {SubmitEvent & {target: HTMLFormElement}} */ event) => {
		event.preventDefault()
		const form = new FormData(event.target)
		const {prefix, suffix} = goals[Number(form.get('goal'))]
		onCreate(link.with('goal', prefix + Number(form.get('target')) + suffix).without('fixed').with('free', form.getAll('free').join(',')))
	}
	return dialog('Create an exercise', onClose,
		h('p', {class: 'muted'}, 'The current settings are the starting point. Students open your link, change the settings that you allow ',
			'until a run meets the goal, and hand in their own link. To grade it, open it.'),
		h('form', {class: 'create', onsubmit},
			h('div', {class: 'row'},
				h('label', {}, 'Goal', h('select', {name: 'goal'}, goals.map(({label}, value) => h('option', {value}, label)))),
				h('label', {}, 'Target value', h('input', {name: 'target', type: 'number', min: 0, step: 'any', required: true})),
			),
			h('fieldset', {},
				h('legend', {}, 'Students may change ', h('small', {}, '(with no box checked, everything)')),
				freeChoices.map(({label, settings}, i) => {
					const ref = (/** @type {HTMLInputElement} */ box) => { box.defaultChecked = i === 0 }
					return h('label', {class: 'choice'}, h('input', {type: 'checkbox', name: 'free', value: settings.join(','), ref}), label)
				}),
			),
			h('button', {class: 'button primary'}, 'Create and copy the link'),
		),
	)
}
