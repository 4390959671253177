// The whole run: commits, leaders and faults over time, with the cursor as a slider.

import {icon} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {spansSoFar} from './disclosure.js'
import {widthOf} from './labels.js'
import {millisecond, roundInterval, second, seconds} from './time.js'

/** @import {Shard, Span, View} from './api.js' */
/** @import {Cursor} from './cursor.js' */

/**
 * @param {View} view
 * @param {Cursor} cursor
 * @param {number} width of the plot, in pixels
 * @param {(element: HTMLElement) => void} measure
 */
export function overview(view, cursor, width, measure) {
	const percent = (/** @type {number} */ time) => `${100 * Math.min(time / view.duration, 1)}%`
	const place = (/** @type {Span} */ span) => `left: ${percent(span.from)}; width: ${percent(Math.min(span.to, view.duration) - span.from)}`
	const fits = (/** @type {string} */ text, /** @type {Span} */ span) => widthOf(text) + 6 < (Math.min(span.to, view.duration) - span.from) / view.duration * width
	const peak = Math.max(...view.commits.rates, 1)
	const rates = view.commits.rates.map((rate, i, all) => (i + 1) / all.length * view.duration <= cursor.horizon ? rate : 0)
	return h('section', {class: 'card overview', 'aria-label': 'The whole run'},
		h('div', {class: 'names'},
			h('p', {}, h('span', {}, 'Commits/s'), view.commits.scale),
			view.shards.map(shard => h('p', {}, h('span', {class: 'wide'}, 'Leader of '), shard.name, h('span', {class: 'narrow'}, ' leader'))),
		),
		h('div', {class: 'plot', ref: measure},
			h('div', {}, view.faults.filter(fault => fault.from < view.duration).map(fault => h('div', {class: 'fault', style: place(fault)}))),
			h('div', {class: 'bars'}, rates.map(rate => h('i', {style: `height: ${100 * rate / peak}%`}))),
			h('div', {}, faultCaptions(view, width)),
			view.shards.map(shard => h('div', {class: 'terms'},
				spansSoFar(shard.leaders, cursor.horizon).map(leader => h('span', {class: 'term', style: place(leader)}, fits(leader.node, leader) && leader.node)),
				spansSoFar(vacancies(shard, view.duration), cursor.horizon).map(span => fits('no leader', span) && h('span', {class: 'bad', style: place(span)}, 'no leader')),
			)),
			h('div', {class: 'ticks', 'aria-hidden': true}, ticks(view.duration, width).map(time => h('span', {style: `left: ${percent(time)}`}, time > 0 ? `${time / second} s` : '0'))),
			h('div', {class: 'needle', style: `left: ${percent(cursor.time)}`}),
			slider(view, cursor),
		),
		h('p', {class: 'clock'},
			h('b', {}, seconds(cursor.time)),
			h('small', {}, 'simulated time'),
			h('button', {id: 'play', type: 'button', class: 'button', onclick: () => cursor.playing ? cursor.pause() : cursor.play()},
				icon(cursor.playing ? 'pause' : 'play'), cursor.playing ? 'Stop' : 'Play',
			),
		),
	)
}

/**
 * The slider is invisible, and covers the plot. Its arrow keys move by a millisecond.
 * @param {View} view
 * @param {Cursor} cursor
 */
const slider = (view, cursor) => h('input', {
	type: 'range', min: 0, max: Math.ceil(view.duration / millisecond), value: Math.round(cursor.time / millisecond),
	'aria-label': 'Simulated time', 'aria-valuetext': seconds(cursor.time),
	oninput: (/** @type {{target: HTMLInputElement}} */ event) => cursor.moveTo(event.target.valueAsNumber * millisecond),
})

/**
 * Names each fault that has room for a caption after the earlier ones. The list of faults has all of them.
 * @param {View} view
 * @param {number} width
 */
function faultCaptions({faults, duration}, width) {
	let taken = 0
	return faults.filter(fault => fault.from < duration).toSorted((a, b) => a.from - b.from).map(fault => {
		const length = widthOf(fault.text) + 12, left = Math.max(Math.min(fault.from / duration * width, width - length), taken)
		if (left > fault.to / duration * width || left + length > width + 1 && taken > 0) return undefined
		taken = left + length
		return h('b', {class: 'caption bad', style: `left: ${left}px`}, fault.text)
	})
}

/**
 * Returns the periods in which a shard has no leader.
 * @param {Shard} shard
 * @param {number} duration
 */
function vacancies({leaders}, duration) {
	let from = 0
	return [...leaders, {from: duration, to: duration}].flatMap(leader => {
		const vacancy = {from, to: leader.from}
		from = Math.max(from, leader.to)
		return vacancy.from < vacancy.to ? [vacancy] : []
	})
}

/**
 * @param {number} duration
 * @param {number} width
 */
function ticks(duration, width) {
	const interval = roundInterval(duration / Math.max(Math.min(width / 45, 8), 1))
	return Array.from({length: Math.floor(duration / interval) + 1}, (_, i) => i * interval)
}
