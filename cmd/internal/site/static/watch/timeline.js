// Draws the timeline of a run, with one row for each client, and the legend of all timelines.

import {h} from '../lib/dom.js'
import {pickAt, pickNext, ticksShown} from './bars.js'

/** @import {Axis, Mark, Place, Segments} from './api.js' */
/** @import {Pick} from './bars.js' */

/** The height of a row in the SVG's units, to which the stroke widths in style.css refer. */
const rowHeight = 10
/** The width of the SVG in its own units, to which the dashes of backoff refer. */
const width = 360
/** A gap between bars of work tells consecutive transactions apart. */
const gap = 0.8
/** With more requests than this in a row, gaps and a minimum length would distort the shares of the colours. */
const maxDistinctRequests = 100

/** The states in the order in which they are drawn. */
const states = /** @type {const} */ (['backoff', 'epoch', 'wait', 'unfinished', 'work', 'abort'])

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
	const space = segments.requests.length > maxDistinctRequests * segments.rows ? 0 : gap
	const paths = states.map(state => {
		const lines = segments[state].filter(([, start]) => start * scale < width).map(([row, start, ticks]) => {
			const length = Math.max(ticks * scale - (state === 'work' ? space : 0), space)
			return `M${(start * scale).toFixed(2)} ${(row + 0.5) * rowHeight}h${length.toFixed(2)}`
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
 * The selected request, and those that were in its way.
 * @typedef {Pick & {blockers: number[]}} Highlight
 */

/**
 * @param {Segments} segments
 * @param {number} scale the width of a tick
 * @param {Highlight} highlight
 */
function outlines({requests}, scale, {request, blockers}) {
	const around = (/** @type {number[]} */ ids) => requests.filter(segment => ids.includes(segment[3]))
		.map(([row, start, ticks]) => `M${start * scale} ${row * rowHeight + 0.5}h${ticks * scale}v${rowHeight - 1}h${-ticks * scale}z`).join('')
	return [h('path', {class: 'blocker', d: around(blockers)}), h('path', {class: 'selected', d: around([request])})]
}

/** @type {Record<string, {rows: number, bars: number} | undefined>} */
const moves = {
	ArrowLeft: {rows: 0, bars: -1}, ArrowRight: {rows: 0, bars: 1}, ArrowUp: {rows: -1, bars: 0}, ArrowDown: {rows: 1, bars: 0},
	Enter: {rows: 0, bars: 0},
}

/** More marks than this are drawn, but listed only on request. */
const maxListedMarks = 4

/** @param {Mark[]} marks */
function markList(marks) {
	if (marks.length === 0) return undefined
	const list = h('ul', {class: 'marks'}, marks.map(({kind, text}) => h('li', {}, h('i', {class: kind}), text)))
	return marks.length > maxListedMarks ? h('details', {class: 'marks'}, h('summary', {}, 'Faults and outages'), list) : list
}

/**
 * @param {import('./runner.js').Recording} recording
 * @param {Axis} axis can be shorter than the recording's own
 * @param {string} label
 * @param {object} interaction
 * @param {Highlight | undefined} interaction.highlight
 * @param {(pick: Pick | undefined) => void} interaction.onSelect receives undefined to end the selection
 * @param {(place: Place) => void} interaction.onHover
 */
export function timeline(recording, axis, label, {highlight, onSelect, onHover}) {
	const segments = recording.timeline, scale = width / ticksShown(recording, axis)
	const events = {
		onclick: (/** @type {Parameters<typeof placeOf>[0]} */ event) => onSelect(pickAt(recording, axis, placeOf(event))),
		onmousemove: (/** @type {Parameters<typeof placeOf>[0]} */ event) => onHover(placeOf(event)),
		onkeydown(/** @type {KeyboardEvent} */ event) {
			if (event.key === 'Escape') onSelect(undefined)
			const move = moves[event.key]
			if (!move || event.altKey || event.ctrlKey || event.metaKey) return
			event.preventDefault()
			const pick = pickNext(recording, axis, highlight, move)
			if (pick) onSelect(pick)
		},
	}
	const viewBox = `0 0 ${width} ${segments.rows * rowHeight}`
	const control = {tabindex: 0, role: 'application', 'aria-label': `${label}. The arrow keys select a request.`}
	return [
		h('div', {class: 'rows', style: `--rows: ${segments.rows}`, ...control, ...events},
			h('svg', {'aria-hidden': true, viewBox, preserveAspectRatio: 'none'}, pathsOf(segments, scale), highlight && outlines(segments, scale, highlight)),
			!highlight && h('div', {class: 'future'}),
			segments.marks.map(({kind, from, to, text}) =>
				h('i', {class: kind, style: `--from: ${from / axis.span}; --to: ${to / axis.span}`}, kind === 'phase' && h('b', {}, text))),
		),
		h('p', {class: 'axis note', 'aria-hidden': true}, axis.ticks.map(tick => h('span', {style: `--at: ${tick.at}`}, tick.text))),
		markList(segments.marks.filter(({kind}) => kind !== 'phase')),
	]
}

/**
 * @param {import('./api.js').Plan} plan
 * @param {import('./runs.js').Run[]} runs
 * @param {boolean} withChart
 */
export function legend({rows, chart}, runs, withChart) {
	const isShown = (/** @type {typeof states[number]} */ state) =>
		runs.some(({recording, axis}) => recording && axis && recording.timeline[state].some(([, start]) => start < ticksShown(recording, axis)))
	const entry = (/** @type {typeof states[number]} */ state, /** @type {string} */ text) =>
		h('li', {}, h('svg', {'aria-hidden': true}, h('path', {class: state, d: 'M0 5h22'})), text)
	return h('ul', {class: 'legend', 'aria-label': 'Legend'},
		h('li', {class: 'muted'}, `${rows}:`),
		entry('work', 'work that commits'),
		entry('abort', 'work that aborts'),
		entry('wait', 'waiting for another transaction'),
		entry('backoff', 'backoff (pause before a retry)'),
		isShown('epoch') && entry('epoch', 'waiting for the end of an epoch'),
		isShown('unfinished') && entry('unfinished', 'unfinished'),
		withChart && chart.link && h('li', {class: 'push wide'}, h('a', {href: `#${chart.link}`}, `${chart.text} →`)),
	)
}
