// The card of the followed transaction: its selector, the sentence of the current event, and the chart.

import {h} from '../lib/dom.js'
import {chart, laneNames} from './chart.js'

/** @import {Transaction, View} from './api.js' */
/** @import {Cursor} from './cursor.js' */
/** @import {Layout} from './layout.js' */

/**
 * @param {View} view
 * @param {Layout} layout
 * @param {Cursor} cursor
 * @param {import('./view.js').Actions} actions
 */
export function storyCard({story, transactions}, layout, cursor, actions) {
	const step = story.steps[cursor.step]
	const stepButton = (/** @type {string} */ id, /** @type {string} */ text, /** @type {number} */ target) =>
		// A disabled button would lose the focus.
		h('button', {id, type: 'button', class: `button ${id === 'next-event' ? 'primary' : ''}`, 'aria-disabled': !story.steps[target], onclick: () => cursor.moveToStep(target)}, text)
	return h('section', {class: 'card story'},
		h('header', {class: 'row'},
			h('h2', {}, story.title),
			selectorOf(transactions, story.txn, cursor.hidesFuture, actions.follow),
			h('small', {class: 'row keys'}, h('i', {class: 'key write'}), 'log write', h('i', {class: 'key lead'}), 'leads its shard'),
			h('div', {class: 'row push'},
				h('small', {}, step ? `Event ${cursor.step + 1} of ${story.steps.length}` : `${story.steps.length} events`),
				stepButton('previous-event', '← Previous', cursor.previousStep),
				stepButton('next-event', 'Next event →', cursor.step + 1),
			),
		),
		h('p', {class: 'event', 'aria-live': 'polite'},
			step ? [h('b', {}, step.title), ' ', step.text] : `The cursor is before the first event of T${story.txn}. Next event moves it there.`,
		),
		h('div', {class: 'sequence'},
			laneNames(layout, cursor.horizon),
			h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': 'Sequence chart', ref: actions.measure}, chart(layout, cursor)),
		),
	)
}

/** @type {WeakMap<Transaction[], {hidesOutcomes: boolean, selector: import('../lib/dom.js').VNode}>} A run can have thousands, and playback draws each frame. */
const selectors = new WeakMap()

/**
 * @param {Transaction[]} transactions
 * @param {number} followed
 * @param {boolean} hidesOutcomes
 * @param {(txn: number) => void} onFollow
 */
function selectorOf(transactions, followed, hidesOutcomes, onFollow) {
	const known = selectors.get(transactions)
	if (known?.hidesOutcomes === hidesOutcomes) return known.selector
	const option = (/** @type {Transaction} */ {txn, remark, text}) => h('option', {value: txn}, `T${txn}${remark && !hidesOutcomes ? ` (${remark})` : ''}: ${text}`)
	const group = (/** @type {string} */ label, /** @type {Transaction[]} */ members) =>
		members.length > 0 && h('optgroup', {label}, members.map(option))
	const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => onFollow(Number(event.target.value))
	const selector = h('select', {id: 'transaction', 'aria-label': 'Transaction', value: followed, onchange},
		group('Running when a fault began', transactions.filter(t => t.affected)),
		group('Transactions', transactions.filter(t => !t.affected)),
	)
	selectors.set(transactions, {hidesOutcomes, selector})
	return selector
}
