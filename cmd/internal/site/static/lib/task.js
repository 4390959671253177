// The state of an asynchronous computation, and how it is shown.

import {catalog} from './catalog.js'
import {sentence, workButton} from './components.js'
import {h, messageOf} from './dom.js'
import {StartError} from './simulator.js'

/** @import {CallOptions, Progress} from './simulator.js' */

/**
 * Task holds the latest result of a computation that is repeated whenever its input changes.
 * @template Result
 */
export class Task {
	/** @type {'done' | 'running' | 'failed' | 'cancelled'} */
	state = 'done'
	/** @type {Result | undefined} the last result, which belongs to an earlier input if the task is stale */
	result
	/** @type {Progress | undefined} */
	progress
	error = ''
	/** Whether the task failed with a StartError. Its input is then still a basis for further changes. */
	couldNotStart = false

	#onChange
	#controller = new AbortController()
	/** @type {((options: Required<CallOptions>) => Promise<Result>) | undefined} */
	#compute

	/**
	 * @param {() => void} onChange
	 * @param {Result} [result]
	 */
	constructor(onChange, result) {
		this.#onChange = onChange
		this.result = result
	}

	get stale() { return this.state !== 'done' }

	/** Whether the task failed because of its input. */
	get refused() { return this.state === 'failed' && !this.couldNotStart }

	/**
	 * Cancels any earlier computation and starts another.
	 * @param {(options: Required<CallOptions>) => Promise<Result>} compute
	 * @returns {Promise<Result | undefined>} undefined if it fails or is cancelled
	 */
	async run(compute) {
		const signal = this.#restart('running')
		this.#compute = compute
		this.#onChange()
		const onProgress = (/** @type {Progress} */ progress) => {
			if (signal.aborted) return
			this.progress = progress
			this.#onChange()
		}
		try {
			const result = await compute({signal, onProgress})
			if (signal.aborted) return undefined
			this.set(result)
			return result
		} catch (error) {
			if (signal.aborted) return undefined
			this.#restart('failed')
			this.error = messageOf(error)
			this.couldNotStart = error instanceof StartError
			this.#onChange()
			return undefined
		}
	}

	/** Repeats the last computation. */
	retry() {
		if (this.#compute) this.run(this.#compute)
	}

	/**
	 * Cancels any computation and sets the result.
	 * @param {Result | undefined} result
	 */
	set(result) {
		this.#restart('done')
		this.result = result
		this.#onChange()
	}

	cancel() {
		if (this.state !== 'running') return
		this.#restart('cancelled')
		this.#onChange()
	}

	/** @param {Task<Result>['state']} state */
	#restart(state) {
		this.#controller.abort()
		this.#controller = new AbortController()
		this.state = state
		this.progress = undefined
		this.error = ''
		this.couldNotStart = false
		return this.#controller.signal
	}
}

const loading = 'Loading the simulator…'

/**
 * Shows how much of the simulator has arrived, and then that it is starting.
 * @param {number} fraction
 * @param {import('./dom.js').Child} [button]
 */
export function loadingStatus(fraction, button) {
	const hasArrived = fraction >= 1, text = hasArrived ? 'Starting the simulator…' : loading
	const megabytes = catalog.module.bytes / 1e6, amount = `${(fraction * megabytes).toFixed(1)} of ${megabytes.toFixed(1)} MB`
	return h('div', {class: 'status running loading', 'data-state': 'running'},
		h('span', {role: 'status'}, text),
		hasArrived
			? h('progress', {'aria-label': text, key: 'indeterminate'})
			: h('progress', {'aria-label': text, 'aria-valuetext': amount, max: 1, value: fraction}),
		// The amount is outside the live region, so that screen readers do not announce each change.
		!hasArrived && h('span', {}, amount),
		button,
	)
}

/**
 * Shows a task's progress with a Stop button, or its error or cancellation. It is empty once the task is done.
 * @param {Task<any>} task
 * @param {string} activity what the task does, such as "Simulating"
 */
export function taskStatus(task, activity) {
	const {state, progress} = task
	const stop = workButton('Stop', () => task.cancel())
	if (progress?.phase === 'download') return loadingStatus(progress.fraction, stop)
	const text = {
		done: '',
		running: progress ? `${activity}…` : loading,
		failed: sentence(task.error),
		cancelled: 'Stopped.',
	}[state]
	return h('div', {class: `status ${state}`, 'data-state': state},
		h('span', {role: 'status'}, text),
		state === 'running' && h('progress', {'aria-label': text, max: 1, value: progress?.fraction ?? 0}),
		(state === 'failed' || state === 'cancelled') && workButton('Try again', () => task.retry()),
		state === 'running' && stop,
	)
}
