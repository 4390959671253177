// The state of the Watch view, and its link.

/** @import {Link} from '../lib/link.js' */

/**
 * A request in the timeline of a run.
 * @typedef {import('./bars.js').Pick & {run: number}} Selected
 */

/**
 * @typedef {object} WatchState
 * @property {Link} runs their settings, with any exercise, or a question of the tour
 * @property {Link} [start] the exercise before the student's first change, to which Reset returns
 * @property {number} [prediction] the index of the chosen answer to that question
 * @property {Selected} [selected]
 * @property {number} [paused] the position of the cursor, from 0 to 1
 */

/** Package weblink has the same list, so that the command line ignores these fields. */
const ownFields = ['start', 'prediction', 'selected', 'paused']

/** @param {WatchState} state */
export function linkOf({runs, start, prediction, selected, paused}) {
	return runs.with('start', start ? runs.without('digest').changesTo(start.without('digest')) : '')
		.withIndex('prediction', prediction)
		.with('selected', selected ? [selected.run + 1, selected.request, selected.tick].join() : '')
		.with('paused', String(paused ?? ''))
}

/**
 * Is the inverse of linkOf. A value of another form counts as absent.
 * @param {Link} link
 * @returns {WatchState}
 */
export function stateOf(link) {
	const runs = link.without(...ownFields), paused = link.get('paused')
	const [, run, request, tick] = /^([1-9]\d*),(\d+),(\d+)$/.exec(link.get('selected'))?.map(Number) ?? []
	return {
		runs,
		start: link.get('start') ? runs.without('digest').changedBy(link.get('start')) : undefined,
		prediction: link.getIndex('prediction'),
		selected: run ? {run: run - 1, request, tick} : undefined,
		paused: /^(0(\.\d+)?|1)$/.test(paused) ? Number(paused) : undefined,
	}
}
