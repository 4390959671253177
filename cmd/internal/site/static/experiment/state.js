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
 * In a sweep, the field metric selects a map. In a search, it is a flag of the command.
 * @param {Link} link
 */
const isSweep = link => link.get('command') === 'run'

/** @param {Link} link */
const withoutMap = link => isSweep(link) ? link.without('metric') : link

/** @param {ExperimentState} state */
export function linkOf({form, layout, ran, selection}) {
	const shown = isSweep(ran) ? ran.with('metric', selection.metric ?? '') : ran
	return (isEdited({form, ran}) ? form.with('shown', form.changesTo(shown.without('digest'))) : shown)
		.withIndex('page', selection.page).withIndex('cursor', selection.point)
		.with('listed', layout.listed?.join() ?? '').with('varied', layout.varied?.join() ?? '').with('variables', layout.listsAll ? 'all' : '')
}

/**
 * Is the inverse of linkOf.
 * @param {Link} link
 * @returns {ExperimentState}
 */
export function stateOf(link) {
	const form = link.without('view', 'chart', ...ownFields).with('command', link.get('command') || 'run'), shown = form.changedBy(link.get('shown'))
	const list = (/** @type {string} */ name) => link.get(name) ? link.get(name).split(',') : undefined
	return {
		form: withoutMap(form),
		layout: {listed: list('listed'), varied: list('varied'), listsAll: link.get('variables') === 'all'},
		ran: withoutMap(shown),
		selection: {metric: isSweep(shown) ? shown.get('metric') : '', page: link.getIndex('page'), point: link.getIndex('cursor')},
	}
}
