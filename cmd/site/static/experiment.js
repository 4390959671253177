// @ts-check
// Executes an experiment on several workers. Package webexperiment plans it, analyses the results and draws the
// charts; this module only passes jobs and results between the workers.

import {Instance, Stopped} from './instance.js'

/**
 * The answers of package webexperiment.
 * @typedef {{kind: 'heading' | 'text' | 'failure' | 'command' | 'table', text?: string, rows?: string[][]}} Block
 * @typedef {{series: string, run: number, name: string}} Point
 * @typedef {{kind: string, file: string, caption: string, svg: string, points?: Point[], table: Block}} Chart
 * @typedef {{charts: Chart[], summary: Block[], details: Block[], files: string[] | null} & import('./notes.js').NoteList} View
 * @typedef {{index: number, job: string}} Job
 * @typedef {object} Step
 * @property {Job[]} [jobs]
 * @property {number} maxRuns 0 if unknown
 * @property {View} [view]
 * @property {boolean} done
 * @property {string} link
 * @property {string} command
 * @property {string} version
 * @property {'' | 'same' | 'version' | 'differs'} same
 */

/**
 * @typedef {object} Progress
 * @property {number} finished runs, in all batches
 * @property {number} fraction of the work that is known so far
 * @property {number} total the most runs that the experiment takes, or 0 if unknown
 * @property {number} workers
 */

// Each worker has its own heap, so the limit saves memory on machines with many cores.
const maxWorkers = Math.min(Math.max(navigator.hardwareConcurrency || 2, 2), 8)
const redrawMilliseconds = 300
const maxCachedResults = 2000

/** @type {Map<string, string>} Results by job, so that a stopped or extended experiment executes only the missing runs. */
const cache = new Map()

export class Experiment {
	#module
	#coordinator
	/** @type {Instance[]} */
	#workers = []
	#stopped = false
	#finished = 0

	/** @param {WebAssembly.Module} module the full build */
	constructor(module) {
		this.#module = module
		this.#coordinator = new Instance(module)
	}

	/**
	 * Validates a link, and returns the first step.
	 * @param {string} link
	 * @returns {Promise<Step>}
	 */
	plan(link) { return this.#coordinator.ask({ask: 'start', link}) }

	/**
	 * Executes all batches, and returns the last step. It throws Stopped after a call to stop.
	 * @param {Step} step from plan
	 * @param {(progress: Progress) => void} onProgress
	 * @param {(view: View) => void} onPreview
	 */
	async run(step, onProgress, onPreview) {
		try {
			while (!step.done) step = await this.#runBatch(step, onProgress, onPreview)
			return step
		} finally {
			this.stop()
		}
	}

	/**
	 * @param {Step} step
	 * @param {(progress: Progress) => void} onProgress
	 * @param {(view: View) => void} onPreview
	 * @returns {Promise<Step>}
	 */
	async #runBatch({jobs = [], maxRuns}, onProgress, onPreview) {
		if (this.#stopped) throw new Stopped()
		/** @type {Record<number, string>} results that the coordinator has not received yet */
		let unsent = {}
		/** @type {Map<Instance, number>} */
		const fractions = new Map()
		const known = maxRuns || this.#finished + jobs.length
		const report = () => {
			const partial = [...fractions.values()].reduce((a, b) => a + b, 0)
			onProgress({finished: this.#finished, fraction: (this.#finished + partial) / known, total: maxRuns, workers: this.#workers.length})
		}

		/** @type {Job[]} */
		const queue = []
		for (const job of jobs) {
			const result = cache.get(job.job)
			if (result) unsent[job.index] = result
			else queue.push(job)
		}
		this.#finished += jobs.length - queue.length
		while (this.#workers.length < Math.min(maxWorkers, queue.length)) this.#workers.push(new Instance(this.#module))
		report()

		const executed = Promise.all(this.#workers.map(async worker => {
			for (let job; (job = queue.shift());) {
				const {result} = await worker.ask({ask: 'execute', job: job.job}, fraction => {
					fractions.set(worker, fraction)
					report()
				})
				if (cache.size >= maxCachedResults) cache.clear()
				cache.set(job.job, result)
				unsent[job.index] = result
				fractions.delete(worker)
				this.#finished++
				report()
			}
		}))
		executed.catch(() => {}) // The loop below rethrows.

		// Drawing competes with the runs for the CPUs, so it gets at most a fifth of one.
		for (let pause = redrawMilliseconds; ;) {
			await Promise.race([executed, new Promise(resolve => setTimeout(resolve, pause))])
			const results = unsent, began = performance.now()
			if (Object.keys(results).length === 0) continue
			unsent = {}
			/** @type {Step} */
			const next = await this.#coordinator.ask({ask: 'record', results})
			if (next.done || next.jobs) return next
			if (next.view && !this.#stopped) onPreview(next.view)
			pause = Math.max(redrawMilliseconds, 4 * (performance.now() - began))
		}
	}

	/**
	 * Returns a file of the finished experiment.
	 * @param {string} file
	 */
	async download(file) {
		const {data} = await this.#coordinator.ask({ask: 'download', file})
		return Uint8Array.from(atob(data), c => c.charCodeAt(0))
	}

	/** Ends the runs in progress. */
	stop() {
		this.#stopped = true
		for (const worker of this.#workers.splice(0)) worker.close()
	}

	/** Ends the runs, and discards the results. */
	close() {
		this.stop()
		this.#coordinator.close()
	}
}
