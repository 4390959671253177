// Exercises: the assignment above the cards, and the dialog in which a lecturer creates one.

import {copy, dialog} from '../lib/components.js'
import {h} from '../lib/dom.js'

/**
 * @import {Link} from '../lib/link.js'
 * @import {Assignment, FreeChoice, Start, Summary} from './api.js'
 */

/**
 * Copies the address of a link.
 * @param {string} link
 */
export const copyLink = link => copy('Link', new URL(`#${link}`, location.href).href)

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
	const onCopy = () => summary && copyLink(summary.link)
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

/**
 * @param {Start} start
 * @param {Link} link the starting point of the exercise
 * @param {{onCreate: (exercise: Link) => void, onClose: () => void}} handlers
 */
export function exerciseDialog({goals, freeChoices, levels, maxTaskLength}, link, {onCreate, onClose}) {
	const onsubmit = (/** @type {SubmitEvent & {target: HTMLFormElement}} */ event) => {
		event.preventDefault()
		const form = new FormData(event.target)
		const {prefix, suffix} = goals[Number(form.get('goal'))]
		const free = new Set(form.getAll('free').join().split(','))
		// The text goes first, because punctuation at the end of a pasted link is not taken to be part of it.
		onCreate(link.without('task', 'goal', 'isolation', 'fixed', 'free').with('task', String(form.get('task')).trim())
			.with('goal', prefix + Number(form.get('target')) + suffix).with('isolation', String(form.get('isolation'))).with('free', [...free].join()))
	}
	// The attribute maxlength would cut a pasted text off without a word.
	const oninput = (/** @type {{target: HTMLTextAreaElement}} */ {target}) => {
		const {length} = [...target.value.trim()]
		target.setCustomValidity(length > maxTaskLength ? `The task has ${length} characters, but can have at most ${maxTaskLength}.` : '')
	}
	const checkbox = (/** @type {FreeChoice} */ choice) => {
		const ref = (/** @type {HTMLInputElement} */ box) => { box.defaultChecked = choice === freeChoices[0] }
		return h('label', {class: 'choice'}, h('input', {type: 'checkbox', name: 'free', value: choice.settings.join(), ref}), choice.label)
	}
	const [[, common], ...groups] = Map.groupBy(freeChoices, choice => choice.group)
	return dialog('Create an exercise', onClose,
		h('p', {class: 'muted'}, 'The current settings are the starting point. Students open your link, change the settings that you allow ',
			'until a run meets the goal, and hand in their own link. To grade it, open it.'),
		h('form', {class: 'create', onsubmit},
			h('label', {}, 'Task (optional)', h('textarea', {name: 'task', rows: 3, oninput})),
			h('div', {class: 'row'},
				h('label', {}, 'Goal', h('select', {name: 'goal'}, goals.map(({label}, value) => h('option', {value}, label)))),
				h('label', {}, 'Target value', h('input', {name: 'target', type: 'number', min: 0, step: 'any', required: true})),
				h('label', {}, 'Required isolation', h('select', {name: 'isolation'}, levels.map(({label, value}) => h('option', {value}, label)))),
			),
			h('fieldset', {},
				h('legend', {}, 'Students may change ', h('small', {}, '(with no box checked, everything)')),
				h('div', {class: 'boxes'}, common.map(checkbox)),
				h('details', {}, h('summary', {}, 'Other settings'),
					groups.map(([group, choices]) => h('fieldset', {class: 'boxes'}, h('legend', {}, h('b', {}, group)), choices.map(checkbox))),
				),
			),
			h('button', {class: 'button primary'}, 'Create and copy the link'),
		),
	)
}
