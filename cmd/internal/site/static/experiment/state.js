// The state of the Experiment view, and its link.

/** @import {Link} from '../lib/link.js' */
/** @import {Layout} from '../settings/plan.js' */

/**
 * What the user has selected in the results. For an absent part, the results suggest one.
 * @typedef {object} Selection
 * @property {string} [metric] of the map
 * @property {number} [page] of charts
 * @property {number} [point] of that page
 */

/**
 * @typedef {object} ExperimentState
 * @property {Link} form the experiment that the side panel describes
 * @property {Layout} layout of the side panel
 * @property {Link} ran the experiment of the results, which is another one until the user runs the form
 * @property {Selection} selection
 */

/** Package weblink has the same list, so that the command line ignores these fields. */
const ownFields = ['shown', 'page', 'cursor', 'listed', 'varied', 'variables']

/**
 * Reports whether the form describes other runs than the results have.
 * @param {Pick<ExperimentState, 'form' | 'ran'>} state
 */
export const isEdited = ({form, ran}) => form.without('digest', 'version').changesTo(ran.without('digest', 'version')) !== ''

/**
 * @param {ExperimentState} state
 */
export function linkOf({form, layout, ran, selection}) {
	const link = isEdited({form, ran}) ? form.with('shown', form.changesTo(ran.without('digest'))) : ran
	// In a search, metric is a flag of the command, and there is no map.
	return (link.get('command') === 'run' ? link.with('metric', selection.metric ?? '') : link)
		.withIndex('page', selection.page).withIndex('cursor', selection.point)
		.with('listed', layout.listed?.join() ?? '').with('varied', layout.varied?.join() ?? '').with('variables', layout.listsAll ? 'all' : '')
}

/**
 * Is the inverse of linkOf.
 * @param {Link} link
 * @returns {ExperimentState}
 */
export function stateOf(link) {
	const command = link.get('command') || 'run', isSweep = command === 'run'
	const form = link.without('view', 'chart', ...ownFields, ...isSweep ? ['metric'] : []).with('command', command)
	const list = (/** @type {string} */ name) => link.get(name) ? link.get(name).split(',') : undefined
	return {
		form,
		layout: {listed: list('listed'), varied: list('varied'), listsAll: link.get('variables') === 'all'},
		ran: form.changedBy(link.get('shown')),
		selection: {metric: isSweep ? link.get('metric') : '', page: link.getIndex('page'), point: link.getIndex('cursor')},
	}
}
