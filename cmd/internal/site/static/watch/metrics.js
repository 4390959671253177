// The main metrics: on a card, in the table of a narrow screen, and their definitions.

import {linkButton, marker} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Run} from './runs.js' */

/**
 * How the tour presents the metrics.
 * @typedef {{concealed: boolean, asked?: number}} Disclosure
 */

/** @typedef {Pick<import('./card.js').CardContext, 'runs' | 'metrics' | 'disclosure' | 'onSelect'>} Context */

/**
 * The value of a metric. A starved share selects its worst request.
 * @param {Run} run
 * @param {import('./api.js').Reading} reading
 * @param {Context['onSelect']} onSelect
 */
const valueOf = (run, {text, worst}, onSelect) => worst
	? linkButton(text, () => onSelect(run, {request: worst, tick: 0}), `${text} starved under ${run.title}: show the worst request`)
	: text

/**
 * The metrics of a run. The bars of a metric have the same scale on all cards.
 * @param {Run} run
 * @param {Context} context
 */
export const readings = (run, {runs, metrics, disclosure: {concealed, asked}, onSelect}) => h('dl', {class: `metrics ${run.stale ? 'stale' : ''}`, inert: run.stale},
	metrics.map(({name}, i) => {
		const reading = concealed ? undefined : run.outcome?.readings[i]
		const highest = Math.max(...runs.map(other => other.outcome?.readings[i].value ?? 0))
		return h('div', {class: i === asked && 'asked'},
			h('dt', {}, name),
			h('dd', {title: reading?.detail},
				reading ? valueOf(run, reading, onSelect) : (concealed ? '?' : '…'), reading?.unit && h('small', {}, ` ${reading.unit}`),
				h('span', {class: `bar ${run.style.colour}`, style: `--share: ${reading && highest > 0 ? reading.value / highest : 0}`}),
			),
		)
	}),
)

/**
 * The metrics of all runs in one table, for a screen that shows only one card at a time.
 * @param {Context} context
 */
export function scores({runs, metrics, disclosure: {concealed}, onSelect}) {
	/** @type {(run: Run, i: number) => import('../lib/dom.js').Child} */
	const cell = (run, i) => {
		const reading = run.outcome?.readings[i]
		if (concealed || !reading) return concealed ? '?' : '…'
		return [h(run.leads[i] ? 'b' : 'span', {}, valueOf(run, reading, onSelect)), reading.unit && reading.unit !== metrics[i].short && ` ${reading.unit}`]
	}
	return h('div', {class: `card narrow scores ${concealed ? 'concealed' : ''}`}, h('table', {class: 'table'},
		h('thead', {}, h('tr', {}, h('td'), metrics.map(({short}) => h('th', {scope: 'col'}, short)))),
		h('tbody', {}, runs.map(run => h('tr', {class: run.stale && 'stale', inert: run.stale},
			h('th', {scope: 'row'}, h('span', {class: 'row'},
				marker(run.style), h('span', {}, run.title, run.variant && h('small', {}, run.variant)),
			)),
			metrics.map((_, i) => h('td', {}, cell(run, i))),
		))),
	))
}

/**
 * @param {Context['metrics']} metrics
 * @param {string} phase "" for the whole run
 */
export const definitions = (metrics, phase) => h('ul', {class: 'terms note'},
	h('li', {}, phase ? `In phase ${phase}:` : 'Over the whole run:'),
	metrics.map(({name, meaning}) => h('li', {}, h('b', {}, `${name}:`), ` ${meaning}`)),
)
