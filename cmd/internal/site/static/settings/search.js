// The sections of the side panel for tuning and for the test of a ranking.

import {h} from '../lib/dom.js'
import {checkbox, toggled, withValue} from './controls.js'

/** @import {Fields} from './fields.js' */

/** @param {Fields} fields */
export function searchSections(fields) {
	const {task} = fields.plan, isTuning = task.command === 'tune'
	return [
		h('section', {key: 'goal'}, h('h2', {}, isTuning ? 'Tuning' : 'Ranking'),
			h('div', {class: 'fields values'},
				objectiveRow(fields, isTuning),
				isTuning && fields.textRow('subject-to', 'None, or p99 < 50ms'),
				isTuning && fields.textRow('budget', task.defaultBudget, 'runs each'),
			),
		),
		triedSection(fields),
	]
}

/**
 * @param {Fields} fields
 * @param {boolean} isTuning
 */
function objectiveRow(fields, isTuning) {
	const {link, plan, settings} = fields, {objectives} = settings.catalog
	const names = isTuning ? ['maximize', 'minimize'] : ['metric']
	const hasDeadline = /[1-9]/.test(link.get('deadline') ?? '')
	const given = names.map(name => link.get(name)).find(Boolean) ?? (hasDeadline ? 'goodput' : objectives[0].metric)
	const onchange = withValue(metric => {
		const objective = objectives.find(other => other.metric === metric)
		if (objective) plan.update(link.without(...names).withSetting(isTuning ? objective.field : 'metric', metric))
	})
	return [
		h('label', {for: 'form-objective'}, settings.label(names[0])),
		h('select', {id: 'form-objective', value: given, onchange},
			objectives.map(({metric, label}) => h('option', {value: metric}, label)),
			!objectives.some(objective => objective.metric === given) && h('option', {value: given}, given),
		),
		names.map(name => fields.claim(name)),
	]
}

/** @param {Fields} fields */
function triedSection(fields) {
	const {plan, settings} = fields, {tried} = plan
	const box = (/** @type {string} */ name) => {
		const toggle = (/** @type {boolean} */ checked) => { plan.tried = toggled(tried, name, checked) }
		return checkbox(tried.includes(name), toggle, {id: `form-try-${name}`}, settings.label(name))
	}
	return h('section', {key: 'tried', role: 'group', 'aria-labelledby': 'form-tried'},
		h('h2', {id: 'form-tried'}, settings.label('vary')),
		[...new Set([...plan.candidates, ...tried])].map(box),
		tried.length === 0 && h('p', {class: 'note'}, plan.task.withoutCandidates),
		fields.claim('vary'),
	)
}
