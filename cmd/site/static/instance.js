// @ts-check
// One web worker with the full build of the simulator.

import {messageOf} from './dom.js'
import {loadModule} from './modules.js'
import {known} from './registry.js'
import {words} from './words.js'

/** Stopped rejects the questions of a worker that has been closed. */
export class Stopped extends Error {}

/**
 * Returns the full build.
 * @param {(fraction: number) => void} progress
 */
export async function fullBuild(progress) {
	try {
		return await loadModule('simulator.bin', bytes => progress(bytes / known.fullBytes))
	} catch (cause) {
		throw new Error(words.experiment.cannotLoad(messageOf(cause)), {cause})
	}
}

export class Instance {
	#worker = new Worker('worker.js')
	/** @type {{resolve: (answer: any) => void, reject: (error: Error) => void, progress?: (fraction: number) => void} | undefined} */
	#pending
	/** @type {Promise<unknown>} settles when the worker is ready for another question */
	#idle
	/** @type {Error | undefined} why the worker has ended */
	#ended

	/** @param {WebAssembly.Module} module */
	constructor(module) {
		this.#worker.onmessage = ({data}) => this.#receive(data)
		this.#worker.onerror = () => this.close(new Error(words.experiment.crashed))
		this.#idle = this.#send({module}).catch(() => {}) // The first question reports the error.
	}

	/**
	 * Returns the answer to a question of package webexperiment. Questions are answered in order.
	 * @param {{ask: string} & Record<string, unknown>} question
	 * @param {(fraction: number) => void} [progress]
	 * @returns {Promise<any>}
	 */
	ask(question, progress) {
		const answer = this.#idle.then(() => this.#send({question: JSON.stringify(question)}, progress))
		this.#idle = answer.catch(() => {})
		return answer
	}

	/**
	 * Terminates the worker, which is the only way to interrupt a run.
	 * @param {Error} reason
	 */
	close(reason = new Stopped()) {
		this.#ended ??= reason
		this.#worker.terminate()
		this.#pending?.reject(reason)
	}

	/**
	 * @param {object} message
	 * @param {(fraction: number) => void} [progress]
	 */
	#send(message, progress) {
		if (this.#ended) return Promise.reject(this.#ended)
		return new Promise((resolve, reject) => {
			this.#pending = {resolve, reject, progress}
			this.#worker.postMessage(message)
		})
	}

	/** @param {{text: string, last: boolean, ended?: boolean}} message from worker.js */
	#receive({text, last, ended}) {
		if (ended) return this.close(new Error(words.experiment.crashed))
		const answer = JSON.parse(text)
		if (!last) this.#pending?.progress?.(answer.done / Math.max(answer.total, 1))
		else if (answer.error) this.#pending?.reject(new Error(answer.error))
		else this.#pending?.resolve(answer)
	}
}
