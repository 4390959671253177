// Executes experiments. Package webexperiment plans them and analyses their results; this module only passes jobs and
// results between the workers.

import {Link} from '../lib/link.js'
import {SavedResults} from '../lib/results.js'
import {Simulator} from '../lib/simulator.js'
import {WorkerPool} from './workerpool.js'

/** @import {FinishedJob, Methods, StartParams, Step} from './api.js' */
/** @import {CallOptions} from '../lib/simulator.js' */

const redrawIntervalMs = 300
const maxCachedResults = 2000
/** A native worker limits the size of a request. */
const maxResultBytesPerCall = 8e6

/**
 * Removes and returns as many results as one call may carry, and at least one.
 * @param {FinishedJob[]} results
 */
function takeResults(results) {
	let bytes = 0
	const end = results.findIndex(({result}) => (bytes += result.length) > maxResultBytesPerCall)
	return results.splice(0, end < 0 ? results.length : Math.max(end, 1))
}

/** ExperimentRunner executes one experiment at a time, and keeps the files of the last one. */
export class ExperimentRunner {
	/** @type {Simulator<Methods>} Its calls take no signal, because cancelling one would discard its state. */
	#coordinator = new Simulator()
	/** @type {SavedResults<string>} results by job, so that a stopped, repeated or extended experiment executes only the missing runs */
	#cache = new SavedResults('experiment', maxCachedResults)
	/** @type {string | undefined} the link of the experiment whose files the coordinator has */
	#finished

	/**
	 * Executes the experiment of a link, and returns its last step.
	 * @param {StartParams} experiment
	 * @param {(step: Step) => void} onStep receives the earlier steps
	 * @param {Required<CallOptions>} options
	 */
	async run(experiment, onStep, {signal, onProgress}) {
		/** @type {WorkerPool<Methods>} */
		const pool = new WorkerPool()
		signal.addEventListener('abort', () => pool.close())
		this.#finished = undefined
		try {
			let step = await this.#coordinator.call('experiment.start', experiment, {onProgress})
			while (!step.done) {
				const known = await Promise.all(step.jobs.map(({job}) => this.#cache.get(job)))
				signal.throwIfAborted()
				// A batch that is in the cache is done at once, and showing its start would only flicker.
				if (!known.some(Boolean)) onStep(step)
				step = await this.#runBatch(step, known, pool, onStep, {signal, onProgress})
			}
			this.#finished = String(new Link(step.link))
			return step
		} finally {
			pool.close()
		}
	}

	/**
	 * Returns the step that follows a batch.
	 * @param {Step} first
	 * @param {(string | undefined)[]} known the cached result of each job
	 * @param {WorkerPool<Methods>} pool
	 * @param {(step: Step) => void} onStep
	 * @param {Required<CallOptions>} options
	 */
	async #runBatch({jobs}, known, pool, onStep, {signal, onProgress}) {
		/** @type {FinishedJob[]} results that the coordinator has not received yet */
		const unsent = []
		const missing = jobs.filter(({index}, i) => {
			const result = known[i]
			if (result) unsent.push({index, result})
			return !result
		})
		onProgress({phase: 'run', fraction: 0}) // The steps have the progress.
		const executed = pool.forEach(missing, async ({index, job}, worker) => {
			const {result} = await worker.call('experiment.execute', {job}, {signal})
			this.#cache.set(job, result)
			unsent.push({index, result})
		})
		for (let pauseMs = 0; ;) {
			await Promise.race([executed, new Promise(resolve => setTimeout(resolve, pauseMs))])
			signal.throwIfAborted()
			const began = performance.now()
			if (unsent.length > 0) {
				const step = await this.#coordinator.call('experiment.record', {results: takeResults(unsent)})
				signal.throwIfAborted()
				if (step.done || step.jobs.length > 0) return step
				onStep(step)
			}
			// Drawing competes with the runs for the CPUs, so it gets at most a fifth of one.
			pauseMs = Math.max(redrawIntervalMs, 4 * (performance.now() - began))
		}
	}

	/**
	 * Returns a file of an experiment. It executes the experiment first if its results came with the site, or if the
	 * coordinator's worker has ended since.
	 * @param {StartParams} experiment
	 * @param {string} file
	 * @param {Required<CallOptions>} options
	 */
	async file(experiment, file, options) {
		const download = () => this.#coordinator.call('experiment.download', {file})
		let content = this.#finished === experiment.link ? await download().catch(() => undefined) : undefined
		if (!content) {
			options.signal.throwIfAborted()
			await this.run(experiment, () => {}, options)
			content = await download()
		}
		return Uint8Array.from(atob(content.data), character => character.charCodeAt(0))
	}
}
