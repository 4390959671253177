// The test of one protocol, and the replay that is shown of it.

import {startNativeWorker} from '../lib/native.js'
import {Simulator} from '../lib/simulator.js'
import {Task} from '../lib/task.js'
import {startSandbox} from './sandbox/host.js'

/** @import {Assignment, Comparison, Methods, Replay, Report} from './api.js' */
/** @typedef {{file: string, code: string}} Source */

/** A replaced sandbox takes seconds to start, so a cancelled call gets time for the interrupt of an endless loop. */
const sandboxGraceMs = 3000

/** A failure that remains after an edit is usually found again within this time. Until then, the earlier one stays in view. */
const settleMs = 600

export class Tester {
	/** @type {Report | undefined} the latest, which is incomplete while test is running */
	report
	/** Whether the report and the replay belong to earlier code. */
	isStale = true
	/** Whether the report has only the quick properties. */
	isQuick = false
	/** How far the start of the sandbox has got, or "". */
	startStatus = ''
	/** The failure that the user has chosen, or "" for the one to begin with. */
	chosen = ''
	/** The schedule that the user has typed, which is replayed in place of that of the failure, or "". */
	ownSchedule = ''
	/** @type {Task<void>} */
	test
	/** @type {Task<Replay>} */
	replay
	/** @type {Task<Comparison>} */
	comparison

	/** @type {Source} */
	#source = {file: '', code: ''}
	#assignment = ''
	#replayed = ''
	/** @type {Simulator<Methods>} */
	#native = new Simulator({start: onMessage => startNativeWorker(onMessage, '&tests')})
	/** @type {Simulator<Methods>} */
	#sandbox
	#onChange

	/** @param {() => void} onChange */
	constructor(onChange) {
		this.#onChange = onChange
		this.test = new Task(onChange)
		this.replay = new Task(onChange)
		this.comparison = new Task(onChange)
		const onStatus = (/** @type {string} */ text) => {
			this.startStatus = text
			onChange()
		}
		this.#sandbox = new Simulator({start: onMessage => startSandbox(onMessage, onStatus), gracePeriodMs: sandboxGraceMs})
	}

	get #simulator() { return this.#source.file ? this.#native : this.#sandbox }

	/** The failed property that is shown. */
	get failure() {
		const {properties = [], first = ''} = this.report ?? {}
		const failed = properties.filter(property => property.status === 'failed' || property.status === 'warning')
		return failed.find(property => property.name === this.chosen) ?? failed.find(property => property.name === first)
	}

	get schedule() { return this.ownSchedule || this.failure?.schedule || '' }

	/** Ends all work, because the code has changed. What it has found stays in view, as stale. */
	invalidate() {
		this.isStale = true
		this.#replayed = ''
		this.replay.set(this.replay.result)
		this.test.set(undefined)
	}

	/** Is like invalidate, but for unrelated code. */
	clear() {
		this.report = undefined
		this.chosen = ''
		this.invalidate()
		this.replay.set(undefined)
	}

	/**
	 * @param {Source} source
	 * @param {string} assignment
	 * @param {boolean} quick
	 */
	run(source, assignment, quick) {
		this.#source = source
		this.#assignment = assignment
		this.test.run(async options => {
			const began = performance.now()
			for (let known = 0; ;) {
				const report = await this.#simulator.call('protocol.test', {...source, assignment, quick, known}, options)
				if (report.first || report.complete || performance.now() > began + settleMs) this.#accept(report, quick)
				if (report.complete || !(report.properties.length > known)) return
				known = report.properties.length
			}
		})
	}

	/**
	 * @param {Report} report
	 * @param {boolean} quick
	 */
	#accept(report, quick) {
		this.report = report
		this.isQuick = quick
		this.isStale = false
		this.show({})
	}

	/**
	 * Replays another failure or schedule.
	 * @param {Partial<Pick<Tester, 'chosen' | 'ownSchedule'>>} choice
	 */
	show(choice) {
		Object.assign(this, choice)
		const failure = this.ownSchedule ? undefined : this.failure
		const request = {schedule: this.schedule, retry: Boolean(failure?.retry), property: failure?.name ?? '', assignment: this.#assignment}
		if (this.isStale) {
			// The next report replays it.
		} else if (!request.schedule || this.report?.problem) {
			this.replay.set(undefined)
			this.#replayed = ''
		} else if (this.#replayed !== JSON.stringify(request)) {
			this.#replayed = JSON.stringify(request)
			this.replay.run(options => this.#simulator.call('protocol.replay', {...this.#source, ...request}, options))
		}
		this.#onChange()
	}

	/**
	 * Returns the page of an assignment, or says what is wrong with it.
	 * @param {Task<Assignment>} task
	 * @param {string} assignment
	 */
	describe(task, assignment) {
		return task.run(options => this.#sandbox.call('protocol.assignment', {assignment}, options))
	}

	/** @param {string} code */
	compare(code) {
		this.comparison.set(undefined)
		this.comparison.run(options => this.#sandbox.call('protocol.compare', {file: '', code}, options))
	}
}
