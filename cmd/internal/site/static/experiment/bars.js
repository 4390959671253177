// A chart of horizontal bars, in groups.

import {h} from '../lib/dom.js'
import {percent, reading, timelinesLink} from './series.js'

/** @import {Bar, Chart, Tick} from './api.js' */

/**
 * @param {Chart} chart
 * @param {import('./series.js').OnVictim} onVictim
 */
export function barChart({groups, ticks}, onVictim) {
	return h('div', {class: 'bars'},
		groups.map(({label, timelines, bars}) => [
			(label || timelines) && h('p', {class: 'group'}, label && h('b', {}, label), label && timelines && ' · ', timelinesLink(timelines)),
			bars.map(bar => row(bar, ticks, onVictim)),
		]),
		h('div', {class: 'axis', 'aria-hidden': true}, [ticks.at(0), ticks.length > 1 && ticks.at(-1)].map(tick => tick && h('span', {}, tick.label))),
	)
}

/**
 * @param {Bar} bar
 * @param {Tick[]} ticks
 * @param {import('./series.js').OnVictim} onVictim
 */
function row({series, value, pale}, ticks, onVictim) {
	const {mark} = value
	return h('div', {class: 'bar'},
		reading(series, value, onVictim),
		h('svg', {class: series.style.colour, 'aria-hidden': true},
			ticks.map(({at}) => h('line', {class: 'grid', x1: percent(at), x2: percent(at), y2: '100%'})),
			mark && h('rect', {class: pale ? 'pale' : undefined, height: 8, width: percent(mark.at), rx: 2}),
			mark && mark.high > mark.low && h('g', {class: 'interval'},
				h('line', {x1: percent(mark.low), x2: percent(mark.high), y1: 4, y2: 4}),
				[mark.low, mark.high].map(x => h('line', {x1: percent(x), x2: percent(x), y1: 1, y2: 7})),
			),
		),
	)
}
