// Finds the request of a place in a timeline, and its neighbours. A segment is [row, start, length] in ticks, and that of
// a request has the request's ID as a fourth element.

/**
 * @import {Axis, Place} from './api.js'
 * @import {Recording} from './runner.js'
 */

/**
 * A request, with the time at which it was selected.
 * @typedef {{request: number, tick: number}} Pick
 */

/**
 * Returns the number of ticks that an axis shows of a recording.
 * @param {Recording} recording
 * @param {Axis} axis
 */
export const ticksShown = (recording, axis) => recording.timeline.ticks * axis.span / recording.axis.span

/**
 * @param {number[][]} segments
 * @param {number} row
 * @param {number} end the first tick that is not shown
 */
const inRow = (segments, row, end) => segments.filter(segment => segment[0] === row && segment[1] < end)

/**
 * @param {number[][]} segments
 * @param {number} tick
 * @returns {number[] | undefined}
 */
function nearest(segments, tick) {
	const distance = (/** @type {number[]} */ [, start, length]) => Math.max(start - tick, tick - (start + length - 1), 0)
	return segments.toSorted((a, b) => distance(a) - distance(b))[0]
}

/** @type {(segment: number[], end: number) => number} */
const middleOf = ([, start, length], end) => (start + Math.min(start + length, end)) / 2

/**
 * Returns the request that is nearest to a place in its row.
 * @param {Recording} recording
 * @param {Axis} axis
 * @param {Place} place
 * @returns {Pick | undefined}
 */
export function pickAt(recording, axis, {x, y}) {
	const {requests, rows} = recording.timeline, end = ticksShown(recording, axis), tick = x * end
	const found = nearest(inRow(requests, Math.min(Math.floor(y * rows), rows - 1), end), tick)
	return found && {request: found[3], tick}
}

/**
 * Returns the request to which an arrow key leads. If the timeline has no selected request, that is its first.
 * @param {Recording} recording
 * @param {Axis} axis
 * @param {Pick | undefined} from
 * @param {{rows: number, bars: number}} by
 * @returns {Pick | undefined}
 */
export function pickNext(recording, axis, from, by) {
	const end = ticksShown(recording, axis), shown = recording.timeline.requests.filter(([, start]) => start < end)
	const pick = (/** @type {number[] | undefined} */ segment) => segment && {request: segment[3], tick: middleOf(segment, end)}
	const current = from && nearest(shown.filter(segment => segment[3] === from.request), from.tick)
	if (!current) return pick(shown[0])
	if (by.rows === 0) {
		const row = inRow(shown, current[0], end)
		return pick(row[row.indexOf(current) + by.bars])
	}
	const rows = [...new Set(shown.map(([row]) => row))]
	const found = nearest(inRow(shown, rows[rows.indexOf(current[0]) + by.rows], end), from.tick)
	return found && {request: found[3], tick: from.tick}
}

/**
 * Returns the place of the request's wait or abort that is nearest to where it was selected.
 * @param {Recording} recording
 * @param {Axis} axis
 * @param {Pick} pick
 * @returns {Place | undefined}
 */
export function conflictIn(recording, axis, {request, tick}) {
	const {requests, rows, wait, abort} = recording.timeline, end = ticksShown(recording, axis)
	const own = nearest(requests.filter(segment => segment[3] === request), tick)
	if (!own) return undefined
	const [row, from, length] = own
	const conflict = nearest(inRow([...wait, ...abort], row, Math.min(from + length, end)).filter(([, start]) => start >= from), tick)
	return conflict && {x: middleOf(conflict, end) / end, y: (row + 0.5) / rows}
}
