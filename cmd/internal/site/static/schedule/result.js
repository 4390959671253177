// The parts of a result around the debugger: verdicts, notes, the protocol's state and the other protocols.

import {focusMain, marker} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {taskStatus} from '../lib/task.js'
import {graph} from './graph.js'
import {phrase, table} from './table.js'

/** @import {Child} from '../lib/dom.js' */
/** @import {Link} from '../lib/link.js' */
/** @import {Task} from '../lib/task.js' */
/** @import {Comparison, Graph, Run, Step, Table, Verdict} from './api.js' */

/**
 * @param {Verdict[]} all
 * @param {() => void} onDetails
 */
export const verdicts = (all, onDetails) => h('section', {class: 'verdict', 'aria-label': 'Verdict'},
	all.map((verdict, i) => h('div', {},
		h('small', {}, verdict.caption),
		h('b', {class: verdict.headline.tone}, verdict.headline.text),
		h('p', {}, verdict.detail.map(phrase), i === 0 && [' ', h('button', {type: 'button', class: 'link', onclick: onDetails}, 'Details')]),
	)),
)

/**
 * Takes the place of the verdicts before the last step.
 * @param {() => void} onSkip
 */
export const hiddenVerdicts = onSkip => h('section', {class: 'verdict', 'aria-label': 'Verdict'}, h('div', {},
	h('small', {}, 'Verdict'),
	h('b', {}, 'What happens next?'),
	h('p', {}, 'The outcome appears at the last step. ', h('button', {type: 'button', id: 'skip-steps', class: 'link', onclick: onSkip}, 'Show the outcome')),
))

/**
 * @param {string[]} texts
 * @param {'notice' | 'note'} appearance
 * @param {(name: string, value: string) => void} onParam follows a note's advice, which the command line gives as a flag
 */
export function notes(texts, appearance, onParam) {
	const withControls = (/** @type {string} */ text) => text.split(/--param ([\w-]+=[\w-]+)/).map((part, i) => {
		const [name, value] = part.split('=')
		return i % 2 ? h('button', {type: 'button', class: 'link', onclick: () => onParam(name, value)}, `the parameter ${part}`) : part
	})
	return texts.length > 0 && h('ul', {class: appearance}, texts.map(text => h('li', {}, withControls(text))))
}

/** More runs than this, or longer names, need a menu instead of buttons. */
const maxSegments = 4, maxSegmentLength = 16

/**
 * @param {Run[]} runs
 * @param {number} current
 * @param {(index: number) => void} onChoose
 */
export function runChooser(runs, current, onChoose) {
	if (runs.length < 2) return undefined
	const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => onChoose(event.target.selectedIndex)
	return h('div', {class: 'runs'},
		runs.length <= maxSegments && runs.every(run => run.name.length <= maxSegmentLength)
			? h('div', {class: 'segments', role: 'group', 'aria-label': 'Run'},
				runs.map((run, i) => h('button', {type: 'button', 'aria-pressed': i === current, onclick: () => onChoose(i)}, run.name)))
			: h('select', {'aria-label': 'Run', value: current, onchange}, runs.map((run, i) => h('option', {value: i}, run.name))),
		h('p', {}, runs[current].remark),
	)
}

/** @type {(title: string, moment: string, content: Child) => Child} */
const card = (title, moment, content) => h('section', {key: title, class: 'card'}, h('h2', {}, title, ' ', h('small', {}, moment)), content)

/** @type {(g: Graph, moment: string) => Child} */
const graphCard = (g, moment) => card(g.title, moment, [graph(g), h('p', {class: 'note'}, g.note)])

/**
 * @param {Step | undefined} step
 * @param {Graph | undefined} precedence
 */
export function stateCards(step, precedence) {
	const moment = step?.moment ?? ''
	return h('div', {class: 'state'},
		step?.state.map(t => card(t.title, moment, table(t))),
		step?.waitsFor && graphCard(step.waitsFor, moment),
		precedence && graphCard(precedence, 'as written'),
	)
}

/** @param {Table[]} tables */
export const tableCards = tables => tables.length > 0 && h('div', {class: 'tables'}, tables.map(t => card(t.title, '', table(t))))

/**
 * @param {Task<Comparison>} task
 * @param {(protocol: string) => Link} linkUnder
 * @param {() => void} onCompareAll
 */
export function otherProtocols(task, linkUnder, onCompareAll) {
	const {outcomes, total} = task.result ?? {outcomes: [], total: 0}
	return h('section', {class: 'others'},
		h('header', {class: 'row'},
			h('h2', {}, 'Under other protocols'),
			(task.state === 'failed' || !task.result) && taskStatus(task, 'Comparing'),
			total > outcomes.length + 1 && h('button', {type: 'button', class: 'link push note', onclick: onCompareAll}, `Compare ${total} protocols`),
		),
		h('div', {class: task.stale && 'stale', inert: task.stale}, outcomes.map(outcome => h('a',
			{class: 'card', href: linkUnder(outcome.protocol).href, onclick: focusMain},
			h('b', {}, outcome.style && marker(outcome.style), outcome.title),
			h('span', {}, outcome.headline),
			h('span', {class: 'muted'}, outcome.values, outcome.values && outcome.isolation.text && ' · ', phrase(outcome.isolation)),
		))),
	)
}
