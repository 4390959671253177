// The four stages of a lab: predict, run, result and explanation.

import {icon, withManualLinks} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {taskStatus} from '../lib/task.js'
import {caseCard, caseSelector} from './cases.js'

/** @import {Child} from '../lib/dom.js' */
/** @import {Cell, Result, Table} from './api.js' */
/** @import {Attempt} from './attempt.js' */

/**
 * @typedef {object} Actions
 * @property {(answer: number) => void} predict
 * @property {(index: number) => void} selectCase
 * @property {() => void} run
 */

const stageNames = ['Predict', 'Run', 'Result', 'Explanation']

/**
 * @param {string} name one of stageNames
 * @param {Child} tools what follows the heading on its line
 * @param {Child[]} content
 */
const stage = (name, tools, ...content) => h('section', {class: `stage ${name.toLowerCase()}`},
	h('header', {class: 'row'}, h('span', {class: 'number', 'aria-hidden': true}, stageNames.indexOf(name) + 1), h('h2', {}, name), tools),
	content,
)

/**
 * A prediction is final once the result is known.
 * @param {Attempt} attempt
 * @param {Actions} actions
 */
export function predictStage({lab, state: {prediction, hasRun}, task: {result}}, actions) {
	const option = (/** @type {string} */ text, /** @type {number} */ i) => {
		const chosen = i === prediction, happened = i === result?.answer
		return h('label', {class: `card ${happened ? 'happened' : ''}`},
			h('input', {type: 'radio', name: 'prediction', checked: chosen, disabled: hasRun, onchange: () => actions.predict(i)}),
			text,
			(chosen || happened) && h('small', {}, happened ? (chosen ? '✓ As you predicted' : '✓ What happened') : 'Your prediction'),
		)
	}
	return stage('Predict',
		!hasRun && h('small', {class: 'wide'}, 'Choose an answer, or skip this. The result stays hidden until you run the lab.'),
		h('fieldset', {class: 'answers', 'aria-label': lab.question}, lab.answers.map(option)),
		h('p', {class: 'visually-hidden', role: 'status'}, result?.verdict),
	)
}

/**
 * @param {Attempt} attempt
 * @param {Actions} actions
 */
export function runStage({lab, task, state: {caseIndex}, selectedCase}, actions) {
	const {link, linkText} = selectedCase
	const tools = [
		caseSelector(lab.cases, caseIndex, actions.selectCase),
		link && h('a', {class: 'button', href: `#${link}`}, linkText),
		!lab.obstacle && h('button', {id: 'run-lab', type: 'button', class: `button ${task.result ? '' : 'primary'}`, onclick: actions.run},
			icon('play'),
			task.result ? 'Run again' : 'Run the lab',
		),
	]
	return stage('Run', tools,
		lab.obstacle && h('p', {class: 'card'}, lab.obstacle),
		taskStatus(task, 'Simulating'),
		caseCard(selectedCase, Boolean(task.result) && task.stale),
	)
}

/** @param {Result} result */
export const resultStage = result => stage('Result', null,
	h('div', {class: 'card'},
		h('p', {class: 'verdict'}, result.verdict),
		result.tables.map(table),
		result.notes.map(note => h('p', {class: 'note'}, note)),
	),
)

/** @param {Result} result */
export const explanationStage = result => stage('Explanation', null,
	h('div', {class: 'card'},
		result.explanation.map(paragraph => h('p', {}, withManualLinks(paragraph))),
		result.provenance && h('p', {class: 'note'}, withManualLinks(result.provenance)),
	),
)

/** @param {Table} table */
function table({title, heads, names, prose, rows}) {
	const kindOf = (/** @type {number} */ column) => column < names ? 'name' : column < heads.length - prose ? 'numeric' : 'prose'
	const cell = (/** @type {Cell} */ {text, tone, decisive}, /** @type {number} */ column) => {
		if (column < names && text) return h('th', {scope: 'row', class: 'name'}, text)
		return h('td', {class: `${kindOf(column)} ${tone ?? ''}`}, decisive ? h('mark', {title: 'The verdict rests on this value.'}, text) : text)
	}
	return h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': title || 'Table'},
		h('table', {class: 'table'},
			title && h('caption', {}, title),
			h('thead', {}, h('tr', {}, heads.map((head, column) => h('th', {scope: 'col', class: kindOf(column)}, head)))),
			h('tbody', {}, rows.map(row => h('tr', {class: row[0].text ? undefined : 'continued'}, row.map(cell)))),
		),
	)
}
