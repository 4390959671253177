// The Schedule view: a step debugger for schedules, exercises and SQL sessions. The link holds all that the user has
// typed and chosen, and package webschedule computes all that is shown.

import {catalog} from '../lib/catalog.js'
import {commandBar, focusMain, panelShortcut, sentence, split, withManualLinks} from '../lib/components.js'
import {h, render} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {Simulator} from '../lib/simulator.js'
import {Task, taskStatus} from '../lib/task.js'
import {comparisonDialog, detailsDialog, diagramsDialog, notationDialog} from './dialogs.js'
import {precedenceSoFar, withoutOutcomes} from './disclosure.js'
import {controlsOf, panel} from './panel.js'
import {lastStep, Player} from './player.js'
import {hiddenVerdicts, notes, otherProtocols, runChooser, stateCards, tableCards, verdicts} from './result.js'
import {revealCurrentStep, stepper, verticalLanes} from './steps.js'

/** @import {Router} from '../main.js' */
/** @import {Comparison, Diagram, Example, Methods, Request, Response, Result, Start} from './api.js' */
/** @typedef {'details' | 'notation' | 'comparison' | 'diagrams'} DialogName */

/**
 * @param {HTMLElement} root
 * @param {Start} start
 * @param {Router} router
 * @returns {import('../main.js').View}
 */
export const createView = (root, start, router) => new ScheduleView(root, start, router)

/** @param {Example} example */
const exampleLink = example => new Link([['view', 'schedule'], ['schedule', example.text], ['protocol', example.protocol]])

/**
 * @param {Link} link
 * @returns {Request}
 */
const requestOf = link => ({text: link.get('schedule'), protocol: link.get('protocol'), params: link.getAll('param'), retry: link.get('retry') === 'true'})

/** @type {(a: Request, b: Request) => boolean} */
const isSameRequest = (a, b) => JSON.stringify(a) === JSON.stringify(b)

class ScheduleView {
	#root
	#start
	#router
	#link = new Link()
	/** @type {Simulator<Methods>} */
	#simulator = new Simulator()
	#redraw = () => this.#draw()
	/** @type {Task<Response>} */
	#response = new Task(this.#redraw)
	/** @type {Task<Comparison>} */
	#others = new Task(this.#redraw)
	/** @type {Task<Comparison>} */
	#comparison = new Task(this.#redraw)
	/** @type {Task<Diagram[]>} */
	#diagrams = new Task(this.#redraw)
	#player = new Player(step => this.#moveTo(step), this.#redraw)
	/** @type {Result | undefined} the last result, which stays in view while the text has an error */
	#result
	#controls
	/** @type {DialogName | undefined} */
	#dialog

	/**
	 * @param {HTMLElement} root
	 * @param {Start} start
	 * @param {Router} router
	 */
	constructor(root, start, router) {
		this.#root = root
		this.#start = start
		this.#router = router
		this.#controls = start.response.controls
		verticalLanes.addEventListener('change', this.#redraw)
		addEventListener('keydown', event => root.isConnected && !this.#dialog && !this.#isStale && this.#player.handleKey(event))
	}

	/** @param {Link} link */
	open(link) {
		const hasText = link.getAll('schedule').length > 0
		const example = exampleLink(this.#start.examples[0])
		this.#link = hasText ? link : link.with('schedule', example.get('schedule'))
		if (!hasText && !link.get('protocol')) this.#link = this.#link.with('protocol', example.get('protocol'))
		this.#dialog = undefined
		this.#controls = controlsOf(this.#link, this.#controls)
		this.#compute()
		this.#simulator.preload()
		scrollTo(0, 0)
	}

	/** @param {boolean} visible */
	setVisible(visible) {
		if (visible) revealCurrentStep(this.#root)
		else this.#player.pause()
	}

	get #isStale() { return this.#response.stale || Boolean(this.#response.result?.problem) }

	/**
	 * Applies a change of the input.
	 * @param {Link} link
	 */
	#edit(link) {
		// An empty text keeps its field, because a link without one opens the first example.
		this.#link = link.get('schedule') ? link : new Link([...link.without('schedule').fields, ['schedule', '']])
		this.#compute()
	}

	/** @param {string} protocol */
	#chooseProtocol(protocol) {
		this.#router.checkpoint() // The parameters are dropped.
		const link = this.#linkUnder(protocol)
		this.#controls = controlsOf(link, this.#controls)
		this.#edit(link)
	}

	/** @param {string} step */
	#moveTo(step) {
		this.#link = this.#link.with('step', step)
		this.#draw()
	}

	#compute() {
		this.#player.pause()
		const request = requestOf(this.#link)
		if (isSameRequest(request, requestOf(exampleLink(this.#start.examples[0])))) {
			this.#accept(this.#start.response)
			this.#others.set(this.#start.comparison)
			this.#response.set(this.#start.response)
			return
		}
		this.#others.cancel()
		this.#response.run(async options => {
			const response = await this.#simulator.call('schedule.run', request, options)
			this.#accept(response)
			if (response.result) this.#compare(this.#others, false)
			return response
		})
	}

	/** @param {Response} response */
	#accept({result, controls}) {
		this.#result = result ?? this.#result
		this.#controls = controls ?? this.#controls
	}

	/**
	 * @param {Task<Comparison>} task
	 * @param {boolean} all
	 */
	#compare(task, all) {
		const request = requestOf(this.#link), shown = this.#controls?.protocol ?? ''
		task.run(options => this.#simulator.call('schedule.compare', {...request, shown, all}, options))
	}

	/** @param {DialogName | undefined} name */
	#showDialog(name) {
		this.#dialog = name
		this.#comparison.set(undefined)
		this.#diagrams.set(undefined)
		if (name === 'comparison') this.#compare(this.#comparison, true)
		if (name === 'diagrams') this.#diagrams.run(options => this.#simulator.call('schedule.diagrams', requestOf(this.#link), options))
	}

	/** @param {string} protocol */
	#linkUnder = protocol => this.#link.with('protocol', protocol).without('param', 'run')

	/**
	 * A protocol in a file stays selected.
	 * @param {Example} example
	 */
	#exampleHref(example) {
		const protocol = this.#link.get('protocol')
		return (catalog.files?.includes(protocol) ? exampleLink(example).with('protocol', protocol) : exampleLink(example)).href
	}

	#draw() {
		const link = this.#link, result = this.#result, problem = this.#response.result?.problem
		const note = link.get('note') || this.#start.examples.find(example => example.text === link.get('schedule'))?.note
		const runIndex = Math.max(0, Math.min(Number.parseInt(link.get('run')) || 1, result?.runs.length ?? 0) - 1)
		this.#router.replace(link)
		this.#player.show(result?.runs[runIndex]?.steps ?? [], link.get('step'))
		render(this.#root, split(
			h('main', {},
				h('h1', {class: 'visually-hidden'}, 'Schedule'),
				panelShortcut('Edit the schedule'),
				taskStatus(this.#response, 'Running the schedule'),
				problem && h('p', {class: `status failed ${this.#response.stale ? 'stale' : ''}`, role: 'alert'}, h('span', {}, withManualLinks(sentence(problem.message)))),
				note && h('p', {class: 'notice origin'}, note),
				result && h('div', {class: this.#isStale ? 'result stale' : 'result', inert: this.#isStale}, this.#resultContent(result, runIndex)),
			),
			panel({
				link, controls: this.#controls,
				problem: this.#response.stale ? undefined : problem,
				current: this.#isStale ? undefined : this.#player.step?.span,
				examples: this.#start.examples.map(example => ({...example, href: this.#exampleHref(example)})),
				hasDiagrams: !this.#isStale && Boolean(result?.hasDiagrams),
				onEdit: edited => this.#edit(edited),
				onProtocol: protocol => this.#chooseProtocol(protocol),
				onDialog: name => this.#showDialog(name),
			}),
		), this.#dialogContent())
		revealCurrentStep(this.#root)
	}

	/**
	 * @param {Result} result
	 * @param {number} runIndex
	 */
	#resultContent(result, runIndex) {
		const run = result.runs.at(runIndex), {step, index, isAtEnd} = this.#player
		const chooseRun = (/** @type {number} */ chosen) => {
			this.#link = this.#link.with('run', chosen > 0 ? String(chosen + 1) : '')
			this.#player.pause()
			this.#moveTo(isAtEnd ? lastStep : '')
		}
		const skip = () => {
			this.#player.pause()
			this.#moveTo(lastStep)
			focusMain()
		}
		const setParam = (/** @type {string} */ name, /** @type {string} */ value) => {
			const others = this.#link.getAll('param').filter(param => !param.startsWith(`${name}=`))
			this.#edit(this.#link.with('protocol', this.#controls?.protocol ?? '').with('param', ...others, `${name}=${value}`))
		}
		const precedence = isAtEnd ? result.precedence : result.precedence && precedenceSoFar(result.precedence, run?.steps ?? [], index)
		return [
			isAtEnd ? verdicts([...result.written, ...run?.verdicts ?? []], () => this.#showDialog('details')) : hiddenVerdicts(skip),
			notes(result.warnings, 'notice', setParam),
			runChooser(isAtEnd ? result.runs : withoutOutcomes(result.runs), runIndex, chooseRun),
			run && step && stepper(run, this.#player),
			stateCards(step, precedence),
			isAtEnd && notes(run?.notes ?? [], 'note', setParam),
			isAtEnd && tableCards([...result.tables, ...run?.tables ?? []]),
			isAtEnd && run && otherProtocols(this.#others, this.#linkUnder, () => this.#showDialog('comparison')),
			commandBar(result.command),
		]
	}

	#dialogContent() {
		const close = () => this.#showDialog(undefined)
		switch (this.#dialog) {
		case 'details': return this.#result && detailsDialog(this.#result, close)
		case 'notation': return notationDialog(close)
		case 'comparison': return comparisonDialog(this.#comparison, this.#linkUnder, close)
		case 'diagrams': return diagramsDialog(this.#diagrams, close)
		default: return undefined
		}
	}
}
