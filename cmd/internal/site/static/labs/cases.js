// The cases of a lab: their selector, and what the selected one runs.

import {h} from '../lib/dom.js'

/** @import {Case, Setting, Step} from './api.js' */

/** Choices with more characters than this, in all, do not fit side by side on a phone. */
const maxSegmentsLength = 42

/**
 * Selects a case by its name and, if the lab has variants, by its variant. Every case has all the variants.
 * @param {Case[]} cases
 * @param {number} selected
 * @param {(index: number) => void} onSelect
 */
export function caseSelector(cases, selected, onSelect) {
	const {name, variant} = cases[selected]
	const choicesOf = (/** @type {'name' | 'variant'} */ field) => [...new Set(cases.map(c => c[field]))]
	const select = (/** @type {string} */ newName, /** @type {string} */ newVariant) =>
		onSelect(cases.findIndex(c => c.name === newName && c.variant === newVariant))
	return h('div', {class: 'row selector push'},
		picker('Case', choicesOf('name'), name, choice => select(choice, variant)),
		variant && picker('Variant', choicesOf('variant'), variant, choice => select(name, choice)),
	)
}

/**
 * Shows a few short choices side by side, and others as a menu.
 * @param {string} label
 * @param {string[]} choices
 * @param {string} value
 * @param {(choice: string) => void} onPick
 */
function picker(label, choices, value, onPick) {
	if (choices.join('').length > maxSegmentsLength) {
		const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => onPick(event.target.value)
		return h('label', {class: 'row'}, h('small', {}, label), h('select', {value, onchange}, choices.map(choice => h('option', {}, choice))))
	}
	return h('div', {class: 'segments', role: 'group', 'aria-label': label},
		choices.map(choice => h('button', {type: 'button', 'aria-pressed': choice === value, onclick: () => onPick(choice)}, choice)),
	)
}

/**
 * @param {Case} c
 * @param {boolean} stale
 */
export const caseCard = (c, stale) => h('div', {class: `card case ${stale ? 'stale' : ''}`},
	c.kind === 'simulation' ? simulation(c) : trace(c),
	h('div', {class: 'note facts'},
		c.setup.length > 0 && h('details', {}, h('summary', {}, 'Schema and initial rows'), h('pre', {}, c.setup.map(sql => `${sql};`).join('\n'))),
		h('p', {}, c.configuration),
		c.summary && h('p', {class: 'push'}, c.summary),
	),
)

/**
 * Shows the steps in their order, with one column for each session.
 * @param {Case} c
 */
function trace({kind, sessions, steps}) {
	const line = (/** @type {Step} */ step) => h('li', {class: step.tone, style: `--column: ${step.session}`},
		h('b', {}, sessions[step.session]),
		h('code', {}, step.text),
		step.result && h('span', {}, step.result),
	)
	return h('div', {class: `trace ${sessions.length === 1 ? 'single' : ''}`, style: `--columns: ${sessions.length}`},
		h('div', {class: 'sessions wide', 'aria-hidden': true}, sessions.map(name => h('b', {}, kind === 'sessions' ? `Session ${name}` : name))),
		h('ol', {}, steps.map(line)),
	)
}

/** @param {Case} c */
const simulation = ({settings, scripts}) => h('div', {class: 'inputs'},
	scripts.length > 0 && h('div', {class: 'scripts'}, scripts.map(({name, text}) => [h('h3', {}, name), h('pre', {}, text)])),
	h('div', {},
		settingList('Settings of this case', settings.filter(setting => !setting.shared)),
		settingList('Settings of the lab', settings.filter(setting => setting.shared)),
	),
)

/**
 * @param {string} title
 * @param {Setting[]} settings
 */
const settingList = (title, settings) => settings.length > 0 && [
	h('h3', {}, title),
	h('dl', {}, settings.map(({name, value}) => h('div', {}, h('dt', {}, name), h('dd', {}, value)))),
]
