// Draws the timeline of a run, with one row for each client, and the legend of all timelines.

import {h} from '../lib/dom.js'

/** @import {Axis, Place, Segments} from './api.js' */

/** The height of a row in the SVG's units, to which the stroke widths in style.css refer. */
const rowHeight = 10
/** The width of the SVG in its own units, to which the dashes of backoff refer. */
const width = 360
/** A gap between bars of work tells consecutive transactions apart. */
const gap = 0.8

/** The states in the order in which they are drawn. */
const states = /** @type {const} */ (['backoff', 'wait', 'unfinished', 'work', 'abort'])

/** @type {WeakMap<Segments, {scale: number, paths: import('../lib/dom.js').VNode[]}>} */
const drawn = new WeakMap()

/**
 * Returns a path for each state. It reuses the last ones, because they are long and the view is drawn often.
 * @param {Segments} segments
 * @param {number} scale the width of a tick
 */
function pathsOf(segments, scale) {
	const last = drawn.get(segments)
	if (last?.scale === scale) return last.paths
	const paths = states.map(state => {
		const lines = segments[state].filter(([, start]) => start * scale < width).map(([row, start, ticks]) => {
			const length = Math.max(ticks * scale - (state === 'work' ? gap : 0), gap)
			return `M${(start * scale).toFixed(1)} ${(row + 0.5) * rowHeight}h${length.toFixed(1)}`
		})
		return h('path', {class: state, d: lines.join('')})
	})
	drawn.set(segments, {scale, paths})
	return paths
}

/** @param {MouseEvent & {currentTarget: Element}} event */
function placeOf({clientX, clientY, currentTarget}) {
	const box = currentTarget.getBoundingClientRect()
	return {x: Math.min(Math.max((clientX - box.left) / box.width, 0), 1), y: (clientY - box.top) / box.height}
}

/**
 * @param {import('./runner.js').Recording} recording
 * @param {Axis} axis can be shorter than the recording's own
 * @param {string} label
 * @param {{onSelect: (place: Place) => void, onHover: (place: Place) => void}} handlers
 */
export function timeline({timeline: segments, axis: recorded}, axis, label, {onSelect, onHover}) {
	const events = {
		onclick: (/** @type {Parameters<typeof placeOf>[0]} */ event) => onSelect(placeOf(event)),
		onmousemove: (/** @type {Parameters<typeof placeOf>[0]} */ event) => onHover(placeOf(event)),
	}
	const viewBox = `0 0 ${width} ${segments.rows * rowHeight}`
	return [
		h('div', {class: 'rows', style: `--rows: ${segments.rows}`, ...events},
			h('svg', {role: 'img', 'aria-label': label, viewBox, preserveAspectRatio: 'none'},
				pathsOf(segments, width / segments.ticks * recorded.span / axis.span),
			),
			h('div', {class: 'future'}),
		),
		h('p', {class: 'axis note', 'aria-hidden': true}, axis.ticks.map(tick => h('span', {style: `--at: ${tick.at}`}, tick.text))),
	]
}

/**
 * @param {import('./api.js').Plan} plan
 * @param {boolean} hasUnfinished whether a timeline has an attempt that the end of its run cut short
 * @param {boolean} withChart
 */
export function legend({rows, chart}, hasUnfinished, withChart) {
	const entry = (/** @type {typeof states[number]} */ state, /** @type {string} */ text) =>
		h('li', {}, h('svg', {'aria-hidden': true}, h('path', {class: state, d: 'M0 5h22'})), text)
	return h('ul', {class: 'legend', 'aria-label': 'Legend'},
		h('li', {class: 'muted'}, `${rows}:`),
		entry('work', 'work that commits'),
		entry('abort', 'work that aborts'),
		entry('wait', 'waiting for another transaction'),
		entry('backoff', 'backoff (pause before a retry)'),
		hasUnfinished && entry('unfinished', 'unfinished'),
		withChart && chart.link && h('li', {class: 'push wide'}, h('a', {href: `#${chart.link}`}, `${chart.text} →`)),
	)
}
