// The sections of the Experiment view's side panel.

import {icon} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {checkbox, control, listInput, problemText, select, textInput, toggled, withValue} from './controls.js'
import {protocolChoice, protocolsOf} from './protocols.js'
import {valuesOf} from './settings.js'

/** @import {Child} from '../lib/dom.js' */
/** @import {Setting} from './api.js' */

/** The fields of a link that the panel neither shows nor lists. */
const hiddenFields = ['command', 'view', 'chart', 'point', 'version', 'digest']

const latencyLimit = /^p99\s*<\s*([^\s,]+(?: \w?s)?)$/

/** Panel describes the sections for one drawing. It records the fields that they show, so that it can list the others. */
export class Panel {
	#settings
	#plan
	#dialog
	#link
	#problem
	#shown = new Set(hiddenFields)
	#isProblemShown = false

	/**
	 * @param {import('./settings.js').Settings} settings
	 * @param {import('./plan.js').Plan} plan
	 * @param {import('./dialog.js').SettingsDialog} dialog
	 */
	constructor(settings, plan, dialog) {
		this.#settings = settings
		this.#plan = plan
		this.#dialog = dialog
		this.#link = plan.link
		this.#problem = settings.describe(plan.link)?.problem
	}

	sections() {
		return [
			this.#task(),
			this.#protocols(),
			this.#plan.isComparison ? this.#vary() : this.#search(),
			this.#group('Workload', this.#fields('workload'), this.#load(), this.#fields('keys', 'ops', 'read'), this.#contention()),
			this.#group('Cluster', this.#fields('shards', 'replicas', 'network')),
			this.#others(),
		]
	}

	/** Returns the problem of the link, unless one of the sections has shown it beside its field. */
	remainingProblem() {
		const problem = this.#problem
		return problem && !this.#isProblemShown && this.#problemText({...problem, related: [problem.field, ...problem.related]})
	}

	#task() {
		return h('section', {key: 'task'}, h('h2', {id: 'form-task'}, 'Task'),
			h('div', {class: 'segments', role: 'group', 'aria-labelledby': 'form-task'}, this.#settings.catalog.tasks.map(task => (
				h('button', {type: 'button', 'aria-pressed': task === this.#plan.task, onclick: () => this.#plan.chooseTask(task)}, task.label)
			))),
		)
	}

	#protocols() {
		const chosen = protocolsOf(this.#settings, this.#link)
		const onChange = (/** @type {string[]} */ names) => this.#setField('protocol', this.#plan.listed.filter(name => names.includes(name)).join())
		return h('section', {key: 'protocols'},
			h('h2', {}, 'Protocols', h('button', {type: 'button', class: 'link', onclick: () => this.#dialog.open('Protocols')}, 'Add another')),
			this.#plan.listed.map(name => protocolChoice(name, chosen, onChange, {id: `form-protocol-${name}`})),
			this.#problemOf('protocol'),
		)
	}

	#vary() {
		const plan = this.#plan, {varied, variables} = plan
		const option = (/** @type {Setting} */ {name, label}) => h('option', {value: name}, label)
		const isCommon = (/** @type {Setting} */ {name}) => this.#settings.catalog.common.includes(name)
		const setRuns = withValue(text => { plan.runs = Math.max(1, Math.round(Number(text))) })
		return h('section', {key: 'vary'}, h('h2', {}, h('label', {for: 'form-varied'}, 'Vary')),
			h('select', {id: 'form-varied', value: varied?.name ?? '', onchange: withValue(name => plan.vary(this.#settings.find(name)))},
				variables.filter(isCommon).map(option),
				h('option', {value: ''}, 'Nothing'),
				[...Map.groupBy(variables.filter(setting => !isCommon(setting)), setting => setting.group)]
					.map(([label, members]) => h('optgroup', {label, key: label}, members.map(option))),
			),
			h('div', {class: 'fields values'},
				varied && this.#values(varied),
				h('label', {for: 'form-runs'}, varied ? 'Runs per value' : 'Runs'),
				h('input', {type: 'number', id: 'form-runs', min: 1, value: plan.runs || '', onchange: setRuns}),
				plan.hasUsualSeeds && this.#problemOf('seed'),
			),
		)
	}

	/** @param {Setting} setting the varied one */
	#values(setting) {
		const field = this.#field(setting), chosen = field.values.flatMap(value => value.split(/\s*,\s*/))
		const choices = setting.choices.map(choice => choice.value)
		if (choices.length === 0 || setting.open || !chosen.every(value => choices.includes(value))) {
			const props = {...field.props, id: 'form-values', title: setting.allowed}
			return [h('label', {for: props.id}, 'Values'), listInput({...field, props}), this.#problemOf(setting.name)]
		}
		const boxes = setting.choices.map(({value, label}) => (
			checkbox(chosen.includes(value), checked => field.onChange([toggled(chosen, value, checked).join()]), {id: `form-value-${value}`}, label)
		))
		return [h('div', {class: 'choices', role: 'group', 'aria-label': 'Values'}, boxes), this.#problemOf(setting.name)]
	}

	/** The objective of a search, and the settings that it tries. */
	#search() {
		const link = this.#link, {task} = this.#plan, isTuning = task.command === 'tune'
		// NAME=VALUES has commas of its own, and so needs a field of its own.
		const tried = link.getAll('vary').flatMap(value => value.includes('=') ? [value] : value.split(/\s*,\s*/))
		const setTried = (/** @type {string[]} */ all) => {
			this.#setField('vary', all.filter(one => !one.includes('=')).join(), ...all.filter(one => one.includes('=')))
		}
		const offered = [...new Set([...task.candidates, ...tried])]
		return [
			h('section', {key: 'goal'}, h('h2', {}, isTuning ? 'Tuning' : 'Ranking'),
				h('div', {class: 'fields values'},
					this.#objective(isTuning),
					isTuning && this.#text('subject-to', 'None, or p99 < 50ms'),
					isTuning && this.#text('budget', task.defaultBudget, 'runs per protocol'),
				),
			),
			h('section', {key: 'tried', role: 'group', 'aria-labelledby': 'form-tried'}, h('h2', {id: 'form-tried'}, this.#settings.label('vary')),
				offered.map(name => (
					checkbox(tried.includes(name), checked => setTried(toggled(tried, name, checked)), {id: `form-try-${name}`}, this.#settings.label(name))
				)),
				tried.length === 0 && h('p', {class: 'note'}, task.withoutCandidates),
				this.#problemOf('vary'),
			),
		]
	}

	/** @param {boolean} isTuning */
	#objective(isTuning) {
		const link = this.#link, {objectives} = this.#settings.catalog, names = isTuning ? ['maximize', 'minimize'] : ['metric']
		const given = names.map(name => link.get(name)).find(Boolean) ?? objectives[0].metric
		const onchange = withValue(metric => {
			const objective = objectives.find(other => other.metric === metric)
			if (objective) this.#plan.update(link.without(...names).withSetting(isTuning ? objective.field : 'metric', metric))
		})
		return [
			h('label', {for: 'form-objective'}, this.#settings.label(names[0])),
			h('select', {id: 'form-objective', value: given, onchange},
				objectives.map(({metric, label}) => h('option', {value: metric}, label)),
				!objectives.some(objective => objective.metric === given) && h('option', {value: given}, given),
			),
			names.map(name => this.#problemOf(name)),
		]
	}

	/** The number of clients, or each protocol's peak under a condition. */
	#load() {
		const plan = this.#plan, clients = this.#settings.get('clients')
		if (plan.task.command === 'tune' || plan.varied === clients || !this.#settings.applies(this.#link, clients)) return this.#fields('clients')
		const condition = this.#link.getAll('subject-to').join(' and '), limit = condition ? latencyLimit.exec(condition)?.[1] : ''
		const setLimit = (/** @type {string} */ text) => this.#setField('subject-to', text && `p99<${text}`)
		return [
			!plan.isAtPeak && this.#fields('clients'),
			checkbox(plan.isAtPeak, checked => plan.set(clients, checked ? ['peak'] : []), {id: 'form-peak'}, 'Run each protocol at its peak load'),
			plan.isAtPeak && this.#problemOf('clients'),
			plan.isAtPeak && limit === undefined && this.#text('subject-to', 'None'),
			plan.isAtPeak && limit !== undefined && [
				h('label', {for: 'form-subject-to'}, 'p99 latency limit'),
				textInput(limit, setLimit, {...this.#props('subject-to'), placeholder: 'None, or 50ms'}),
				this.#problemOf('subject-to'),
			],
		]
	}

	/** The key distribution is omitted if it is the one that a skew implies. */
	#contention() {
		const link = this.#link, theta = this.#settings.get('theta')
		for (const {setting, oneOf} of theta.needs) {
			if (link.get(theta.name) && link.getAll(setting).join() === oneOf[0]) this.#shown.add(setting)
		}
		return this.#fields('distribution', 'theta')
	}

	/**
	 * @param {string} group
	 * @param {Child[]} fields
	 */
	#group(group, ...fields) {
		const more = h('button', {type: 'button', class: 'link', 'aria-label': `More ${group.toLowerCase()} settings`, onclick: () => this.#dialog.open(group)}, 'More')
		return h('section', {key: group}, h('h2', {}, group, more), h('div', {class: 'fields'}, fields))
	}

	/**
	 * The labels and controls of settings, except those that are shown elsewhere, or are neither set nor in effect.
	 * @param {string[]} names
	 */
	#fields(...names) {
		return names.filter(name => !this.#shown.has(name)).map(name => {
			const field = this.#field(this.#settings.get(name)), {setting, state, values, props} = field
			if (values.length === 0 && (state.unused || !this.#settings.applies(this.#link, setting))) return undefined
			return [h('label', {for: props.id, key: name}, setting.label), setting.control === 'choice' ? select(field) : control(field), this.#problemOf(name)]
		})
	}

	/**
	 * @param {Setting} setting
	 * @returns {import('./controls.js').Field}
	 */
	#field(setting) {
		return {
			setting, state: this.#settings.state(this.#link, setting), values: valuesOf(this.#link, setting),
			onChange: values => this.#plan.set(setting, values), props: {...this.#props(setting.name), title: setting.help},
		}
	}

	/**
	 * The label and input of a field of the link that is edited as plain text.
	 * @param {string} name
	 * @param {string} placeholder
	 * @param {string} [unit]
	 */
	#text(name, placeholder, unit) {
		const props = {...this.#props(name), placeholder}
		const input = textInput(this.#link.getAll(name).join(' and '), text => this.#setField(name, text), props, unit)
		return [h('label', {for: props.id}, this.#settings.label(name)), input, this.#problemOf(name)]
	}

	/** The fields of the link that no section has shown. */
	#others() {
		const link = this.#link, settings = this.#settings
		const names = [...new Set(link.fields.map(field => field[0]))].filter(name => !this.#shown.has(name))
		return names.length > 0 && h('section', {key: 'others'}, h('h2', {}, 'Other settings'), h('ul', {class: 'others'}, names.map(name => {
			const setting = settings.find(name), label = settings.label(name)
			const value = (setting && settings.state(link, setting).value) || link.getAll(name).join(', ')
			const remove = () => {
				if (setting) this.#plan.set(setting, [])
				else this.#setField(name)
				document.getElementById('form-run')?.focus()
			}
			return h('li', {key: name},
				setting ? h('button', {type: 'button', class: 'link', onclick: () => this.#dialog.openAt(name)}, label) : h('span', {}, label),
				h('span', {class: 'value', title: value}, value),
				h('button', {type: 'button', class: 'remove', 'aria-label': `Remove ${label}`, onclick: remove}, icon('close')),
				this.#problemOf(setting?.name ?? name),
			)
		})))
	}

	/**
	 * @param {string} name
	 * @param {string[]} values
	 */
	#setField(name, ...values) { this.#plan.update(this.#link.withSetting(name, ...values)) }

	/** @param {string} name */
	#props(name) {
		const invalid = this.#problem?.field === name
		return {id: `form-${name}`, 'aria-invalid': invalid, 'aria-describedby': invalid && 'form-problem' || undefined}
	}

	/**
	 * Records that a field is shown, and returns its problem if it has one.
	 * @param {string} name
	 */
	#problemOf(name) {
		this.#shown.add(name)
		if (this.#problem?.field !== name || this.#isProblemShown) return undefined
		this.#isProblemShown = true
		return this.#problemText(this.#problem)
	}

	/** @param {import('./api.js').Problem} problem */
	#problemText(problem) { return problemText(problem, 'form-problem', this.#settings, name => this.#dialog.openAt(name)) }
}
