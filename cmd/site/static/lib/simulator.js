// The client of the simulator, which runs in a web worker or in a process of the server. Package webapi defines the protocol.

import {loadBuild} from './builds.js'
import {catalog} from './catalog.js'
import {messageOf} from './dom.js'
import {startNativeWorker} from './native.js'

/**
 * @typedef {{kind: 'ready'} | {kind: 'progress', fraction: number} | {kind: 'response', json: string}
 *   | {kind: 'exit', code: number} | {kind: 'failure', reason: string}} WorkerMessage
 * @typedef {{phase: 'download' | 'run', fraction: number}} Progress
 * @typedef {{signal?: AbortSignal, onProgress?: (progress: Progress) => void}} CallOptions
 * @typedef {CallOptions & {request: string, resolve: (result: any) => void, reject: (error: unknown) => void}} Call
 */

/** A cancelled call gets this long to finish, because replacing its worker takes time too. */
const gracePeriodMs = 400

const crashed = 'The simulator crashed, possibly for lack of memory. Try fewer clients or shorter runs.'

/**
 * Simulator executes calls in order, on one worker. It replaces the worker to cancel a call, after a crash, and when a
 * call needs the full build. Any state that the Go methods keep between calls is then lost.
 * @template {Record<string, {params: unknown, result: unknown}>} Methods the type Methods of an api.d.ts
 */
export class Simulator {
	#firstBuild
	#build
	/** @type {{postMessage: (request: string) => void, terminate: () => void} | undefined} */
	#worker
	#ready = false
	/** @type {Call | undefined} */
	#running
	/** @type {Call[]} */
	#queue = []

	/** @param {import('./builds.js').Build} build the smallest build that has the methods */
	constructor(build) {
		this.#firstBuild = this.#build = build
	}

	/**
	 * Calls a Go method. If the signal aborts, the promise is rejected with the signal's reason.
	 * @template {keyof Methods} Name
	 * @param {Name} method
	 * @param {Methods[Name]['params']} params
	 * @param {CallOptions} options
	 * @returns {Promise<Methods[Name]['result']>}
	 */
	call(method, params, options = {}) {
		return new Promise((resolve, reject) => {
			options.signal?.throwIfAborted()
			const call = {...options, request: JSON.stringify({method, params}), resolve, reject}
			options.signal?.addEventListener('abort', () => this.#cancel(call), {once: true})
			this.#queue.push(call)
			this.#dispatch()
		})
	}

	/** Starts a web worker, so that the first call need not wait for the download. That call reports any error. */
	preload() {
		if (!this.#worker && !catalog.nativeHost) this.#startWorker()
	}

	/** Rejects all calls and frees the worker's memory. A later call starts a new worker. */
	close() {
		const calls = [this.#running, ...this.#queue.splice(0)]
		this.#stopWorker()
		for (const call of calls) call?.reject(new DOMException('The simulator was closed.', 'AbortError'))
	}

	#dispatch() {
		if (this.#running || this.#queue.length === 0) return
		if (!this.#worker) {
			this.#startWorker()
		} else if (this.#ready) {
			const [call] = this.#queue.splice(0, 1)
			this.#running = call
			this.#worker.postMessage(call.request)
			call.onProgress?.({phase: 'run', fraction: 0})
		}
	}

	#startWorker() {
		if (!catalog.nativeHost) {
			this.#startWebWorker()
			return
		}
		const worker = startNativeWorker(message => worker === this.#worker && this.#receive(message))
		this.#worker = worker
	}

	async #startWebWorker() {
		const worker = new Worker('worker.js')
		this.#worker = worker
		worker.addEventListener('message', ({data}) => worker === this.#worker && this.#receive(data))
		worker.addEventListener('error', event => {
			event.preventDefault()
			if (worker === this.#worker) this.#fail(this.#ready ? crashed : cannotLoad(event.message ?? 'worker.js'))
		})
		try {
			worker.postMessage(await loadBuild(this.#build, fraction => {
				for (const call of this.#queue) call.onProgress?.({phase: 'download', fraction})
			}))
		} catch (error) {
			if (worker !== this.#worker) return
			this.#build = this.#firstBuild // Later calls may not need the full build.
			this.#fail(cannotLoad(messageOf(error)))
		}
	}

	#stopWorker() {
		this.#worker?.terminate()
		this.#worker = this.#running = undefined
		this.#ready = false
	}

	/** @param {WorkerMessage} message */
	#receive(message) {
		const call = this.#running
		switch (message.kind) {
		case 'ready':
			this.#ready = true
			break
		case 'progress':
			if (!call?.signal?.aborted) call?.onProgress?.({phase: 'run', fraction: message.fraction})
			break
		case 'response': {
			const {result, error} = JSON.parse(message.json)
			this.#running = undefined
			if (error) call?.reject(new Error(error))
			else call?.resolve(result)
			break
		}
		case 'failure':
			this.#fail(message.reason)
			break
		case 'exit':
			if (message.code === catalog.needsFullBuild) this.#retryWithFullBuild()
			else this.#fail(crashed)
		}
		this.#dispatch()
	}

	#retryWithFullBuild() {
		const call = this.#running
		this.#stopWorker()
		if (!call || call.signal?.aborted) return
		this.#build = 'full'
		this.#queue.unshift(call)
	}

	/**
	 * Stops the worker, and rejects the call that it was executing or was started for.
	 * @param {string} reason
	 */
	#fail(reason) {
		const call = this.#running ?? this.#queue.shift()
		this.#stopWorker()
		call?.reject(new Error(reason))
		this.#dispatch()
	}

	/** @param {Call} call */
	#cancel(call) {
		call.reject(call.signal?.reason)
		this.#queue = this.#queue.filter(queued => queued !== call)
		if (this.#running !== call) return
		setTimeout(() => {
			if (this.#running !== call) return
			this.#stopWorker()
			this.#dispatch()
		}, gracePeriodMs)
	}
}

/** @param {string} reason */
const cannotLoad = reason => `The simulator cannot be loaded (${reason}). Check the connection and try again.`
