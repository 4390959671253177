// Executes independent jobs in parallel, on one worker for each CPU core.

import {Simulator} from '../lib/simulator.js'

// Each worker has its own heap, so the limit saves memory on machines with many cores.
const maxWorkers = Math.min(Math.max(navigator.hardwareConcurrency || 2, 2), 8)

/**
 * WorkerPool starts its workers when it has jobs for them, and keeps them until it is closed.
 * @template {Record<string, {params: unknown, result: unknown}>} Methods the type Methods of an api.d.ts
 */
export class WorkerPool {
	/** @type {Simulator<Methods>[]} */
	#workers = []

	/**
	 * Executes the jobs, beginning them in order. It is rejected with the first error.
	 * @template Job
	 * @param {Job[]} jobs
	 * @param {(job: Job, worker: Simulator<Methods>) => Promise<void>} execute
	 */
	async forEach(jobs, execute) {
		while (this.#workers.length < Math.min(maxWorkers, jobs.length)) this.#workers.push(new Simulator())
		const queue = jobs.values()
		await Promise.all(this.#workers.map(async worker => {
			for (const job of queue) await execute(job, worker)
		}))
	}

	/** Rejects the calls in progress, and frees the memory of the workers. */
	close() {
		for (const worker of this.#workers.splice(0)) worker.close()
	}
}
