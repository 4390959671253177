// The dialog in which a lecturer creates or edits an exercise.

import {dialog, linkButton, offerUndo} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Memo} from '../lib/session.js'

/**
 * @import {Link} from '../lib/link.js'
 * @import {FreeChoice, Start} from './api.js'
 */

/**
 * What the form holds.
 * @typedef {object} Draft
 * @property {string} task
 * @property {number} goal the index of its kind
 * @property {string} target
 * @property {string} isolation
 * @property {string[]} free
 */

const exerciseFields = ['task', 'goal', 'isolation', 'fixed', 'free']

/**
 * Returns the number in a goal, or "" if the goal is of another kind.
 * @param {string} goal
 * @param {import('./api.js').GoalKind} kind
 */
function targetIn(goal, {prefix, suffix}) {
	const number = goal.slice(prefix.length, goal.length - suffix.length)
	return goal === prefix + number + suffix && /^\d+(\.\d+)?$/.test(number) ? number : ''
}

export class ExerciseDialog {
	/** @type {Link | undefined} the starting point of the exercise, while the dialog is open */
	#link
	/** @type {Memo<Record<string, Draft | undefined>>} by the exercise that each one changes, or "" for a new one */
	#saved = new Memo('exercise drafts', 'localStorage')
	#drafts = this.#saved.get() ?? {}
	#start
	#handlers

	/**
	 * @param {Start} start
	 * @param {{onChange: () => void, onCreate: (exercise: Link) => void}} handlers
	 */
	constructor(start, handlers) {
		this.#start = start
		this.#handlers = handlers
	}

	/**
	 * The kinds of goals, for the phase of the link's goal and for the phase in view. Either can be the whole run. If the
	 * link's goal is of no kind, it is the last one, and has no target value.
	 */
	get #goals() {
		const text = this.#link?.get('goal'), inView = this.#link?.get('during') ?? ''
		const ofGoal = text ? /^phase:([^.]+)\./.exec(text)?.[1] ?? '' : inView
		const goals = [...new Set([ofGoal, inView])].flatMap(phase =>
			this.#start.goals.map(kind => phase ? {...kind, label: `${kind.label} in phase ${phase}`, prefix: `phase:${phase}.${kind.prefix}`} : kind))
		return text && goals.every(kind => targetIn(text, kind) === '') ? [...goals, {label: text, prefix: '', suffix: ''}] : goals
	}

	/** @param {Link | undefined} link in canonical form, or undefined to close the dialog */
	show(link) {
		this.#link = link
		this.#drafts = this.#saved.get() ?? this.#drafts
		this.#handlers.onChange()
	}

	/**
	 * @param {string} key
	 * @param {Draft | undefined} draft
	 */
	#save(key, draft) {
		this.#drafts = {...this.#saved.get() ?? this.#drafts, [key]: draft}
		this.#saved.set(this.#drafts)
		this.#handlers.onChange()
	}

	/**
	 * Returns the form of a link's exercise, or an empty one.
	 * @param {Link} link
	 * @returns {Draft}
	 */
	#draftOf(link) {
		const text = link.get('goal'), {levels, freeChoices} = this.#start
		if (!text) return {task: '', goal: 0, target: '', isolation: levels[0].value, free: freeChoices[0].settings}
		const goal = this.#goals.findIndex(kind => !kind.prefix || targetIn(text, kind))
		return {task: link.get('task'), goal, target: targetIn(text, this.#goals[goal]), isolation: link.get('isolation') || 'none', free: link.get('free').split(',').filter(Boolean)}
	}

	/**
	 * Is the inverse of draftOf.
	 * @param {Link} link
	 * @param {Draft} draft
	 */
	#exerciseOf(link, {task, goal, target, isolation, free}) {
		const {label, prefix, suffix} = this.#goals[goal]
		// The form cannot express a list of fixed settings, so that stays unless free settings replace it.
		const fixed = free.length === 0 && !link.get('free') ? link.getAll('fixed') : []
		// The text goes first, because punctuation at the end of a pasted link is not taken to be part of it.
		return link.without(...exerciseFields).with('task', task.trim()).with('goal', prefix ? prefix + Number(target) + suffix : label)
			.with('isolation', isolation).with('fixed', ...fixed).with('free', free.join())
	}

	render() {
		const link = this.#link
		if (!link) return undefined
		// The draft of a change has the index of its goal, whose meaning depends on the phase in view.
		const key = link.get('goal') && [...exerciseFields, 'during'].map(name => link.get(name)).join('')
		const saved = this.#drafts[key], draft = saved ?? this.#draftOf(link)
		const onsubmit = (/** @type {SubmitEvent} */ event) => {
			event.preventDefault()
			const exercise = this.#exerciseOf(link, draft)
			this.#link = undefined
			this.#save(key, undefined)
			this.#handlers.onCreate(exercise)
		}
		const discard = () => {
			this.#link = undefined
			this.#save(key, undefined)
			offerUndo('The draft has been discarded.', () => this.#save(key, saved))
		}
		return dialog(key ? 'Edit the exercise' : 'Create an exercise', () => this.show(undefined),
			h('p', {class: 'muted'}, 'The current settings are the starting point. Students open your link, change the settings that you allow ',
				'until a run meets the goal, and hand in their own link. To grade it, open it.'),
			h('form', {class: 'create', onsubmit},
				this.#fields(draft, changes => this.#save(key, {...draft, ...changes})),
				h('div', {class: 'row'}, h('button', {class: 'button primary'}, 'Create and copy the link'), saved && linkButton('Discard the draft', discard)),
			),
		)
	}

	/**
	 * @param {Draft} draft
	 * @param {(changes: Partial<Draft>) => void} change
	 */
	#fields({task, goal, target, isolation, free}, change) {
		const {freeChoices, levels, maxTaskLength} = this.#start
		const on = (/** @type {(value: string) => Partial<Draft>} */ changes) => (/** @type {{target: HTMLInputElement}} */ event) => change(changes(event.target.value))
		// The attribute maxlength would cut a pasted text off without a word.
		const {length} = [...task.trim()], problem = length > maxTaskLength ? `The task has ${length} characters, but can have at most ${maxTaskLength}.` : ''
		queueMicrotask(() => document.querySelector('.create')?.querySelector('textarea')?.setCustomValidity(problem))
		const isFree = (/** @type {FreeChoice} */ {settings}) => settings.every(name => free.includes(name))
		const checkbox = (/** @type {FreeChoice} */ choice) => {
			const others = free.filter(name => !choice.settings.includes(name))
			const onchange = () => change({free: isFree(choice) ? others : [...others, ...choice.settings]})
			return h('label', {class: 'choice'}, h('input', {type: 'checkbox', name: 'free', value: choice.settings.join(), checked: isFree(choice), onchange}), choice.label)
		}
		const [[, common], ...groups] = Map.groupBy(freeChoices, choice => choice.group)
		const unlisted = free.filter(name => !freeChoices.some(choice => isFree(choice) && choice.settings.includes(name)))
		const kind = {type: 'number', min: 0, step: 'any', disabled: !this.#goals[goal].prefix}
		return [
			h('label', {}, 'Task (optional)', h('textarea', {name: 'task', rows: 3, value: task, oninput: on(text => ({task: text}))})),
			h('div', {class: 'row'},
				h('label', {}, 'Goal', h('select', {name: 'goal', value: goal, onchange: on(index => ({goal: Number(index)}))},
					this.#goals.map(({label}, value) => h('option', {value}, label)))),
				h('label', {}, 'Target value', h('input', {name: 'target', ...kind, required: true, value: target, oninput: on(text => ({target: text}))})),
				h('label', {}, 'Required isolation', h('select', {name: 'isolation', value: isolation, onchange: on(level => ({isolation: level}))},
					levels.map(({label, value}) => h('option', {value}, label)))),
			),
			h('fieldset', {},
				h('legend', {}, 'Students may change ', h('small', {}, '(with no box checked, everything)')),
				h('div', {class: 'boxes'}, common.map(checkbox), unlisted.map(name => checkbox({label: name, settings: [name]}))),
				h('details', {}, h('summary', {}, 'Other settings'),
					groups.map(([group, choices]) => h('fieldset', {class: 'boxes'}, h('legend', {}, h('b', {}, group)), choices.map(checkbox))),
				),
			),
		]
	}
}
