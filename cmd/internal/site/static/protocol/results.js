// The right side of the view: the properties, the failure with its steps, and the controllers at the current step.

import {commandBar, dialog, linkButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {taskStatus} from '../lib/task.js'
import {stepper} from '../schedule/steps.js'
import {table} from '../schedule/table.js'

/** @import {Task} from '../lib/task.js' */
/** @import {Player} from '../schedule/player.js' */
/** @import {Call, Comparison, Property, Replay, Report} from './api.js' */
/** @import {Tester} from './tester.js' */

export const signs = new Map([['passed', '✓'], ['failed', '✗'], ['warning', '!'], ['skipped', '–']])

/**
 * @param {Report} report
 * @param {boolean} isQuick
 * @param {Property | undefined} shown
 * @param {(name: string) => void} onChoose
 * @param {string[]} omitted the names of those that are shown elsewhere
 */
export const propertyList = (report, isQuick, shown, onChoose, omitted) => h('ul', {class: 'properties', 'aria-label': 'Properties'},
	isQuick && report.properties.length > 0 && h('li', {}, h('b', {}, 'On one shard only:')),
	report.properties.filter(({name}) => !omitted.includes(name)).map(({name, status, brief}) => {
		const content = [h('span', {'aria-hidden': true}, signs.get(status), ' '), name, h('span', {class: 'visually-hidden'}, `: ${status}, ${brief}`)]
		return h('li', {class: signs.has(status) && status, title: brief}, status === 'failed' || status === 'warning'
			? h('button', {type: 'button', 'aria-pressed': name === shown?.name, onclick: () => onChoose(name)}, content)
			: content)
	}),
	report.pending.filter(name => !omitted.includes(name)).map(name => h('li', {class: 'pending'}, name, h('span', {class: 'visually-hidden'}, ': pending'))),
)

/** @type {(heading: string, lines: string[]) => import('../lib/dom.js').Child} */
const problemCard = (heading, lines) => h('section', {class: 'cause'}, h('h2', {}, heading), lines.map(line => h('p', {}, line)))

/**
 * Says why the schedule fails. The replay of one in the textbook's notation does not know what the property has expected.
 * @param {Tester} tester
 * @param {(name: string) => void} onChoose
 */
export function cause({failure, ownSchedule, replay: {result, stale}}, onChoose) {
	if (ownSchedule) {
		if (!result || stale) return undefined
		if (result.cause.length > 0) return problemCard('Your schedule fails', result.cause)
		return h('p', {}, 'Your schedule ends, and keeps the isolation level. ',
			failure && h('b', {class: 'bad'}, 'The test fails all the same: ', linkButton(`show ${failure.name}`, () => onChoose(failure.name))))
	}
	if (!failure) return undefined
	const replayed = failure.onCluster && !stale && result?.cause.length
	return [problemCard(failure.name, replayed ? result.cause : failure.detail.split('\n')), !failure.schedule && failure.command && commandBar(failure.command)]
}

/**
 * @param {Replay} replay
 * @param {Player} player
 */
export function steps({run, calls, note, command}, player) {
	const call = calls.at(player.index)
	const latest = new Map(calls.slice(0, player.index + 1).filter(earlier => earlier.shard).map(earlier => [earlier.shard, earlier]))
	return [
		run.steps.length > 0 && h('div', {class: 'schedule'}, stepper(run, player, {reveals: true})),
		note && h('p', {class: 'note'}, note),
		h('div', {class: 'controllers'},
			call && call.prints.length > 0 && textCard('Prints', call.prints.map(text => h('div', {}, text))),
			[...latest.values()].toSorted((a, b) => Number(b === call) - Number(a === call)).map(shown => controller(shown, shown === call)),
		),
		commandBar(command),
	]
}

/** @type {(title: string, content: import('../lib/dom.js').Child) => import('../lib/dom.js').Child} */
const textCard = (title, content) => h('section', {key: title, class: 'card'},
	h('h2', {}, title), h('div', {class: 'text', tabindex: 0, role: 'group', 'aria-label': title}, content))

/**
 * @param {Call} call the latest of its shard
 * @param {boolean} isCurrent
 */
const controller = ({shard, state}, isCurrent) => textCard(shard, state.length > 0
	? state.map(({text, changed}) => h('div', {}, isCurrent && changed ? h('mark', {}, text) : text))
	: h('p', {class: 'muted'}, 'It shows no fields. In C++, define describe.'))

/**
 * @param {string} schedule
 * @param {(schedule: string) => void} onChange
 */
export const scheduleInput = (schedule, onChange) => h('label', {class: 'row own-schedule'},
	h('span', {class: 'muted'}, 'Schedule'),
	h('input', {
		type: 'text', value: schedule, placeholder: 'Type one to step through it, such as r1(x) w2(x) c1 c2', spellcheck: 'false', autocomplete: 'off',
		onchange: (/** @type {{target: HTMLInputElement}} */ event) => onChange(event.target.value.trim()),
	}),
)

/**
 * @param {Task<Comparison>} task
 * @param {boolean} hasPassed whether the code has passed the whole test
 * @param {() => void} onClose
 */
export const comparisonDialog = (task, hasPassed, onClose) => dialog('Comparison on Zipfian keys', onClose,
	!hasPassed && h('p', {class: 'bad'}, 'This code has not passed the whole test. An incorrect protocol can look fast.'),
	taskStatus(task, 'Simulating'),
	task.result && [
		h('p', {}, task.result.answer),
		table({...task.result.table, title: 'Results'}),
		task.result.notes.map(text => h('p', {class: 'note'}, text)),
		h('p', {class: 'note'}, 'Digest ', h('code', {class: 'digest'}, task.result.digest)),
		commandBar(task.result.command),
	],
)
