// The client of the simulator, which runs in a web worker or in a process of the server. Package webapi defines the protocol.

import {catalog} from './catalog.js'
import {cannotLoad} from './fetch.js'
import {sharedModule} from './module.js'
import {startNativeWorker} from './native.js'

/**
 * @typedef {{kind: 'ready'} | {kind: 'progress', fraction: number} | {kind: 'response', json: string}
 *   | {kind: 'exit'} | {kind: 'failure', reason: string}} WorkerMessage
 * @typedef {{phase: 'download' | 'run', fraction: number}} Progress
 * @typedef {{signal?: AbortSignal, onProgress?: (progress: Progress) => void}} CallOptions
 * @typedef {CallOptions & {request: string, resolve: (result: any) => void, reject: (error: unknown) => void}} Call
 * @typedef {{postMessage: (request: string) => void, terminate: () => void}} WorkerHandle
 */

/** StartError says that the simulator did not start, and so nothing about the input of a call. */
export class StartError extends Error {}

/** A cancelled call gets this long to finish, because replacing its worker takes time too. */
const defaultGracePeriodMs = 400

const crashed = 'The simulator crashed, possibly for lack of memory. Try fewer clients or shorter runs.'

/**
 * Simulator executes calls in order, on one worker. It replaces the worker to cancel a call, and after a crash.
 * Any state that the Go methods keep between calls is then lost.
 * @template {Record<string, {params: unknown, result: unknown}>} Methods the type Methods of an api.d.ts
 */
export class Simulator {
	/** @type {WorkerHandle | undefined} */
	#worker
	#ready = false
	/** @type {Call | undefined} */
	#running
	/** @type {Call[]} */
	#queue = []
	#start
	#gracePeriodMs

	/**
	 * @param {object} options
	 * @param {(onMessage: (message: WorkerMessage) => void) => WorkerHandle} [options.start] starts a worker of another kind
	 * @param {number} [options.gracePeriodMs]
	 */
	constructor({start = catalog.nativeHost ? startNativeWorker : undefined, gracePeriodMs = defaultGracePeriodMs} = {}) {
		this.#start = start
		this.#gracePeriodMs = gracePeriodMs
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
			this.#reportLoading()
		})
	}

	/** Starts a web worker, so that the first call need not wait for the download. That call reports any error. */
	preload() {
		if (!this.#worker && !this.#start) this.#startWorker()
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
		/** @param {WorkerMessage} message */
		const onMessage = message => { if (worker === this.#worker) this.#receive(message) }
		const worker = this.#start?.(onMessage) ?? startWebWorker(onMessage, () => this.#reportLoading())
		this.#worker = worker
	}

	/** Tells the waiting calls how much of the module has arrived, if it is loading. */
	#reportLoading() {
		const fraction = sharedModule.progress
		if (fraction === undefined) return
		for (const call of this.#queue) call.onProgress?.({phase: 'download', fraction})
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
			this.#fail(crashed)
		}
		this.#dispatch()
	}

	/**
	 * Stops the worker, and rejects the call that it was executing or was started for.
	 * @param {string} reason
	 */
	#fail(reason) {
		const call = this.#running ?? this.#queue.shift()
		call?.reject(this.#ready ? new Error(reason) : new StartError(reason))
		this.#stopWorker()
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
		}, this.#gracePeriodMs)
	}
}

/**
 * Starts a web worker, as soon as its code has loaded.
 * @param {(message: WorkerMessage) => void} onMessage
 * @param {() => void} onLoading
 * @returns {WorkerHandle}
 */
function startWebWorker(onMessage, onLoading) {
	/** @type {Worker | undefined} */
	let worker
	let isEnded = false
	sharedModule.addEventListener('change', onLoading)
	sharedModule.load().then(({module, script}) => {
		if (isEnded) return
		worker = new Worker(script)
		worker.addEventListener('message', ({data}) => onMessage(data))
		worker.addEventListener('error', event => {
			event.preventDefault()
			onMessage({kind: 'exit'})
		})
		worker.postMessage(module)
	}).catch(error => onMessage({kind: 'failure', reason: cannotLoad('The simulator', error)}))
		.finally(() => sharedModule.removeEventListener('change', onLoading))
	return {
		postMessage: request => worker?.postMessage(request),
		terminate() {
			isEnded = true
			worker?.terminate()
		},
	}
}
